import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { itLong } from '../testkit/runner/how-often.js';
import { program } from '../testkit/server/server-process.js';

/** A message line without its time. */
const told = (out: string) => out.replace(/ {2}\d{4}-\d\d-\d\d \d\d:\d\d/g, '');

it('several people talk in a group, from the shell', async () => {
  const { people, shell } = await startPeople('ben', 'cleo', 'dan', 'ana');
  const { ana, ben, cleo, dan } = people;
  const created = await ana.run([
    'channel',
    'create',
    'Night shift',
    '@ben,',
    '--with',
    'cleo',
    '--handle',
    '#ops',
  ]);
  expect([created.out, created.err]).toEqual([
    'Created #ops with 3 members.\n',
    "To post in it: npx holdfast --as ana send '#ops' TEXT\n",
  ]);
  const watching = shell.spawn(process.execPath, [program, '--as', 'ben', 'watch']);
  const only = shell.spawn(process.execPath, [program, '--as', 'cleo', 'watch', '#ops']);
  await eventually('they watch', () => watching.err.includes('as ben') && only.err.includes('as cleo'));
  expect(await ana.run(['send', '#ops', '@ben, @dan and @dna: ready?'])).toMatchObject({
    out: 'Sent message 2.\n',
    err:
      "dan is not in #ops and was not notified. To add dan: npx holdfast --as ana channel add '#ops' dan\n" +
      '@dna did not notify anyone, because no member has that username.\n',
  });
  await dan.say('ben', 'what is up?');
  expect((await ana.run(['channel', 'add', '#ops', 'dan'])).out).toBe('Added dan. #ops has 4 members.\n');
  // More names than one call takes.
  const again = await ana.run([
    'channel',
    'add',
    '#ops',
    ...Array<string>(101).fill('Dan'),
    '--with-history',
  ]);
  expect(again.out).toBe('Added nobody. #ops has 4 members.\n');
  expect(again.err).toMatch(/^Already in the channel: Dan.* remove them and add them again\.\n$/);
  await cleo.run(['send', '#ops', 'welcome']);
  await watching.shows('welcome');
  expect(told(watching.out)).toBe(
    '    2  #ops ana: @ben, @dan and @dna: ready?\n    1  dan: what is up?\n' +
      '    3  #ops ana added dan\n    4  #ops cleo: welcome\n',
  );
  await only.shows('welcome');
  expect(told(only.out)).toBe(
    '    2  ana: @ben, @dan and @dna: ready?\n    3  ana added dan\n    4  cleo: welcome\n',
  );

  expect((await ben.run(['conversations'])).out).toBe(
    "'#ops'  2 unread, 1 for you    cleo: welcome\ndan     1 unread               what is up?\n",
  );
  expect(told((await ben.run(['read', '--unread', '--peek'])).out)).toBe(
    '    2  #ops ana: @ben, @dan and @dna: ready?\n    1  dan: what is up?\n    4  #ops cleo: welcome\n',
  );
  // A newcomer reads what came since.
  expect(told((await dan.run(['read', '#ops'])).out)).toBe('    3  ana added dan\n    4  cleo: welcome\n');
  expect((await dan.run(['mark-read', '#ops'])).out).toBe('Marked as read up to message 4.\n');

  expect((await dan.run(['mute', '#ops', '--for', '8h'])).out).toMatch(
    /^#ops is muted until \d{4}-\d\d-\d\d \d\d:\d\d\.\n$/,
  );
  expect((await dan.run(['conversations'])).out).toMatch(/^'#ops' +\(muted\) +cleo: welcome$/m);
  const [muted] = objects((await dan.run(['--json', 'conversations', '--channels'])).out);
  expect(muted).toMatchObject({ handle: 'ops', notifications: { level: 'none' } });
  expect((await dan.run(['unmute', '#ops'])).out).toBe('#ops is no longer muted.\n');
  expect((await dan.run(['conversations'])).out).not.toContain('muted');
  expect(await dan.run(['mute', '#ops', '--for', 'ever'])).toMatchObject({ status: 2 });

  await ana.run(['channel', 'remove', '#ops', 'ben']);
  await watching.shows('you are no longer in #ops');
  const refused = await ben.run(['read', '#ops']);
  expect([refused.status, refused.err]).toEqual([1, expect.stringContaining('(GROUP_NOT_FOUND)')]);
  for (const running of [watching, only]) {
    running.signal('SIGTERM');
    expect((await running.ended()).status).toBe(0);
  }
});

