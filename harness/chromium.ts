import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Browser } from 'playwright-core';
import type { Host } from './bed/host.js';

/** Keep the browser from making requests of its own. */
const quiet = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--disable-quic',
];

export type ChromiumOptions = {
  /** Folder with Chromium's programs, for machines that have none on PATH. */
  readonly unpacked?: string | undefined;
  /** Whether the browser needs what only desktops have, such as notifications. Default: false. */
  readonly whole?: boolean;
  /** Additional arguments of its command line. */
  readonly args?: readonly string[];
  /** Runs the browser on this host of a test bed, with its network and names. */
  readonly host?: Host;
};

/** Starts Chromium without a window. Whoever starts it closes it. */
export async function launchChromium({
  unpacked,
  whole = false,
  args = [],
  host,
}: ChromiumOptions = {}): Promise<Browser> {
  const program = findChromium(whole, unpacked);
  return chromium.launch({
    executablePath: host ? await installOn(host, program) : program,
    chromiumSandbox: !host && canSandbox(),
    args: [...quiet, ...(host ? ['--no-proxy-server'] : []), ...args],
  });
}

/** Returns a script that starts the program on the host. */
async function installOn(host: Host, program: string): Promise<string> {
  for (const folder of ['/etc/fonts', '/etc/chromium.d'].filter((path) => existsSync(path)))
    await cp(folder, host.path(folder), { recursive: true, dereference: true });
  const command = [...host.wrapper, program].map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
  await host.writeFile('chromium', `#!/bin/sh\nexec ${command} "$@"\n`);
  await chmod(host.path('chromium'), 0o755);
  return host.path('chromium');
}

/** The form without windows needs half the processor time for a page. */
function findChromium(whole: boolean, unpacked: string | undefined): string {
  const names = whole ? ['chromium'] : ['chromium-headless-shell', 'chromium'];
  const look = names.map((name) => `command -v ${name}`).join(' || ');
  const { stdout } = spawnSync('sh', ['-c', look], { encoding: 'utf8' });
  const path = stdout.trim();
  if (path !== '') return path;
  const program = join(unpacked ?? '', names[0] ?? '');
  if (unpacked === undefined || !existsSync(program)) throw new Error('there is no chromium on PATH');
  return program;
}

/** Chromium's sandbox refuses to run as root, and needs namespaces that any user can create. */
function canSandbox(): boolean {
  return process.getuid?.() !== 0 && spawnSync('unshare', ['--user', 'true']).status === 0;
}
