import { once } from 'node:events';
import { createServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { Code, type ServiceImpl } from '@connectrpc/connect';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { expect, it, onTestFinished } from 'vitest';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { SessionFile } from '../../src/client-node/session-file.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { refusal } from '../testkit/client/scripted-servers.js';
import { searchable } from '../testkit/client/searchable.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('finds messages by words and filters, in parts, and shows each in its place', async () => {
  const { people, shell } = await startPeople('ben', 'eve', 'ann');
  const { ann, ben } = people;
  const { id } = await ben.client.groups.create({ title: 'Night shift', usernames: ['ann'] });
  await ben.say('ann', 'The annual report is due');
  await ann.say('ben', 'A --verbose report\u001b[2J');
  const clientMessageId = 'found';
  await ben.client.sendMessage({ target: { conversationId: id }, text: 'Reported!', clientMessageId });

  await searchable(ann.client, 'report', 3);
  const all = await ann.run(['search', 'REPORT']);
  expect(all.status).toBe(0);
  const time = String.raw`\d{4}-\d\d-\d\d \d\d:\d\d`;
  expect(all.out.split('\n')).toEqual([
    expect.stringMatching(new RegExp(`^'#"Night shift"' +\\d  ${time}  ben: Reported!$`)),
    expect.stringMatching(new RegExp(`^ben +2  ${time}  ann: A --verbose report␛\\[2J$`)),
    expect.stringMatching(new RegExp(`^ben +1  ${time}  ben: The annual report is due$`)),
    '',
  ]);
  const [, where = ''] =
    /^To see the first result in context: npx holdfast --as ann (.+)\n$/.exec(all.err) ?? [];
  expect(where).toMatch(/^read '#"Night shift"' --around \d --limit 20$/);
  const texts = async (...args: string[]) =>
    objects((await ann.run(['--json', 'search', ...args])).out).map(({ text }) => text);
  expect(await texts('"annual report"', 'from:ben')).toEqual(['The annual report is due']);
  expect(await texts('-Verbose', 'report*', '-has:file', '-annual', '--limit', '5')).toEqual(['Reported!']);
  // Scripts get other word forms only if they ask.
  expect([await texts('annually'), await texts('annually', '--forms')]).toEqual([
    [],
    ['The annual report is due'],
  ]);
  expect((await ann.run(['search', 'reporting'])).out).toBe('');
  expect((await ann.run(['search', 'reporting', '--forms'])).out).toBe(all.out);
  const atTerminal = async (...args: string[]) =>
    (await shell.onTerminal(['--as', 'ann', 'search', ...args]).ended()).out;
  expect(await atTerminal('annually')).toContain('is due');
  expect(await atTerminal('annually', '--no-forms')).toContain('Nothing was found.');
  // An open quotation mark takes in no option.
  expect(await texts('"report', '--from', 'me')).toEqual(['A --verbose report\u001b[2J']);
  expect(await texts('--in', 'night shift', '--after', '2020', 'repo')).toEqual(['Reported!']);
  expect(await texts('--from', 'ben', '--before', '2020-05')).toEqual([]);

  // What is typed for the next page can begin with a dash.
  const first = await ann.run(['search', '--limit', '1', '--in', 'ben', '--', '-']);
  expect(first.out).toContain('--verbose');
  const nothing = await ann.run(['search', '--', '--verbose', 'nonsense']);
  expect(nothing).toEqual({ status: 0, out: '', err: 'Nothing was found.\n' });
  const page = await ann.run(['search', '--limit', '1', 'report', '--in', 'ben']);
  const [, more = ''] = /^More: npx holdfast --as ann (.+)$/m.exec(page.err) ?? [];
  const second = await ann.run(more.split(' '));
  expect(second.out).toContain('The annual report');

  const wrong = await ann.run(['search', 'report', 'from:bne']);
  expect([wrong.status, wrong.err]).toEqual([1, expect.stringContaining('Did you mean ben?')]);
  expect((await ann.run(['search', 'report', 'in:eve'])).err).toContain('Nothing was found.');
  expect((await ann.run(['search', 'report', '--on', 'monday'])).err).toContain('Use a day');
  expect((await ann.run(['search'])).status).toBe(2);

  // Looking around reads nothing.
  await ben.say('ann', 'three');
  const around = await ann.run(['read', 'ben', '--around', '2', '--limit', '2']);
  expect(around.out).toMatch(/^ +1 .+\n +2 .+\n$/);
  expect(around.err).toBe('Newer messages: npx holdfast --as ann read ben --after 2\n');
  const direct = (await ann.client.listConversations()).items.find(({ title }) => title === 'ben');
  expect(direct?.unreadCount).toBe(2);

  const terminal = shell.onTerminal(['--as', 'ann', 'search', 'annual']);
  expect((await terminal.ended()).out).toContain('The \u001b[1;4mannual\u001b[22;24m report');
});

it('says what a server leaves out, and if it is too old', async () => {
  let messages: Partial<ServiceImpl<typeof MessageService>> = {
    searchMessages: () => ({ cut: true, missingBefore: timestampFromMs(Date.UTC(2026, 0, 2)) }),
  };
  const answer = connectNodeAdapter({
    routes: ({ service }) =>
      service(MessageService, { searchMessages: (...call) => messages.searchMessages?.(...call) ?? {} }),
  });
  const server = createServer(answer);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const home = await temporaryFolder();
  const saved = { username: 'ann', accountId: 'a', token: 't', servers: [address] };
  await new SessionFile(home, home).save(saved);
  const shell = new CommandLine(home, address);
  const found = await shell.run(['search', 'word']);
  expect([found.status, found.out]).toEqual([0, '']);
  expect(found.err).toMatch(/^Nothing was found\.\nThe search timed out.+\nMessages from before 2026-01-0\d/);
  const json = await shell.run(['--json', 'search', 'word']);
  expect(objects(json.err)).toEqual([{ cut: true }, { missing_before: '2026-01-02T00:00:00.000Z' }]);
  messages = {
    searchMessages: () => {
      throw refusal(Code.Unimplemented, 'METHOD_UNKNOWN');
    },
  };
  const old = await shell.run(['search', 'word']);
  expect([old.status, old.err]).toEqual([
    1,
    expect.stringContaining('The server is too old for this command'),
  ]);
});

it('searches a new public channel without joining it, but for a script only with --unjoined', async () => {
  const { ann, ben } = (await startPeople('ben', 'ann')).people;
  await ben.run(['channel', 'create', '#ops', '--open']);
  await ben.run(['send', '#ops', 'The kettle is on']);
  await searchable(ben.client, 'kettle', 1);
  expect((await ann.run(['search', 'kettle', '--unjoined'])).out).toMatch(
    /^'#ops' .* ben: The kettle is on\n$/,
  );
  expect(objects((await ann.run(['--json', 'search', 'kettle', '--unjoined'])).out)).toMatchObject([
    { not_joined: true },
  ]);
  expect((await ann.run(['search', 'kettle'])).out).toBe('');
  expect((await ann.run(['search', 'kettle', '--joined'])).out).toBe('');
});