itLong('takes the time until which something is muted from the servers, not from this machine', async () => {
  const { home } = await startPeople('ben', 'cleo');
  const ahead = 'data:text/javascript,const{now}=Date;Date.now=()=>now()+18e6';
  const shell = new CommandLine(home, '', { NODE_OPTIONS: `--import=${ahead}` });
  const muted = await shell.start(['--as', 'ben', '--json', 'mute', 'cleo', '--for', '1h']);
  const [{ notifications } = {}] = objects(muted.out) as { notifications?: { until: string } }[];
  const hours = (Date.parse(notifications?.until ?? '') - Date.now()) / 3_600_000;
  expect([hours.toFixed(1), muted.err]).toEqual(['1.0', '']);
});

it('programs are shown groups only if they ask for them', async () => {
  const { people, shell } = await startPeople('ann', 'bot');
  const { ann, bot } = people;
  await ann.say('bot', 'hi');
  // A program that takes the title for a username would send private words to the wrong people.
  const { id } = await ann.client.groups.create({ title: 'ann', usernames: ['bot'] });
  const send = async (text: string) =>
    ann.client.sendMessage({ target: { conversationId: id }, text, clientMessageId: text.replace(' ', '-') });
  await send('@bot');
  const titles = async (...args: string[]) =>
    objects((await bot.run(['--json', ...args])).out).map(({ kind, title, text }) => kind ?? title ?? text);
  expect(await titles('conversations')).toEqual(['direct']);
  expect(await titles('conversations', '--channels')).toEqual(['group', 'direct']);
  expect(await titles('read', '--unread', '--peek')).toEqual(['hi']);
  expect(await titles('read', '--unread', '--peek', '--channels')).toEqual(['hi', '@bot']);

  const command = 'echo "$HOLDFAST_GROUP $HOLDFAST_MENTIONED $(cat)"';
  const watch = (...options: string[]) =>
    shell.spawn(process.execPath, [program, '--as', 'bot', 'watch', ...options, '--exec', command]);
  const [plain, grouped] = [watch(), watch('--channels')];
  await eventually('they watch', () => [plain, grouped].every(({ err }) => err.includes('Watching')));
  await send('@bot again');
  await ann.client.groups.update({ conversationId: id, topic: 'is nothing to answer' });
  await ann.say('bot', 'you alone');
  await plain.shows('you alone');
  await grouped.shows('you alone');
  expect([plain.out, grouped.out]).toEqual(['  you alone\n', '#"ann" 1 @bot again\n  you alone\n']);
});

it('a message to a group is kept while no server can be reached', async () => {
  const { people, shell } = await startPeople('ben', 'ana');
  const { ana } = people;
  await ana.client.groups.create({ title: 'Night shift', usernames: ['ben'] });
  const kept = await shell.hasty.run(['--server', 'localhost:1', 'send', '#Night shift', 'late']);
  expect([kept.status, kept.err]).toEqual([
    3,
    expect.stringContaining('The message is saved in your outbox'),
  ]);
  expect(objects((await ana.run(['--json', 'outbox'])).out)).toMatchObject([{ to: '#Night shift' }]);
  expect((await ana.run(['outbox', '--send'])).err).toContain('Sent message 2 to #Night shift: late\n');
});

itLong(
  'takes a title with a space wherever a conversation is named, and prints names that a shell understands',
  async () => {
    const { people, shell } = await startPeople('ben', 'ana');
    const { ana, ben } = people;
    const title = "Ana's trip";
    await ana.client.groups.create({ title, usernames: ['ben'] });
    expect((await ana.run(['send', title, 'ok'])).out).toBe('Sent message 2.\n');
    expect((await ben.run(['react', title, '2', '👍'])).status).toBe(0);
    expect((await ben.run(['read', title])).out).toContain('ana: ok');
    expect((await ben.run(['forward', title, '2', title])).status).toBe(0);
    for (const list of [['conversations'], ['channel', 'list'], ['channel', 'show', title]]) {
      const { out } = await ana.run(list);
      const [, name = ''] = /^(?:name +)?('.*')(?:  |$)/m.exec(out) ?? [];
      const pasted = shell.spawn('/bin/sh', [
        '-c',
        `exec "$0" "$1" --as ana channel show ${name}`,
        process.execPath,
        program,
      ]);
      const { status, out: shown } = await pasted.ended();
      expect([status, shown]).toEqual([0, expect.stringContaining(title)]);
    }
    expect((await ana.run(['read', "#Ana's"])).err).toContain(`Did you mean '#"Ana'\\''s trip"'?`);
    expect((await ana.run(['send', 'Anas trip', 'ok'])).err).toContain(`Did you mean '#"Ana'\\''s trip"'?`);
  },
);

