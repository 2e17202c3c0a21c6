import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/deadline.js';
import type { PushDevice, PushService } from '../../harness/push-service.js';
import { UrgentState, type Urgent } from '../../src/api/holdfast/v1/content_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import type { Login, Way } from '../clients/caller.js';
import { NodeChoice } from '../clients/node-choice.js';
import type { Recorder } from '../clients/recorder.js';
import type { SeenUrgent, UrgentPush, UrgentRequest } from '../history/urgent-record.js';
import { moment } from '../moment.js';
import type { Random } from '../random.js';
import { untilOk } from './people.js';
import { addDevice, unrecorded } from './unrecorded.js';

/** Milliseconds from the send to each step. */
const delays = [3_000, 6_000];
const senderCount = 2;
/** The senders, one recipient for the send, and one for each step. */
export const escalatingPeople = senderCount + 1 + delays.length;
/** Least average milliseconds between two sends. */
const shortestPause = 1_500;
/** Milliseconds after the faults within which every step must be attempted. */
const patience = 60_000;

type Recipient = { readonly username: string; readonly login: Login; readonly device: PushDevice };
type Sent = { readonly urgent: string; readonly seq: bigint; readonly sender: Login };

/** Sends urgent messages to a group. Half are ignored. Two people acknowledge each of the others at about the time of a step. */
export class Escalating {
  private readonly stop = new AbortController();
  private readonly nodes: NodeChoice;
  private readonly senders: readonly Login[];
  /** By the step that adds them. */
  private readonly recipients: readonly Recipient[];
  private readonly sent: Sent[] = [];
  /** The numbers of the messages that may be acknowledged. */
  private readonly answered = new Set<bigint>();
  private running: Promise<void> = Promise.resolve();
  private conversationId = '';

  constructor(
    private readonly recorder: Recorder,
    private readonly logins: ReadonlyMap<string, Login>,
    service: PushService,
    private readonly random: Random,
  ) {
    this.nodes = new NodeChoice(random, recorder.nodeCount);
    this.senders = [...logins.values()].slice(0, senderCount);
    this.recipients = [...logins]
      .slice(senderCount)
      .map(([username, login]) => ({ username, login, device: service.device() }));
  }

  /** Spreads the sends that the rate limit allows over at least `duration` milliseconds. */
  async start(duration: number): Promise<void> {
    const [owner] = this.senders;
    if (!owner) throw new Error('nobody can send urgent messages');
    const group = { title: 'urgent', usernames: [...this.logins.keys()], clientGroupId: 'urgent' };
    const { conversation } = await unrecorded(
      this.recorder,
      owner,
      ConversationService.method.createGroup,
      group,
    );
    this.conversationId = conversation?.id ?? '';
    const steps = delays.map((delay, i) => ({ afterSeconds: delay / 1_000, people: this.addedBy(i + 1) }));
    await unrecorded(this.recorder, owner, UrgentService.method.setEscalationPolicy, {
      conversationId: this.conversationId,
      policy: { repeatSeconds: urgentLimits.maxRepeatSeconds, steps },
    });
    for (const { login, device } of this.recipients) await addDevice(this.recorder, login, device);
    this.running = this.run(duration);
    // `end` reports these errors.
    this.running.catch(() => undefined);
  }

  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Records the state and the pushes of each message. */
  async lookAtEverything(): Promise<void> {
    const isDone = ({ seq }: Sent) =>
      this.answered.has(seq) ||
      new Set(this.pushesOf(seq).map(({ step }) => step)).size === this.recipients.length;
    // The checker says which were not.
    await eventually('all steps are attempted', () => this.sent.every(isDone), patience, 100).catch(
      () => undefined,
    );
    for (const [i, { urgent, seq, sender }] of this.sent.entries()) {
      const look = async (way: Way) =>
        this.recorder.call({
          ...recorded(way, sender, { op: 'lookAtUrgent', urgent }),
          method: UrgentService.method.getUrgent,
          request: { conversationId: this.conversationId, seq },
          result: (reply) => ({ urgency: seenUrgent(reply.urgent), pushes: this.pushesOf(seq) }),
        });
      await untilOk(look, i % this.nodes.count);
    }
  }

  private async run(duration: number): Promise<void> {
    const { signal } = this.stop;
    const turns = Array.from({ length: urgentLimits.sendsPerHour }, () => this.senders).flat();
    const pause = Math.max(shortestPause, duration / turns.length);
    const answers: Promise<void>[] = [];
    for (const [i, sender] of turns.entries()) {
      if (signal.aborted) break;
      // One at a time, so that a slow cluster gets less load.
      const sent = await this.send(sender, `urgent-${i}`);
      if (sent && this.sent.length % 2 === 0) {
        const answer = this.answer(sent);
        // It is awaited below.
        answer.catch(() => undefined);
        answers.push(answer);
      }
      await sleep(2 * pause * this.random.next(), undefined, { signal }).catch(() => undefined);
    }
    await Promise.all(answers);
  }

  private async send(sender: Login, urgent: string): Promise<Sent | undefined> {
    const { conversationId } = this;
    const { reply } = await this.recorder.call({
      ...recorded(this.nodes.patient(), sender, { op: 'sendUrgent', urgent, delays }),
      method: MessageService.method.sendMessage,
      request: {
        target: { case: 'conversationId', value: conversationId },
        text: urgent,
        clientMessageId: urgent,
        content: { type: { case: 'urgent', value: { to: this.addedBy(0) } } },
      },
      result: () => ({}),
    });
    this.nodes.move();
    if (!reply?.message) return undefined;
    const sent = { urgent, seq: reply.message.seq, sender };
    this.sent.push(sent);
    return sent;
  }

  private async answer(sent: Sent): Promise<void> {
    const { random } = this;
    const { signal } = this.stop;
    await sleep(random.pick(delays) + random.int(-400, 200), undefined, { signal }).catch(() => undefined);
    await Promise.all(
      random.pickSome(this.recipients, 2).map(async ({ login }) => this.acknowledge(login, sent)),
    );
  }

  private async acknowledge(login: Login, { urgent, seq }: Sent): Promise<void> {
    this.nodes.move();
    const { outcome } = await this.recorder.call({
      ...recorded(this.nodes.next(), login, { op: 'acknowledge', urgent }),
      method: UrgentService.method.acknowledgeMessage,
      request: { conversationId: this.conversationId, seq },
      result: ({ message }) => {
        const type = message?.content?.type;
        return { urgency: seenUrgent(type?.case === 'urgent' ? type.value : undefined) };
      },
    });
    if (outcome !== 'refused') this.answered.add(seq);
  }

  private addedBy(step: number): string[] {
    return this.recipients.slice(step, step + 1).map(({ username }) => username);
  }

  /** Without those that silence a device, which have no token. */
  private pushesOf(seq: bigint): UrgentPush[] {
    const origin = moment() - performance.now();
    return this.recipients.flatMap(({ device }, step) =>
      device.pushed.flatMap(({ payload, time }) =>
        payload.urgent?.seq === Number(seq) && payload.urgent.token !== ''
          ? [{ step, attempt: `${payload.id} ${payload.seq}`, at: origin + time }]
          : [],
      ),
    );
  }
}

function recorded(way: Way, { token, account, session }: Login, request: UrgentRequest) {
  return { ...way, client: 'urgent', token, call: { ...request, account, session } };
}

function seenUrgent(urgent: Urgent | undefined): SeenUrgent {
  return {
    isAcknowledged: urgent?.state === UrgentState.ACKNOWLEDGED,
    endedBy: urgent?.endedBy ?? '',
    stepsBegun: urgent?.stepsBegun ?? 0,
  };
}
