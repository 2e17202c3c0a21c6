import { UrgentState } from '../../src/api/holdfast/v1/content_pb.js';
import { AlertRuleAction, IntegrationService } from '../../src/api/holdfast/v1/integration_pb.js';
import { AlertSourceKind, MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { stormLimits } from '../../src/model/bots.js';
import { AlertTool, toolFormats, type SourceEvent } from '../stage/alert-tool.js';
import type { Person } from '../stage/person.js';
import type { Problem, Scenario, Stage } from '../stage/stage.js';
import { AlertModel } from './alert-model.js';
import { repeat } from './swarm.js';

type Watched = { readonly tool: AlertTool; readonly model: AlertModel };
type Page = {
  readonly seq: bigint;
  readonly text: string;
  readonly state: UrgentState;
  readonly willRing: boolean;
};
type Channel = { readonly stage: Stage; readonly ann: Person; readonly conversationId: string };

const day = 86_400_000;

/** G16. The events of an integration's alerts are lost, repeated and reordered, and are checked against `AlertModel`. */
export const alertEvents: Scenario = {
  name: 'alert-events',
  weight: 6,
  async play(stage) {
    const { random } = stage;
    await stage.start();
    const ann = await stage.person('ann');
    const [conversationId] = await Promise.all([stage.channel(ann), stage.enablePush(ann)]);
    const channel = { stage, ann, conversationId };
    const token = await createIntegration(channel);
    if (random.chance(0.3)) await beginStorm(stage, token);
    const all = Array.from({ length: random.int(1, 4) }, (_, i): Watched => {
      const kind = random.pick(['plain', 'plain', 'plain', 'waiting', 'muted']);
      const tool = new AlertTool(`${kind}${i}x`, random.pick(toolFormats), token);
      return { tool, model: new AlertModel(tool.isDated, kind === 'muted') };
    });
    /** The pages that Ann has tried to quiet. */
    const taken = new Set<bigint>();
    const pause = random.pick([100, 1_500, 4_000]);
    const hasWindow = random.chance(0.2);
    const window = {
      conversationId,
      id: 'window',
      source: { kind: AlertSourceKind.CHANNEL },
      durationSeconds: 7_200,
    };
    await stage.withFaults(async () => {
      await Promise.all([
        ...all.map(async (one) => sendUnreliably(stage, one, pause)),
        repeat(stage, random.int(0, 3), 2 * pause, async () => work(channel, all, taken)),
        repeat(stage, Number(hasWindow), 2 * pause, async () =>
          ann.attempt(MonitorService.method.startMaintenanceWindow, window),
        ),
      ]);
    }, pause + 500);
    if (hasWindow)
      await ann.call(MonitorService.method.endMaintenanceWindow, { conversationId, id: window.id });
    const check = async (): Promise<void> => {
      stage.skip(stormLimits.pageInterval);
      await stage.wait(3_000);
      await stage.settle(async () => problemsOf(channel, all, taken));
    };
    await check();
    if (random.chance(0.2)) {
      stage.skip(9 * day);
      await check();
    }
    // Whatever has happened, a recovery ends everything, and the next outage rings.
    for (const fires of [false, true, false]) {
      for (const { tool, model } of all) {
        const event = tool.next(fires, random);
        await send(stage, tool, event);
        model.settle(event);
      }
      taken.clear();
      await check();
    }
  },
};

async function createIntegration({ ann, conversationId }: Channel): Promise<string> {
  const { integration, token } = await ann.call(IntegrationService.method.createIntegration, {
    conversationId,
    name: 'tool',
  });
  const rules = [
    { labels: [{ name: 'title', value: 'muted*' }], action: AlertRuleAction.POST },
    {
      labels: [{ name: 'title', value: 'waiting*' }],
      action: AlertRuleAction.WAIT_FOR_RECOVERY,
      waitSeconds: 10,
    },
  ];
  await ann.call(IntegrationService.method.updateIntegration, {
    conversationId,
    id: integration?.id ?? '',
    rules: { rules },
  });
  return token;
}

async function beginStorm(stage: Stage, token: string): Promise<void> {
  for (let i = 0; i < stormLimits.ownPages.most; i += 1) {
    const tool = new AlertTool(`earlier${i}`, 'pagerduty', token);
    for (const fires of [true, false]) await send(stage, tool, tool.next(fires, stage.random));
  }
}

async function sendUnreliably(stage: Stage, { tool, model }: Watched, pause: number): Promise<void> {
  const { random } = stage;
  const arrivals: { readonly event: SourceEvent; readonly place: number }[] = [];
  for (let left = random.int(1, 6), fires = true; left > 0; left -= 1) {
    const event = tool.next(fires, random);
    for (let copies = random.pick([0, 1, 1, 1, 2]); copies > 0; copies -= 1)
      arrivals.push({ event, place: event.number + random.pick([0, 0, 0, 1.5, 3.5]) });
    fires = !fires || random.chance(0.2);
  }
  for (const { event } of arrivals.sort((a, b) => a.place - b.place)) {
    await stage.wait(pause * random.next());
    model.accept(event, await send(stage, tool, event));
  }
}

/** Returns whether the request was retried. */
async function send(stage: Stage, tool: AlertTool, event: SourceEvent): Promise<boolean> {
  const { status, body, retries } = await stage.web(tool.request(event));
  if (status >= 300) stage.report("G16: a tool's request is refused", body);
  return retries > 0;
}

async function work(channel: Channel, all: readonly Watched[], taken: Set<bigint>): Promise<void> {
  const { stage, ann, conversationId } = channel;
  const page = (await pagesIn(channel)).at(-1);
  if (!page) return;
  const { acknowledgeMessage, cancelUrgent, resolveUrgent } = UrgentService.method;
  const target = { conversationId, seq: page.seq };
  const action = stage.random.pick(['acknowledge', 'stop', 'resolve']);
  taken.add(page.seq);
  if (action === 'acknowledge') await ann.attempt(acknowledgeMessage, target);
  else if (action === 'stop') await ann.attempt(cancelUrgent, target);
  else {
    await ann.attempt(resolveUrgent, target);
    // A trigger that is on its way may have been decided before this.
    await stage.wait(15_000);
    for (const { tool, model } of all) if (isAbout(page, tool)) model.resolveByHand();
  }
}

async function pagesIn({ ann, conversationId }: Channel): Promise<readonly Page[]> {
  return (await ann.messages(conversationId)).flatMap(({ seq, text, content }) => {
    if (content?.type.case !== 'urgent') return [];
    const { state, reopenTime } = content.type.value;
    return { seq, text, state, willRing: state === UrgentState.OPEN || reopenTime !== undefined };
  });
}

function isAbout({ text }: Page, { key }: AlertTool): boolean {
  return text.includes(key) || (text.includes('Alert storm') && !key.startsWith('muted'));
}

async function problemsOf(
  channel: Channel,
  all: readonly Watched[],
  taken: ReadonlySet<bigint>,
): Promise<Problem[]> {
  const { ann, conversationId } = channel;
  const pages = await pagesIn(channel);
  const { alerts } = await ann.call(UrgentService.method.listUnresolvedAlerts, { conversationId });
  const listed = pages.filter(({ seq }) => alerts.some(({ message }) => message?.seq === seq));
  const kinds: string[] = [];
  for (const { tool, model } of all) {
    if (model.expectation !== 'pages') continue;
    const own = listed.filter((page) => isAbout(page, tool));
    if (own.length === 0) kinds.push('G16: a firing alert is on no list');
    else if (
      !own.some(({ seq, state, willRing }) => willRing || state === UrgentState.EXPIRED || taken.has(seq))
    )
      kinds.push('G16: a firing alert has not paged');
    if (own.filter(({ text }) => text.includes(tool.key)).length > 1) kinds.push('one alert is listed twice');
  }
  for (const page of pages.filter((one) => one.willRing || listed.includes(one)))
    if (!all.some(({ tool, model }) => model.expectation !== 'quiet' && isAbout(page, tool)))
      kinds.push(page.willRing ? 'a page outlives its alerts' : 'a recovered alert is still listed');
  const states = all.map(({ tool, model }) => `${tool.key} ${tool.format} ${model.expectation}`);
  const shown = pages
    .slice(-6)
    .map(({ seq, text, state }) => `${seq} ${UrgentState[state]} ${JSON.stringify(text.slice(0, 30))}`);
  return kinds.map((kind) => [kind, [...states, ...shown].join('; ')]);
}