itLong('asks before many people are notified, or a group is deleted', async () => {
  const names = ['p1', 'p2', 'p3', 'p4', 'p5', 'p6', 'p7', 'p8', 'p9', 'everyone', 'ana'] as const;
  const { people, shell } = await startPeople(...names);
  const { ana } = people;
  await ana.client.groups.create({ title: 'Ops', handle: 'ops', usernames: names.slice(0, -1) });
  const refused = await ana.run(['send', '#ops', '@all: up!']);
  expect([refused.status, refused.err]).toEqual([
    2,
    'holdfast: @all notifies all 11 members of #ops. Add --yes to confirm.\nThe message was not saved in the outbox.\n',
  ]);
  expect((await ana.run(['send', '#ops', '@here: up!'])).err).toContain(
    '@here notifies everyone who is online in #ops (11 members in total). Add --yes',
  );
  expect((await ana.run(['send', '--yes', '#ops', '@all: up!'])).out).toBe('Sent message 2.\n');
  expect((await ana.run(['send', '#ops', 'type `@all` for that'])).status).toBe(0);

  const answer = async (args: readonly string[], question: string, text: string) => {
    const asking = shell.onTerminal(args);
    await asking.shows(question);
    asking.type(text);
    const { status, out } = await asking.ended();
    return [status, out.trimEnd().split('\r\n').at(-1)];
  };
  const all = 'This notifies all 11 members of #ops. Send it? [y/N]';
  expect(await answer(['send', '#ops', '@all'], all, 'y\r')).toEqual([0, 'Sent message 4.']);
  expect((await ana.run(['send', '#ops', '@channel'])).err).toContain('@channel notifies all 11 members');
  expect((await ana.run(['send', '--yes', '#ops', '@channel'])).err).not.toContain('did not notify');
  expect((await ana.run(['send', '#ops', '@everyone is a member'])).status).toBe(0);
  const question = '#ops has 11 members. Delete the channel and all its messages for everyone? [y/N]';
  expect(await answer(['channel', 'delete', '#ops'], question, '\r')).toEqual([
    1,
    'holdfast: Canceled. Nothing was changed.',
  ]);
  expect((await answer(['channel', 'delete', '#ops'], question, '\u0003'))[0]).toBe(130);
  expect((await ana.run(['channel', 'delete', '#ops', '--yes'])).out).toBe('Deleted #ops.\n');
});

