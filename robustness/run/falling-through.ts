import { setTimeout as sleep } from 'node:timers/promises';
import type { PushDevice, PushService } from '../../harness/push-service.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { NoticeService } from '../../src/api/holdfast/v1/notice_pb.js';
import { TeamService } from '../../src/api/holdfast/v1/team_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import type { Login, Way } from '../clients/caller.js';
import { NodeChoice } from '../clients/node-choice.js';
import type { Recorder } from '../clients/recorder.js';
import type { PageRequest, SeenPushes } from '../history/page-record.js';
import { moment } from '../moment.js';
import type { Random } from '../random.js';
import { untilOk } from './people.js';
import { addDevice, unrecorded } from './unrecorded.js';

const roles = ['sender', 'noDevice', 'refused', 'reachable'] as const;
type Role = (typeof roles)[number];
type Recipient = Role | 'emptyTeam';

export const fallingThroughPeople = roles.length;

/** Each is named after the first one who can be reached in it. `to`: whom its pages address. */
const channels: readonly { name: string; owner: Role; to: Recipient; steps: readonly Recipient[] }[] = [
  { name: 'workspace owner', owner: 'noDevice', to: 'refused', steps: ['emptyTeam'] },
  { name: 'last step', owner: 'noDevice', to: 'emptyTeam', steps: ['noDevice', 'refused', 'reachable'] },
  { name: 'channel owner', owner: 'reachable', to: 'noDevice', steps: ['refused'] },
];
const emptyTeam = 'empty-team';
const unreachedKind = 'page-unreached';
/** Longer than a round, so that only a fall-through begins a step. */
const stepSeconds = 3_600;
/** Least average milliseconds between two pages. */
const shortestPause = 4_000;
/** Milliseconds after the faults within which every page must have had its effect. */
const timeout = 60_000;
/** More than the refusing device gets in a round. Half of them are final, half ask for a retry. */
const refusals = 10_000;

type Sent = { readonly page: string; readonly channel: string; readonly seq: number };
type Counts = Record<string, number>;

/** Sends urgent messages under policies whose first steps reach nobody (G16). Nobody acknowledges them. */
export class FallingThrough {
  private readonly stop = new AbortController();
  private readonly nodes: NodeChoice;
  private readonly devices: Readonly<Record<'refused' | 'reachable' | 'owner', PushDevice>>;
  /** Of the channels, by name. */
  private readonly ids = new Map<string, string>();
  private readonly sent: Sent[] = [];
  private running: Promise<void> = Promise.resolve();

  /** `owner`: of the workspace, who is in none of the channels. */
  constructor(
    private readonly recorder: Recorder,
    private readonly logins: ReadonlyMap<string, Login>,
    private readonly owner: Login,
    service: PushService,
    private readonly random: Random,
  ) {
    this.nodes = new NodeChoice(random, recorder.nodeCount);
    this.devices = { refused: service.device(), reachable: service.device(), owner: service.device() };
    this.devices.refused.answers = Array.from({ length: refusals }, (_, i) => ({
      status: i % 2 ? 403 : 503,
    }));
  }

  /** Spreads the pages that the rate limit allows over at least `duration` milliseconds. */
  async start(duration: number): Promise<void> {
    const { recorder, owner, devices } = this;
    await unrecorded(recorder, owner, TeamService.method.createTeam, { name: emptyTeam });
    await Promise.all(channels.map(async (channel) => this.create(channel)));
    await Promise.all([
      addDevice(recorder, owner, devices.owner),
      addDevice(recorder, this.person('refused').login, devices.refused),
      addDevice(recorder, this.person('reachable').login, devices.reachable),
    ]);
    this.running = this.run(duration);
    // `end` reports these errors.
    this.running.catch(() => undefined);
  }

  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Waits for the effects of the last pages, and records all pushes. The checker says which are missing. */
  async lookAtEverything(): Promise<void> {
    const until = moment() + timeout;
    while (!this.isDone(await untilOk(async (way) => this.look(way))) && moment() < until) await sleep(500);
    await untilOk(async (way) => this.look(way, true));
  }

