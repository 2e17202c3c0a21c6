import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { startServer } from '../testkit/server/running-server.js';

const down = '\u001b[B';

async function start() {
  const server = await startServer();
  const servers = [server.address];
  return { servers, ann: await TerminalPerson.join(servers, 'ann') };
}

it('changes the password, ends other sessions, and asks to log in again when its own has ended', async () => {
  const { servers, ann } = await start();
  const request = { username: 'ann', password, deviceName: 'the old phone' };
  const phone = await clientOf(servers).logIn(request);
  const screen = ann.chat();
  await screen.answer(['No conversations', 'd']);
  await screen.shows('the old phone', 'this device');
  const isMarked = () => /▌.*the old phone/.test(screen.text);
  if (!isMarked()) screen.type(down);
  await screen.until('it is marked', isMarked);
  await screen.answer(['the old phone', 'x'], ['Sign out the selected device?', 'x']);
  // The account was not used on it before.
  await screen.shows('Change password');
  await expect(clientOf(servers).as(phone.saved.token).listSessions()).rejects.toMatchObject({
    sessionOver: true,
  });

  // Quiet hours that are far from now.
  const far = (new Date().getHours() + 12) % 24;
  await screen.answer(
    ['Change password', '\u001b'],
    ['Devices', '\u001b'],
    ['No conversations', '\u000fh'],
    ['weekly schedule: none', 'w'],
  );
  await screen.answer(['Times', '25\r'], ["These times aren't valid", `\u0015${far}:00-${far}:30\r`]);
  await screen.answer(
    [`weekly schedule: ${String(far).padStart(2, '0')}:00-`, 'h'],
    ['Notifications are paused until', '\u000fh'],
  );
  await screen.answer(
    ['resume notifications', 'e'],
    ['pause notifications for 1 hour', '\u001b'],
    ['search messages', '\u001b'],
    ['No conversations', 'ap'],
  );
  await screen.answer(['Confirm password', `wrong\tbattery staple\tbattery staple\r`]);
  await screen.shows('password');
  await screen.until('it is refused', () => screen.rows.some((row) => /incorrect|not match/i.test(row)));
  screen.type(`\t${'\u007f'.repeat(5)}${password}\t\t\r`);
  await screen.shows('Password changed');
  const { saved } = await clientOf(servers).logIn({ ...request, password: 'battery staple' });

  await clientOf(servers)
    .as(saved.token)
    .revokeSession(await ownSession(ann));
  await screen.shows('Sign in', 'Username  ann');
  screen.type('battery staple\r');
  await screen.shows('Holdfast · ann', 'No conversations');
});

it('logs out, and deletes the account with everything that was kept here', async () => {
  const { ann } = await start();
  const screen = ann.chat();
  await screen.answer(['No conversations', '\u000eann\r'], ['to ann', 'never sent']);
  await eventually('the draft is kept', () => existsSync(join(ann.home, 'drafts', ann.saved.accountId)));
  await screen.answer(['never sent', '\u000f'], ['sign out', 'o'], ['No account yet?', '']);
  expect(await readdir(join(ann.home, 'sessions'))).toEqual([]);
  screen.type(`@ann\r${password}\r`);
  await screen.answer(['Holdfast · ann', '\u000f'], ['Menu', 's'], ['delete account', 'd']);
  await screen.answer(['permanently deletes', `${password}\r`], ['No account yet?', '']);
  expect(await readdir(join(ann.home, 'drafts'))).toEqual([]);
  screen.type(`ann\r${password}\r`);
  await screen.until('it is refused', () => screen.rows.some((row) => /incorrect|not match/i.test(row)));
});

async function ownSession(person: TerminalPerson): Promise<string> {
  const sessions = await person.client.listSessions();
  return sessions.find(({ current }) => current)?.id ?? '';
}
