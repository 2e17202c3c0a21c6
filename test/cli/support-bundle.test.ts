import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePorts } from '../../harness/free-port.js';
import { objects } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join as joinAs } from '../testkit/client/api-client.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Bundle = {
  readonly text: string;
  readonly missing: readonly string[];
  readonly parts: Readonly<Record<string, unknown>>;
};

/** A folder for the PATH, whose only program is a journalctl that prints these lines of the server. */
async function fakeJournal(lines: readonly string[]): Promise<string> {
  const folder = join(await temporaryFolder(), 'bin');
  await mkdir(folder);
  const entries = lines.map((MESSAGE) => JSON.stringify({ MESSAGE, _PID: '7', __REALTIME_TIMESTAMP: '0' }));
  const script = `#!/bin/sh\n/bin/cat <<'END'\n${entries.join('\n')}\nEND\n`;
  await writeFile(join(folder, 'journalctl'), script, { mode: 0o755 });
  return folder;
}

/** `PATH`: by default one without journalctl, so that the machine's own journal is never read. */
async function bundleOf(args: readonly string[], PATH?: string): Promise<Bundle> {
  const home = await temporaryFolder();
  const path = join(home, 'bundle.json');
  const shell = new CommandLine(home, '', { PATH: PATH ?? home });
  const { status, out, err } = await shell.run(['--json', 'support-bundle', path, ...args]);
  expect([status, err]).toEqual([0, '']);
  expect((await stat(path)).mode & 0o777).toBe(0o600);
  const text = await readFile(path, 'utf8');
  const parts = JSON.parse(text) as { readonly missing: readonly { readonly part: string }[] };
  expect(objects(out)).toEqual([{ path, missing: parts.missing }]);
  return { text, parts, missing: parts.missing.map(({ part }) => part) };
}

it('has no messages or secrets of a running or a stopped server', async () => {
  const folder = await temporaryFolder();
  const [port = 0] = await freePorts(1);
  await writeFile(join(folder, 'turn'), 'MARK-turn\n');
  const config = {
    mail: {
      host: '127.0.0.1',
      port,
      tls: 'none',
      from: 'MARK@example.org',
      user: 'u',
      password: 'MARK-mail',
    },
    calls: { turn: [`turn:127.0.0.1:${port}`], turn_secret_file: join(folder, 'turn') },
  };
  const server = await ServerProcess.start(folder, { config });
  const client = connect(server.address);
  const ann = await joinAs(client, 'ann');
  await joinAs(client, 'ben');
  const target = { case: 'username' as const, value: 'ben' };
  await client.messages.sendMessage({ target, text: 'MARK-text', clientMessageId: 'one' }, ann);
  const own = ['--config', server.configPath];

  const running = await bundleOf(own);
  expect(running.missing).toEqual(['journal']);
  expect(running.text).not.toContain('MARK');
  expect(running.parts).toMatchObject({
    versions: { node: process.version },
    status: { nodes: [{ id: 'standalone' }] },
    upgrade: { state: 'finished' },
    settings: { mail: { port, password: '[redacted]' } },
  });
  expect(JSON.stringify(running.parts.metrics)).toContain('SendMessage');

  await server.stop();
  const journal = await fakeJournal([
    ...server.log.trim().split('\n'),
    'http://localhost/#/signup/MARK',
    JSON.stringify({ level: 40, msg: 'refused MARK-mail and MARK-turn', text: 'MARK-text' }),
  ]);
  const stopped = await bundleOf(own, journal);
  expect(stopped.missing).toEqual(['conditions', 'status', 'log', 'metrics']);
  expect(stopped.text).not.toContain('MARK');
  expect(stopped.text).toContain('refused [redacted] and [redacted]');
  expect(JSON.stringify(stopped.parts.doctor)).toContain('SERVER_STOPPED');
});

it('does not quote a broken configuration, and never replaces a file', async () => {
  const folder = await temporaryFolder();
  const config = join(folder, 'config.json');
  await writeFile(config, '{"mail": {"password": MARK}}');
  const { text, missing } = await bundleOf(['--config', config]);
  expect(missing).toContain('settings');
  expect(text).toContain('is not valid JSON: line 1');
  expect(text).not.toContain('MARK');
  const shell = new CommandLine(folder, '', { PATH: folder });
  const again = await shell.run(['support-bundle', config, '--config', config]);
  expect([again.status, again.err]).toEqual([1, expect.stringContaining('already exists')]);
  expect(await readFile(config, 'utf8')).toContain('MARK');
});
