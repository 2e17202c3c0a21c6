import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scheduledReasons } from '../../src/features/messaging/scheduled-messages/reasons.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { TestBrowser } from '../testkit/browser/browser.js';
import { errorText, named, pattern } from '../testkit/browser/texts.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const browser = TestBrowser.use();

it('after a restore, each client tells of the scheduled messages that wait, and lets the author decide', async () => {
  const folder = await temporaryFolder();
  const [data, backup] = [join(folder, 'data'), join(folder, 'backup')];
  const server = await ServerProcess.startOnReservedPort(folder);
  const ann = await TerminalPerson.join([server.address], 'ann');
  await TerminalPerson.join([server.address], 'ben');
  const shell = new CommandLine(ann.home, server.address);
  await server.stop();

  // Scheduled an hour ago, for a minute later.
  const store = await LmdbStore.open({ folder: data });
  const { chat, clock } = await startChat({ store, clock: { now: Date.now() - 3_600_000 } });
  for (const id of ['one', 'two', 'three']) {
    const request = { id, target: { username: 'ben' }, text: `text ${id}`, sendTime: clock.now + 60_000 };
    await chat.scheduled.schedule({ accountId: ann.saved.accountId, sessionId: '' }, request);
  }
  await chat.close();
  await store.close();
  expect(await shell.start(['backup', backup, server.configPath])).toMatchObject({ status: 0 });
  await rm(data, { recursive: true });
  expect(await shell.start(['restore', backup, server.configPath])).toMatchObject({ status: 0 });
  await server.start();

  // The beginning of the sentence, which fits on a line of the terminal.
  const why = errorText(scheduledReasons.SCHEDULED_HELD).slice(0, 25);
  const screen = ann.chat();
  await screen.answer(['3 scheduled messages were not sent', '\u000fl'], ['ben: text one', '\r']);
  await screen.answer([why, 'x']);
  await screen.shows('Scheduled message canceled.');

  expect((await shell.run(['conversations'])).err).toContain(
    'Some of your scheduled messages could not be sent',
  );
  expect((await shell.run(['scheduled'])).out).toContain(`text two (not sent: ${why}`);
  expect((await shell.run(['reschedule', 'two', 'now'])).out).toBe('Sending now: text two\n');

  const person = await browser.person({ hosts: ['localhost'] });
  // A new browser learns the generation from a refusal, and repeats the request.
  person.foreseen = / 503 .*\/(GetRegistration|ListSignInWays|Login)\)/;
  const { page } = person;
  await person.logIn(server.webAddress, 'ann');
  await page
    .getByRole('alert')
    .getByRole('button', { name: pattern('messages.scheduled.refusedCount') })
    .click();
  const held = page.getByRole('listitem').filter({ hasText: why });
  await held.getByRole('button', named('messages.scheduled.sendNow')).click();
  const texts = async () =>
    (await ann.client.listMessages({ target: { username: 'ben' } })).items.map(({ text }) => text);
  await expect.poll(texts).toEqual(['text three', 'text two']);
}, 180_000);
