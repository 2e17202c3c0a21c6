import fc from 'fast-check';
import { expect, it } from 'vitest';
import { operator } from '../testkit/domain/admin.js';
import { behaviors, startPaging } from '../testkit/domain/paging-world.js';
import { any, each, hour } from '../testkit/domain/urgent-group.js';

const names = ['ann', 'cat', 'dan'] as const;
const rarely = fc.constantFrom(false, false, false, true);
const service = fc.option(fc.constantFrom(...behaviors), { freq: 3, nil: undefined });
const person = fc.record({
  phone: service,
  address: service,
  hasApp: rarely,
  isQuiet: rarely,
  escalations: rarely,
  blocks: rarely,
  change: fc.constantFrom('none', 'none', 'leavesBefore', 'leavesAfter', 'disabled'),
});
const step = fc
  .record({ people: fc.subarray([...names], { maxLength: 1 }), team: rarely, email: rarely, hook: rarely })
  .map((one) => ({ ...one, team: one.team || (one.people.length === 0 && !one.email && !one.hook) }));
const scenario = fc.record({
  people: fc.record({ ann: person, cat: person, dan: person }),
  team: fc.subarray([...names]),
  steps: fc.array(step, { maxLength: 3 }),
  firstDelay: fc.constantFrom(0, 3_600),
  gateway: fc.constantFrom(...behaviors),
  hasMail: fc.boolean(),
  isAlert: fc.boolean(),
  text: fc.constantFrom('fire', '@cat fire', '@oncall fire', '@timestamp is missing'),
  content: fc.constantFrom(any, each),
  /** The first leader steps down after so many checks of its leadership. */
  handover: fc.option(fc.integer({ min: 1, max: 25 }), { freq: 2, nil: Infinity }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer T> ? T : never;

async function run(given: Scenario): Promise<string> {
  let checks: number | undefined;
  const leads = () => checks !== undefined && (checks += 1) <= given.handover;
  const world = await startPaging({ hasMail: given.hasMail, leads });
  const { chat, clock, people, id, outside } = world;
  const next = await world.startNode(() => (checks ?? 0) > given.handover);
  const { bot, hookId } = await world.addBot();
  outside.behaviors.set('hook', given.gateway);
  await chat.teams.create(operator, { name: 'oncall', usernames: given.team });
  await world.setPolicy({
    repeatSeconds: 3_600,
    steps: given.steps.map(({ people: named, team, email, hook }, i) => ({
      afterSeconds: given.firstDelay + i * 3_600,
      people: named,
      teams: team ? ['oncall'] : [],
      email,
      ...(hook && { hookId }),
    })),
  });
  const leave = async (name: (typeof names)[number]) => chat.groups.leave(people[name], id);
  for (const name of names) {
    const { phone, address, isQuiet, escalations, blocks, change } = given.people[name];
    if (phone) await world.addPhone(name, phone);
    if (address && given.hasMail) await world.addAddress(name, address);
    if (isQuiet) await chat.quiet.update(people[name], { until: clock.now + 100 * hour, escalations });
    if (blocks) await chat.blocks.block(people[name], given.isAlert ? 'alerts[bot]' : 'ben');
    if (change === 'leavesBefore') await leave(name);
  }
  const sent = await world.send(given.text, { content: given.content }, given.isAlert ? bot : people.ben);
  for (const name of names) {
    const { change } = given.people[name];
    if (change === 'leavesAfter') await leave(name);
    if (change === 'disabled') await chat.administration.disable(operator, { username: name });
  }
  const stay = names.filter((name) => given.people[name].change === 'none');
  const withApp = stay.filter((name) => given.people[name].hasApp);
  // The policy's owner has chosen the first step's delay, so "at once" counts from its end.
  const [open] = await chat.escalations.list();
  const mayWait = given.content === any && given.steps.length > 0 && open?.begun.length === 0;
  if (mayWait) clock.now += given.firstDelay * 1_000;
  const sendTime = clock.now;
  checks = 0;

  const isTold = async (kind: string) =>
    (await chat.notices.list(people.olga)).some((one) => one.kind === kind);
  const outcome = async () => {
    // Only a hanging service may cost time, and never as much as a step or a repeat.
    if (outside.hanging > 0 && clock.now < sendTime + hour / 2) clock.now += 2_500;
    for (const name of withApp) for (const node of [chat, next]) world.openApp(name, node);
    if (outside.notified.length > 0) return 'notified';
    for (const name of withApp)
      if ((await chat.reachability.pending(people[name])).some((one) => one.mayRing)) return 'rings';
    if (await isTold('page-unreached')) return 'told';
    // Only a person's block is hidden.
    if (given.isAlert) return undefined;
    const lines = await world.timeline(sent);
    const seemsNotified = (name: string) =>
      lines.some((line) => new RegExp(`${name} \\w+ accepted`).test(line));
    return stay.some((name) => given.people[name].blocks && seemsNotified(name)) ? 'blocked' : undefined;
  };
  let found: string | undefined;
  await expect.poll(async () => (found = await outcome()), { message: JSON.stringify(given) }).toBeDefined();
  if (found !== 'blocked') return found ?? '';
  await world.expire(sent);
  expect(await isTold('page-unanswered'), JSON.stringify(given)).toBe(true);
  return found;
}

it('an urgent message notifies somebody at once, or a person is told (G16)', async () => {
  // The scenarios mostly wait, so they run side by side.
  const outcomes = await Promise.all(fc.sample(scenario, 40).map(run));
  expect(outcomes).toEqual(expect.arrayContaining(['notified', 'told']));
});
