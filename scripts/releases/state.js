// @ts-check
// Records what a release leaves on disk. Its clients talk to its server, the server stops, and the clients go on writing, so
// that their outboxes and drafts hold texts that no server has.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { ReleaseClient } from '../../test/releases/release-client.js';
import { Server } from './harness.js';
import { ReleaseBrowser } from './release-browser.js';
import { ReleaseCommandLine } from './release-command-line.js';

/** @import { Chat, Recording, State } from '../../test/releases/recording.js' */

/**
 * @typedef {object} Release
 * @property {string} program Its bin/holdfast.js.
 * @property {string} image Its api.binpb.gz.
 * @property {(version: string) => boolean} isAtLeast
 * @property {string} folder Contains the stopped server's `config.json` and `data`.
 * @property {Record<string, string>} env For its programs.
 */

/** For NODE_OPTIONS. Sessions are named after the machine, and a database keeps even the deleted ones in its free pages. */
export const withoutHostName = `--import ${new URL('host-name.js', import.meta.url).href}`;

/**
 * Writes an archive with `data`, `home`, `browser.json` and `state.json`.
 * @param {string} archive
 * @param {Release} release
 * @param {Recording} recording Of the data that the server has so far.
 */
export async function recordState(archive, release, recording) {
  const { program, folder, env } = release;
  const stage = join(folder, 'state');
  mkdirSync(stage);
  /** @type {unknown} */
  const config = JSON.parse(readFileSync(join(folder, 'config.json'), 'utf8'));
  const server = new Server({
    program,
    folder,
    env,
    config: { .../** @type {object} */ (config), server_data: join(folder, 'data') },
  });
  await server.start();
  const { address, webAddress } = server;
  const client = new ReleaseClient(release.image, address);
  const commandLine = new ReleaseCommandLine(release, join(stage, 'home'), address);
  const browser = await ReleaseBrowser.launch(webAddress);
  try {
    const chats = await talk(release, recording, client, commandLine, browser);
    await commandLine.openTerminals(chats.commandLine);
    const reads = [];
    for (const read of recording.reads)
      reads.push({
        ...read,
        response: await client.request(read.rpc, read.request, recording.tokens[read.user]),
      });
    client.close();
    await server.stop();

    await commandLine.writeOffline(chats.commandLine);
    await browser.writeOffline(chats.browser);
    writeFileSync(join(stage, 'browser.json'), await browser.dump());
    /** @type {State} */
    const state = { ...recording, time: new Date().toISOString(), reads, address, webAddress, ...chats };
    writeFileSync(join(stage, 'state.json'), JSON.stringify(state, undefined, 1));
  } finally {
    client.close();
    await Promise.all([server.end(), commandLine.close(), browser.close()]);
  }
  renameSync(join(folder, 'data'), join(stage, 'data'));
  requireNone(stage, [`holdfast on ${hostname()}`, folder, program]);
  const anonymous = ['--owner=0', '--group=0', '--numeric-owner'];
  execFileSync('tar', [...anonymous, '-czf', archive, '-C', stage, ...readdirSync(stage)]);
}

/**
 * Signs Dana in on the command line and Eve in the browser. Each writes to Ann, and they share an encrypted channel.
 * @param {Release} release
 * @param {Recording} recording
 * @param {ReleaseClient} client
 * @param {ReleaseCommandLine} commandLine
 * @param {ReleaseBrowser} browser
 * @returns {Promise<Pick<State, 'commandLine' | 'browser'>>}
 */
async function talk({ isAtLeast }, { password, tokens }, client, commandLine, browser) {
  for (const username of ['dana', 'eve']) {
    await client.request('AccountService.CreateAccount', { username, password });
    const greeting = { username, text: 'welcome aboard', clientMessageId: username };
    await client.request('MessageService.SendMessage', greeting, tokens.ann);
  }
  /** @type {Chat} */
  const direct = {
    name: 'ann',
    route: '#/with/ann',
    stored: ['welcome aboard', 'glad to be here'],
    waiting: 'written offline ✓',
    draft: 'half a sentence',
  };
  commandLine.run(['login', 'dana'], `${password}\n`);
  commandLine.run(['send', 'ann', 'glad to be here']);
  await browser.logIn('eve', password);
  await browser.send(direct, 'glad to be here');
  /** @type {Chat[]} */
  const dana = [{ ...direct, ...(isAtLeast('0.4.0') && { urgent: 'wake up' }) }];
  /** @type {Chat[]} */
  const eve = [
    {
      ...direct,
      ...(isAtLeast('0.3.0') && { file: { name: 'notes.txt', text: 'attached offline' } }),
      ...(isAtLeast('0.4.0') && { edit: 'glad to be here, edited offline' }),
    },
  ];
  if (!isAtLeast('0.5.0')) return { commandLine: dana, browser: eve };

  const name = '#vault';
  commandLine.run(['encryption', 'setup']);
  await browser.setUpEncryption();
  const created = commandLine.run(['channel', 'create', name, 'eve', '--encrypted', '--json']);
  const route = `#/conversation/${/ge2ee-[\w-]+/.exec(created)?.[0]}`;
  const stored = ['first secret', 'second secret'];
  const vault = { name, route, stored, draft: 'half a secret' };
  commandLine.run(['send', name, 'first secret']);
  await browser.send(vault, 'second secret');
  if (!commandLine.run(['read', name]).includes('second secret')) throw new Error('Dana could not decrypt');
  return {
    commandLine: [...dana, { ...vault, waiting: 'offline secret of Dana' }],
    browser: [...eve, { ...vault, waiting: 'offline secret of Eve' }],
  };
}

/** @type {(folder: string, texts: string[]) => void} Throws if a file in the folder contains one of the texts. */
function requireNone(folder, texts) {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name);
    const found = statSync(path).isFile() && texts.find((text) => readFileSync(path).includes(text));
    if (found) throw new Error(`${name} names this machine: ${found}`);
  }
}
