import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import { lifetime } from '../lifetime.js';
import { temporaryFolder } from '../temporary-folder.js';

export type NtfyAction = { readonly label: string; readonly url: string; readonly method?: string };

/** `event`: `message`, or `message_clear` with a message's `sequence_id`, which is its `id` by default. */
export type NtfyEvent = {
  readonly id: string;
  readonly event: string;
  readonly sequence_id?: string;
  readonly title?: string;
  readonly message?: string;
  readonly priority?: number;
  readonly click?: string;
  readonly actions?: readonly NtfyAction[];
};

export type NtfyServer = {
  readonly url: string;
  /** For `paging.ntfy` in a configuration. The account can publish to all topics but `private`, and read none. */
  readonly settings: { readonly url: string; readonly token: string };
  /** The same account. */
  readonly login: { readonly user: string; readonly password: string };
  /** What a phone that subscribes to the topic has received. */
  readonly received: (topic: string) => Promise<NtfyEvent[]>;
  /** Presses a button, as the apps do. Returns the status. */
  readonly press: (event: NtfyEvent | undefined, button?: number) => Promise<number>;
};

const password = 'ntfy-password';
/** Of `password`, with bcrypt. */
const hash = '$2a$10$YsXUdaWlVNKVEpUXIqo5bugdjO5ugPcvX5gqf7WR0euT0E3k3.kni';
const token = `tk_${'a'.repeat(29)}`;
const phoneAddress = '127.0.0.2';
const phoneToken = `tk_${'b'.repeat(29)}`;

/** Starts a real ntfy server with access control. It ends as `lifetime` tells. `options`: more keys of its server.yml. */
export async function startNtfy(options: object = {}, host = '127.0.0.1'): Promise<NtfyServer> {
  const ends = lifetime();
  const folder = await temporaryFolder();
  const [port = 0] = await freePorts(1);
  const url = `http://${host}:${port}`;
  // Its own file and environment have no upstream server, Firebase, web push or SMTP, so it talks only to the tests.
  const config = {
    'listen-http': `${host}:${port}`,
    'upstream-base-url': '',
    // The default limits apply, but the phone doesn't share them.
    'behind-proxy': true,
    'visitor-request-limit-exempt-hosts': phoneAddress,
    'auth-file': join(folder, 'users.db'),
    'auth-default-access': 'deny-all',
    'auth-startup-queries': 'pragma synchronous = off;',
    'auth-users': [`holdfast:${hash}:user`, `phone:${hash}:user`],
    'auth-access': ['holdfast:*:write-only', 'holdfast:private:deny-all', 'phone:*:read-only'],
    'auth-tokens': [`holdfast:${token}`, `phone:${phoneToken}`],
    ...options,
  };
  const path = join(folder, 'server.yml');
  await writeFile(path, JSON.stringify(config));
  const fetched = fileURLToPath(new URL('../../../.setup/ntfy/bin/ntfy', import.meta.url));
  const child = spawn(existsSync(fetched) ? fetched : 'ntfy', ['serve', '--config', path], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { PATH: process.env.PATH, HOME: folder },
  });
  await once(child, 'spawn').catch((cause: unknown) => {
    throw new Error('ntfy is missing: npm test -- FILE fetches it', { cause });
  });
  let log = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (log += String(chunk)));
  const ended = once(child, 'exit');
  ends(async () => {
    child.kill();
    await ended;
  });
  await eventually('ntfy responds', async () => {
    if (child.exitCode !== null) throw new Error(`ntfy has ended:\n${log}`);
    return (await fetch(`${url}/v1/health`).catch(() => undefined))?.ok === true;
  });
  return {
    url,
    settings: { url, token },
    login: { user: 'holdfast', password },
    received: async (topic) => {
      const headers = { authorization: `Bearer ${phoneToken}`, 'x-forwarded-for': phoneAddress };
      const lines = await (await fetch(`${url}/${topic}/json?poll=1`, { headers })).text();
      return lines.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as NtfyEvent)));
    },
    press: async (event, button = 0) => {
      const action = event?.actions?.[button];
      if (!action) throw new Error('the notification has no such button');
      return (await fetch(action.url, { method: action.method ?? 'POST' })).status;
    },
  };
}
