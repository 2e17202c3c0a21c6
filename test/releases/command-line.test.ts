import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalScreen } from '../testkit/cli/terminal-screen.js';
import { versions } from './recording.js';
import { devicesOf, startUpgraded } from './upgraded-server.js';

type Line = { text?: string; group_event?: object; content?: { urgent?: object } };

const nextConversation = '\u001B[1;3B';

it.each(versions)('the command line keeps the session, outbox, drafts and keys of %s', async (version) => {
  const upgraded = await startUpgraded(version);
  const { server, folder, state, env } = upgraded;
  const devices = await devicesOf('dana', upgraded);
  const home = join(folder, 'home');
  const servers = join(home, 'servers', 'dana.json');
  await writeFile(servers, (await readFile(servers, 'utf8')).replaceAll(state.address, server.address));
  const dana = new CommandLine(home, '', env);
  const list = async (...args: string[]): Promise<Line[]> => {
    const { status, out, err } = await dana.start([...args, '--json']);
    expect(status, err).toBe(0);
    return out.match(/.+/g)?.map((line) => JSON.parse(line) as Line) ?? [];
  };

  expect(await list('outbox', '--send')).not.toContainEqual(expect.objectContaining({ state: 'refused' }));
  for (const { name, stored, waiting, urgent } of state.commandLine) {
    const messages = (await list('read', name)).filter((message) => !message.group_event);
    // An urgent message can overtake the others.
    const texts = (isUrgent: boolean) =>
      messages.filter(({ content }) => Boolean(content?.urgent) === isUrgent).map(({ text }) => text);
    expect(texts(false)).toEqual([...stored, waiting]);
    expect(texts(true)).toEqual(urgent ? [urgent] : []);
  }
  expect(await list('outbox')).toEqual([]);

  const screen = TerminalScreen.open(['chat'], { env: dana.env, columns: 100 });
  await screen.until('it lists Ann', () => /\bann\b/i.test(screen.text));
  let drafts = state.commandLine.map(({ draft }) => draft);
  for (let key = '\r'; drafts.length > 0; key = nextConversation) {
    screen.type(key);
    const unseen = drafts;
    await screen.until('it shows a draft', () => unseen.some((draft) => screen.text.includes(draft)));
    drafts = unseen.filter((draft) => !screen.text.includes(draft));
  }
  expect(await devicesOf('dana', upgraded)).toEqual(devices);
});
