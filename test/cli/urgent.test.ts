import { expect, it } from 'vitest';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { putLostUrgency } from '../testkit/client/lost-urgency.js';

it('sends, lists, acknowledges and cancels urgent messages', async () => {
  const { ana, ben } = (await startPeople('ben', 'ana')).people;
  for (const options of [['--each'], ['--wait'], ['--urgent', '--to', ''], ['--urgent', '--timeout', '1s']])
    expect((await ana.run(['send', 'ben', ...options, 'Fire'])).status).toBe(2);
  const sent = await ana.run(['send', 'ben', '--urgent', 'Fire']);
  expect(sent.out).toBe('Sent message 1.\n');
  expect(sent.err).toContain("Can't be reached right now: ben (no device).");
  await expect
    .poll(async () => (await ana.run(['urgent', 'show', 'ben', '1'])).out)
    .toMatch(/send +ben, push: no device\n.*send +reached nobody\n.*a notice was sent to the sender/);
  expect((await ben.run(['urgent'])).out).toContain(
    'ana (urgent, not acknowledged yet, reached nobody): Fire',
  );
  expect((await ana.run(['transcript', 'ben', '--since', '1h'])).out).toContain('push: no device · to `ben`');
  await ben.run(['save', 'ana', '1']);
  expect((await ben.run(['saved'])).out).toMatch(/ana \(urgent, (waiting|reached nobody)\): Fire/);
  expect((await ben.run(['ack', 'ana', '1'])).out).toBe('Message 1: acknowledged by ben.\n');
  expect((await ben.run(['urgent'])).out).toBe('');
  expect((await ana.run(['urgent', 'show', 'ben', '1'])).out).toContain('ben: acknowledged');
  expect((await ben.run(['read', 'ana'])).out).toContain('ana (urgent, acknowledged by ben): Fire');

  expect((await ana.run(['send', 'ben', '--urgent', '--wait', '--timeout', '0s', 'Smoke'])).status).toBe(8);
  expect((await ben.run(['urgent', 'cancel', 'ana', '2'])).status).toBe(1);
  expect((await ana.run(['urgent', 'cancel', 'ben', '2'])).out).toContain('cancelled');

  const waiting = ana.run(['--json', 'send', 'ben', '--urgent', '--wait', 'Flood']);
  const urgent = UrgentClient.of(ben.client);
  await expect.poll(async () => urgent.listPending()).toHaveLength(1);
  for (const { message } of await urgent.listPending()) await urgent.acknowledge(message);
  const { status, out } = await waiting;
  expect(status).toBe(0);
  expect(objects(out).at(-1)).toMatchObject({
    content: { urgent: { state: 'acknowledged', ended_by: 'ben' } },
  });

  expect((await ben.run(['urgent', 'snooze', 'ana', '3', 'soon'])).status).toBe(2);
  expect((await ben.run(['urgent', 'snooze', 'ana', '3', '2h'])).out).toBe('Message 3: snoozed by ben.\n');
  expect((await ben.run(['urgent', 'resolve', 'ana', '3'])).out).toBe('Message 3: resolved by ben.\n');
  expect((await ana.run(['transcript', 'ben', '--since', '1h'])).out).toMatch(/snoozed until .* by ben/);
  expect((await ana.run(['urgent', 'history', 'ben'])).out).toMatch(
    / 3 .* resolved by ben +ben +\d+s +\d+s +Flood/,
  );
});