  private async create({ name, owner, steps }: (typeof channels)[number]): Promise<void> {
    const { login, username } = this.person(owner);
    const usernames = [...this.logins.keys()].filter((one) => one !== username);
    const group = { title: name, usernames, clientGroupId: name.replace(' ', '-') };
    const { conversation } = await unrecorded(
      this.recorder,
      login,
      ConversationService.method.createGroup,
      group,
    );
    const conversationId = conversation?.id ?? '';
    this.ids.set(name, conversationId);
    const policy = {
      repeatSeconds: urgentLimits.maxRepeatSeconds,
      steps: steps.map((one, i) => ({
        afterSeconds: (i + 1) * stepSeconds,
        [one === 'emptyTeam' ? 'teams' : 'people']: [this.nameOf(one)],
      })),
    };
    await unrecorded(this.recorder, login, UrgentService.method.setEscalationPolicy, {
      conversationId,
      policy,
    });
  }

  private async run(duration: number): Promise<void> {
    const { signal } = this.stop;
    const turns = Array.from({ length: urgentLimits.sendsPerHour / channels.length }, () => channels).flat();
    const pause = Math.max(shortestPause, duration / turns.length);
    for (const [i, channel] of turns.entries()) {
      if (signal.aborted) break;
      await this.send(`page-${i}`, channel);
      await sleep(2 * pause * this.random.next(), undefined, { signal }).catch(() => undefined);
      await this.look(this.nodes.next());
    }
  }

  private async send(page: string, { name: channel, to }: (typeof channels)[number]): Promise<void> {
    const { reply } = await this.recorder.call({
      ...recorded(this.nodes.patient(), this.person('sender').login, { op: 'page', page, channel }),
      method: MessageService.method.sendMessage,
      request: {
        target: { case: 'conversationId', value: this.ids.get(channel) ?? '' },
        text: page,
        clientMessageId: page,
        content: { type: { case: 'urgent', value: { to: [this.nameOf(to)] } } },
      },
      result: () => ({}),
    });
    this.nodes.move();
    if (reply?.message) this.sent.push({ page, channel, seq: Number(reply.message.seq) });
  }

  private async look(way: Way, isLast = false) {
    const unreached: Counts = {};
    const ended = await this.recorder.call({
      ...recorded(way, this.owner, { op: 'lookAtNotices' }),
      method: NoticeService.method.listNotices,
      request: {},
      result: ({ notices }) => {
        for (const [channel, id] of this.ids) {
          const notice = notices.find((one) => one.kind === unreachedKind && one.conversationId === id);
          unreached[channel] = notice?.count ?? 0;
        }
        return { unreached, ...(isLast && { seenPushes: this.seenPushes() }) };
      },
    });
    return { ...ended, reply: unreached };
  }

  private isDone(unreached: Counts): boolean {
    const { pages, notice } = this.seenPushes();
    const silent = this.sent.filter(({ page }) => pages[page] === undefined);
    return silent.every(
      ({ channel }) =>
        notice !== undefined &&
        silent.filter((one) => one.channel === channel).length <= (unreached[channel] ?? 0),
    );
  }

  private seenPushes(): SeenPushes {
    const { reachable, refused, owner } = this.devices;
    const origin = moment() - performance.now();
    const pages: Counts = {};
    for (const { page, channel, seq } of this.sent) {
      const time = reachable.rangAt(this.ids.get(channel) ?? '', seq);
      if (time !== undefined) pages[page] = origin + time;
    }
    const notice = owner.pushed.find(({ payload }) => payload.notice?.kind === unreachedKind);
    return {
      pages,
      notice: notice ? origin + notice.time : undefined,
      refused: refusals - refused.answers.length,
    };
  }

  private nameOf(recipient: Recipient): string {
    return recipient === 'emptyTeam' ? emptyTeam : this.person(recipient).username;
  }

  private person(role: Role): { readonly username: string; readonly login: Login } {
    const [username, login] = [...this.logins][roles.indexOf(role)] ?? [];
    if (username === undefined || !login) throw new Error(`nobody has the role ${role}`);
    return { username, login };
  }
}

function recorded(way: Way, { token, account, session }: Login, request: PageRequest) {
  return { ...way, client: 'pages', token, call: { ...request, account, session } };
}