itLong('what is mistyped or missing gets an answer that helps', async () => {
  const { people, shell } = await startPeople('ben', 'ana');
  const { ana, ben } = people;
  await ana.client.groups.create({ title: 'Ops', handle: 'ops', join: 'open' });
  const family = await ana.client.groups.create({ title: 'Family' });
  const cases: [string[], string][] = [
    // A shell has taken the rest for a comment.
    [['send'], "Put channel names in quotes: '#ops'"],
    [['channel', 'members'], "Put channel names in quotes: '#ops'"],
    [['read'], "Put channel names in quotes: '#ops'"],
    [['read', '#osp'], "Did you mean '#ops'?"],
    [['send', '#Family', 'private'], `Did you mean '#"Family"'?`],
    [['send', 'Family', 'private'], `Did you mean '#"Family"'?`],
    [['channel', 'create', 'Night', 'shift'], 'If its title has spaces, put it in quotes.'],
    [['channel', 'create', 'Ops', '--open'], 'Add --handle NAME'],
    [['channel', 'members', 'id:nothing'], 'CONVERSATION_NOT_FOUND'],
    [['channel', 'add', '#ops', 'ana', 'bne'], 'Did you mean ben?'],
    [['channel', 'set', '#ops', '--topics'], 'Did you mean --titles required?'],
    [['channel', 'set', '#ops', '--description', 'Nights'], 'Did you mean --topic?'],
    [['waiting'], 'Did you mean outbox?'],
    [['channel', 'set', '#ops'], 'specify a setting to change'],
  ];
  for (const [args, answer] of cases) {
    const { status, err, out } = await ana.run(args);
    expect([args, out, err]).toEqual([args, '', expect.stringContaining(answer)]);
    expect(status).toBeGreaterThan(0);
  }
  expect((await ben.run(['send', '#ops', 'hi'])).err).toBe(
    "holdfast: You're not a member of this channel. Join it first. (GROUP_NOT_JOINED)\n" +
      "Try: npx holdfast --as ben channel join '#ops'\nThe message was not saved in the outbox.\n",
  );
  // Whoever mutes somebody who writes in groups only may want more.
  expect((await ana.run(['mute', 'ben'])).out).toBe(
    "ben is muted. To also hide ben's messages in channels: npx holdfast --as ana block ben\n",
  );
  expect((await ben.run(['channel', 'join', '#"Family"'])).err).toContain('Ask a member of "Family"');
  // Several people are logged in: it is said who sends.
  const sent = await shell.run(['send', '#ops', 'hi']);
  expect([sent.out, sent.err]).toEqual(['Sent message 2.\n', expect.stringContaining('Sending as ana.')]);

  // Groups of the same name can be told apart.
  const other = await ben.client.groups.create({ title: 'Family', usernames: ['ana'] });
  const refused = await ana.run(['send', '#"Family"', 'private']);
  expect(refused.err).toContain(`id:${family.id} (1 member, last: ana created the channel)`);
  expect(refused.err).toContain(`id:${other.id} (2 members, last: ben created the channel with ana)`);
  const groups = (await ana.run(['channel', 'list'])).out;
  expect(groups).toContain("'#ops'  (1 member, you are an owner)");
  expect(groups).toContain(`'#"Family"'  id:${other.id}  (2 members, you are a member)`);
  expect((await ana.run(['channel', 'list', 'fam'])).out).toMatch(/^'#"Family"' .*\n'#"Family"' .*\n$/);
  expect((await ana.run(['channel', 'list', 'o?s'])).out).toMatch(/^'#ops' .*\n$/);
  expect((await ana.run(['conversations'])).out).toContain(`'#"Family"'  id:${family.id} `);
  const left = await ben.run(['channel', 'leave', `id:${other.id}`]);
  expect(left.out).toBe('You left #"Family". ana is the new owner.\n');
});

itLong('somebody is blocked, and what they wrote is reported to the moderators', async () => {
  const { people } = await startPeople('ann', 'ben', 'cat');
  const { ann, ben, cat } = people;
  const { id } = await ann.client.groups.create({ title: 'Ops', handle: 'ops', usernames: ['ben', 'cat'] });
  await cat.client.sendMessage({ target: { conversationId: id }, text: '@ben fool', clientMessageId: 'a' });
  expect((await ben.run(['conversations'])).out).toContain('1 unread, 1 for you');
  expect(await ben.run(['block', 'cat'])).toMatchObject({
    out: "Blocked cat. They won't be told.\n",
    err: 'To undo: npx holdfast --as ben unblock cat\n',
  });
  await cat.say('ben', 'private');
  expect((await ben.run(['conversations'])).out).toMatch(/^'#ops' +cat: @ben fool\n$/);
  expect((await ben.run(['send', 'cat', 'hi'])).err).toContain('(PERSON_BLOCKED)');
  expect((await ben.run(['blocked'])).out).toMatch(/^cat  \d{4}-/);

  expect((await ben.run(['report', '#ops', '2', 'He', 'insults.'])).out).toBe(
    'The moderators of #ops and the workspace admins can now see your report.\n',
  );
  expect((await ben.run(['channel', 'reports', '#ops'])).err).toContain('(MODERATORS_ONLY)');
  const reports = await ann.run(['channel', 'reports', '#ops']);
  expect(told(reports.out)).toBe('    2  cat: @ben fool\n       reported by ben: He insults.\n');
  expect(reports.err).toContain("npx holdfast --as ann channel dismiss '#ops' NUMBER\n");
  await ann.run(['channel', 'dismiss', '#ops', '2']);
  expect((await ann.run(['channel', 'reports', '#ops'])).err).toBe('There are no reported messages.\n');

  expect((await ben.run(['unblock', 'cat'])).out).toBe('Unblocked cat.\n');
  expect((await ben.run(['blocked'])).err).toBe("You haven't blocked anyone.\n");
});