it("changes a part of a group's policy, and the choice for quiet hours", async () => {
  const { ana, ben } = (await startPeople('ben', 'ana')).people;
  await ana.run(['channel', 'create', 'Ops', 'ben', '--handle', 'ops']);
  const policy = async (...words: string[]) => ana.run(['escalation', '#ops', ...words]);
  for (const step of ['ben', '5m', '5m +sms', '5m team:', '5m hook:a hook:b'])
    expect((await policy('--step', step)).status).toBe(2);
  await policy('--step', '0s @ben', '--step', '5m ana,ben +email');
  expect((await policy('--step', '0s ben zoe +email', '--dry-run')).out).toMatch(
    /step 1 reaches no one\.\n.*on any device: ben\n.*not in this channel: zoe\n.*has no mail server/,
  );
  expect((await policy('--senders', 'admins')).out).toMatch(/step 1 +0s ben\nstep 2 +5m ana ben \+email/);
  expect((await ben.run(['send', '#ops', '--urgent', 'Fire'])).err).toContain('URGENT_DENIED');
  expect((await policy('--clear-steps')).out).toMatch(/admins\nrepeat +2m\nsteps +none/);

  expect((await ben.run(['quiet', 'allow', '--urgent'])).out).toContain('urgent messages');
  expect((await ben.run(['quiet', 'allow', '--urgent', '--remove'])).out).not.toContain('urgent messages');
  expect((await ben.run(['quiet'])).out).toContain('escalations');
  expect((await ben.run(['quiet', 'allow', '--escalations', '--remove'])).out).not.toContain('escalations');
});

it('shares a policy that repeats and pages the next person', async () => {
  const { ana, ben } = (await startPeople('ben', 'ana')).people;
  await ana.run(['channel', 'create', 'Ops', 'ben', '--handle', 'ops']);
  await ana.run(['oncall', 'create', 'primary', 'ana', 'ben', '--start', '2024-01-01T09:00']);
  const shared = async (...words: string[]) => ana.run(['oncall', 'policy', ...words]);
  const policy = async (...words: string[]) => ana.run(['escalation', '#ops', ...words]);
  const steps = ['--step', '0s @primary', '--step', '5m next:primary ben'];
  for (const bad of [[], [...steps, '--repeat-steps', '11'], [...steps, '--repeat-steps-after', '1m']])
    expect((await shared('set', 'production', ...bad)).status).toBe(2);
  await shared('set', 'production', ...steps);
  await shared('set', 'production', '--repeat-steps', '3', '--repeat-steps-after', '10m');
  expect((await ben.run(['oncall', 'policy', 'list'])).out).toMatch(
    /production +0s @primary, 5m ben next:primary/,
  );
  expect((await ben.run(['oncall', 'policy', 'set', 'production', '--owners', 'ben'])).err).toContain(
    'OWNERS_ONLY',
  );

  expect((await policy('--shared', 'staging')).err).toContain('no shared policy named staging');
  expect((await policy('--shared', 'production', '--dry-run')).out).toMatch(/step 2 reaches no one/);
  expect((await policy()).out).toMatch(/steps +none/);
  await policy('--shared', 'production');
  expect((await policy('--senders', 'admins')).out).toMatch(
    /admins\nshared policy +production\n[^]*repeat steps +3 times, 10m after the last step/,
  );
  expect((await policy('--repeat', '5m')).err).toContain('add --own');
  expect((await shared('delete', 'production', '--yes')).err).toContain('SHARED_POLICY_IN_USE');

  const [own] = objects((await ana.run(['--json', 'escalation', '#ops', '--own', '--repeat', '5m'])).out);
  expect(own).toMatchObject({
    repeat_seconds: 300,
    repeats: 3,
    repeat_after_seconds: 600,
    steps: [{}, { next_in: ['primary'] }],
  });
  expect(own).not.toHaveProperty('shared');
  expect((await shared('delete', 'production', '--yes')).status).toBe(0);
});

it('does not send a message again that has only lost its urgency', async () => {
  const { people, home } = await startPeople('ben', 'ana');
  const { ana, ben } = people;
  await ana.say('ben', 'Fire');
  await putLostUrgency(home, ana.saved.accountId, 'ben');
  const { status, err } = await ana.run(['outbox', '--again', 'lost']);
  expect([status, err]).toEqual([
    1,
    expect.stringMatching(/was already sent, but not as an urgent message.*--drop lost/),
  ]);
  expect(objects((await ben.run(['--json', 'read', 'ana', '--all'])).out)).toHaveLength(1);
});
