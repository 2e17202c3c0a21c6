import { expect, it } from 'vitest';
import { objects, startPeople, type Person } from '../testkit/cli/cli-people.js';

/** `line` is split at spaces, and `more` are whole arguments. */
function commandsOf({ run }: Person) {
  const outcome = async (line: string, ...more: string[]) => run([...line.split(' '), ...more]);
  const says = async (line: string, ...more: string[]) => {
    const { status, out, err } = await outcome(line, ...more);
    expect([line, status === 0 ? '' : err]).toEqual([line, '']);
    return out + err;
  };
  const json = async (line: string, ...more: string[]) => objects(await says(`--json ${line}`, ...more));
  return { outcome, says, json };
}

it('runs an incident from an alert to its review', async () => {
  const { people } = await startPeople('ben', 'cleo', 'ann');
  const [ann, ben, cleo] = [commandsOf(people.ann), commandsOf(people.ben), commandsOf(people.cleo)];
  const name = '#inc-checkout-down';
  await ann.says('channel create #ops ben');
  const [alert] = await ben.json('send #ops --urgent Errors are up');
  const from = `#ops:${String(alert?.seq)}`;
  expect(await ann.says('incident list')).toBe('There are no incidents.\n');
  expect(await ann.says(`incident declare Checkout down --severity critical --alert ${from}`)).toContain(
    `Declared the public incident "Checkout down" in '${name}'.`,
  );
  expect(await ben.says(`incident declare Other --private --with cleo --alert ${from}`)).toMatch(
    /It is public, not private[^]*Nobody else was added/,
  );
  expect(await cleo.says(`incident show ${name}`)).toMatch(/Lead: +ann/);

  const [page] = await ann.json(`incident page ${name} cleo ben`);
  expect(page?.paged).toEqual(expect.arrayContaining(['ben', 'cleo']));
  await cleo.says(`ack ${name} ${String(page?.seq)}`);
  expect(await ann.says(`incident set ${name} --lead @cleo --interval 1h`)).toBe(
    'Lead: cleo. Time between updates: 1 hr.\n',
  );
  await ann.says(`incident update ${name} --status identified --announce #ops`, 'Rolling back to v41');
  expect(await ben.says('read #ops')).toContain('Rolling back to v41');
  const [note] = await cleo.json(`send ${name} Add a canary`);
  await ben.says(`incident add ${name} ${String(note?.seq)} --follow-up`);
  await ann.says(`incident attach ${name} ${from} --remove`);
  expect(await ann.says(`incident show ${name}`)).not.toContain('Errors are up');
  await ann.says(`incident attach ${name} ${from}`);
  expect(await ben.says('incident show', 'Checkout down')).toMatch(
    /Latest update: +ann: Rolling back to v41\n[^]*Waiting for: +ben\n[^]*Alert: Errors are up[^]*cleo: Add a canary/,
  );
  expect(await ann.says(`incident resolve ${name}`)).toContain(`incident review '${name}' > review.md`);
  expect(await ann.json('incident list --unresolved')).toEqual([]);
  expect(await ann.says('incident list')).toMatch(/critical +resolved +cleo +\d+ sec +Checkout down/);
  expect(await ann.json(`incident show ${name}`)).toMatchObject([
    { status: 'resolved', update_due_time: null, seconds_to_resolve: expect.any(Number) as unknown },
  ]);
  expect(await ann.says(`incident review ${name}`)).toMatch(
    /^# Incident review: Checkout down\n[^]*Time to acknowledge[^]*> Rolling back to v41[^]*- \[ \] Add a canary \(cleo\)\n$/,
  );
});

it('runs an encrypted incident, and announces only the text that was written for that', async () => {
  const { people } = await startPeople('ben', 'ann');
  const [ann, ben] = [commandsOf(people.ann), commandsOf(people.ben)];
  expect((await ann.outcome('incident declare Breach --encrypted')).err).toContain('encryption setup');
  for (const one of [ann, ben]) await one.says('encryption setup');
  await ann.says('channel create #status');
  for (const _ of [1, 2]) await ann.says('incident declare Breach --encrypted --id once');
  expect(await ann.json('incident list')).toMatchObject([{ visibility: 'encrypted' }]);
  expect(await ben.json('incident list')).toEqual([]);
  const update = 'incident update Breach SECRET --announce #status';
  expect(await ann.outcome(update)).toMatchObject({
    status: 2,
    err: expect.stringContaining('--announcement') as unknown,
  });
  await ann.says(`${update} --announcement`, 'Sign-ins are paused');
  expect((await ann.json('read #status')).at(-1)).toMatchObject({ text: 'Sign-ins are paused' });
  await ann.says('incident page Breach ben');
  expect(await ben.says('incident review Breach')).toContain('> SECRET');
});

it('explains bad input, and how to finish a command that is half done', async () => {
  const { people } = await startPeople('ben', 'ann');
  const [ann, ben] = [commandsOf(people.ann), commandsOf(people.ben)];
  await ben.says('channel create #status ann');
  await ann.says('incident declare Down');
  for (const [line, status, text] of [
    ['declare Down --alert 42', 2, "such as '#ops:42'"],
    ['declare Down --severity bad', 2, 'Choose one of: critical, major, minor'],
    ['show #status', 1, '#status is not an incident'],
    ['update Down x --announce #statsu', 1, "Did you mean '#status'?"],
    ['attach Down #statsu:2', 1, "Did you mean '#status'?"],
    ['set Down', 2, 'Nothing to change'],
    ['set Down --interval 1m', 1, '5 minutes'],
    ['page Down zed', 1, "Nobody was paged. Couldn't page zed: There is no account"],
    ['update Down x --announcement y', 2, 'Add --announce CHANNEL'],
    ['resolve Down --announce #status', 2, 'needs an update'],
  ] as const)
    expect(await ann.outcome(`incident ${line}`), line).toMatchObject({
      status,
      err: expect.stringContaining(text) as unknown,
    });

  expect((await ben.outcome('incident update #inc-down x')).err).toContain("channel join '#inc-down'");

  const conversationId = (await people.ben.client.getConversation({ handle: 'status' })).id;
  await people.ben.client.groups.update({ conversationId, posting: 'moderators' });
  const update = 'incident update Down Fixing --announce #status';
  const { err } = await ann.outcome(update);
  expect(err).toContain('The update was posted, but its announcement may be missing.');
  await people.ben.client.groups.update({ conversationId, posting: 'all' });
  await ann.says(`${update} --id`, /--id '?([\w-]+)/.exec(err)?.[1] ?? '');
  for (const channel of ['#inc-down', '#status'])
    expect((await ann.says(`read ${channel}`)).match(/Fixing/g)).toHaveLength(1);
});
