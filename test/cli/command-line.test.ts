import { once } from 'node:events';
import { mkdir, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const password = 'correct horse\n';

async function start() {
  const server = await startServer();
  const home = await temporaryFolder();
  return { server, home, shell: new CommandLine(home, server.address) };
}

async function startWithTwo() {
  const started = await start();
  await createTwo(started.shell);
  return started;
}

/** With a server that can be stopped and started again. */
async function startProcessWithTwo() {
  const folder = await temporaryFolder();
  const server = await ServerProcess.startOnReservedPort(folder);
  const shell = new CommandLine(await temporaryFolder(), server.address);
  await createTwo(shell);
  return { server, folder, shell };
}

async function createTwo(shell: CommandLine): Promise<void> {
  for (const name of ['ann', 'ben']) {
    const made = await shell.run(['account', 'create', name], password);
    expect(made).toEqual({ status: 0, out: `Welcome, ${name}. You are signed in.\n`, err: '' });
  }
}

describe('a conversation from a shell', () => {
  it('creates, finds, sends, reads, pages, deletes', async () => {
    const { shell } = await startWithTwo();
    const as = async (who: string, ...args: string[]) => {
      const { status, out, err } = await shell.run(['--as', who, ...args]);
      expect([args.join(' '), status]).toEqual([args.join(' '), 0]);
      return out + err;
    };
    expect(await as('ann', 'account', 'list', '?e*')).toBe('ben\n');
    for (const text of ['one', 'two', 'three']) await as('ann', 'send', 'ben', text);
    expect(await as('ben', 'conversations')).toContain('3 unread');
    const unread = await as('ben', 'read', '--unread', '--json');
    const messages = unread
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { text: string; seq: number; sender: string });
    expect(messages.map(({ seq, sender, text }) => [seq, sender, text])).toEqual([
      [1, 'ann', 'one'],
      [2, 'ann', 'two'],
      [3, 'ann', 'three'],
    ]);
    const page = await as('ben', 'read', 'ann', '--limit', '2');
    expect(page).toContain('three');
    expect(page).not.toContain('ann: one');
    expect(page).toContain('Older messages: npx holdfast --as ben read ann --before 2');
    expect(await as('ben', 'read', 'ann', '--before', '2')).toContain('ann: one');
    await as('ann', 'delete', 'ben', '1', '--for-everyone');
    expect(await as('ben', 'read', 'ann')).toContain('ann: (deleted)');
    await as('ben', 'delete', 'ann', '2');
    expect(await as('ben', 'read', 'ann')).not.toContain('two');
    expect(await as('ann', 'read', 'ben')).toContain('two');
    const gone = await shell.run(['--as', 'ann', 'account', 'delete'], password);
    expect(gone.status).toBe(0);
    // The name may be another's by now: what is left is named by its id.
    const id = /id:\S+/.exec(await as('ben', 'conversations'))?.[0] ?? '';
    expect(await as('ben', 'read', id, '--all')).toContain('(deleted account): three');
  });

  it('sends what standard input holds', async () => {
    const { shell } = await startWithTwo();
    await shell.run(['--as', 'ann', 'send', 'ben', '-'], 'two\nlines\n');
    const { out } = await shell.run(['--as', 'ben', 'read', 'ann', '--json']);
    expect((JSON.parse(out) as { text: string }).text.trimEnd()).toBe('two\nlines');
  });

  itLong('sends what is piped in, and waits for nothing where nothing is', async () => {
    const { shell } = await startWithTwo();
    // Whoever starts it keeps the pipe open, and says nothing.
    const silent = shell.spawn(process.execPath, [program, '--as', 'ann', 'send', 'ben']);
    const line = `'${process.execPath}' '${program}' --as ann send ben`;
    const inShell = async (text: string) => shell.spawn('bash', ['--norc', '-c', text]).ended();
    expect(await inShell(`echo hi | ${line}`)).toMatchObject({ status: 0, out: 'Sent message 1.\n' });
    const missing = { status: 2, out: '', err: expect.stringContaining("argument 'text'") as string };
    expect(await inShell(`${line} </dev/null`)).toEqual(missing);
    expect(await inShell(`${line} <&-`)).toEqual(missing);
    expect(await silent.ended()).toEqual(missing);
  });

  it('takes all words of a text, whatever they look like', async () => {
    const { shell } = await startWithTwo();
    const send = (...words: string[]) => shell.run(['--as', 'ann', 'send', 'ben', ...words]);
    expect((await send('use', '--json', 'for', 'scripts')).out).toBe('Sent message 1.\n');
    expect((await send('try', 'it', 'with', '-h')).out).toBe('Sent message 2.\n');
    expect(await send('df', '-h')).toMatchObject({
      status: 2,
      err: expect.stringContaining('Nothing was sent') as string,
    });
    expect(await send(' \n ')).toMatchObject({
      status: 1,
      err: expect.stringContaining('TEXT_MISSING') as string,
    });
    const { out } = await shell.run(['--as', 'ben', 'read', 'ann']);
    expect(out).toMatch(/ann: use --json for scripts\n.*ann: try it with -h\n$/);
  });

  it('watches, also through a restart of the server', async () => {
    const { server, folder, shell } = await startProcessWithTwo();
    const watching = shell.spawn(process.execPath, [program, '--as', 'ben', '--json', 'watch']);
    // What was sent before the watch began is not its business: say it until it shows.
    for (let i = 0; !watching.out.includes('before'); i += 1) {
      await shell.run(['--as', 'ann', 'send', 'ben', `before ${i}`]);
    }
    await server.stop();
    const port = Number(server.address.split(':').at(-1));
    await ServerProcess.start(folder, { config: { port } });
    await shell.run(['--as', 'ann', 'send', 'ben', 'after']);
    await watching.shows('after');
    watching.child.kill('SIGINT');
    const { status, out } = await watching.ended();
    expect(status).toBe(0);
    const events = out.trim().split('\n');
    const seqs = events
      .map((line) => JSON.parse(line) as { event: string; seq: number })
      .flatMap(({ event, seq }) => (event === 'message' ? [seq] : []));
    expect(seqs).toEqual(seqs.map((_, i) => (seqs[0] ?? 0) + i));
  });
});

itLong('a watch whose server is gone says once that it reconnects', async () => {
  const { server, folder, shell } = await startProcessWithTwo();
  const watching = shell.spawn(process.execPath, [program, '--as', 'ben', 'watch']);
  await eventually('it watches', () => watching.err.includes('Watching as ben'));
  await server.stop();
  const port = Number(server.address.split(':').at(-1));
  let attempts = 0;
  const broken = createServer((socket) => {
    attempts += 1;
    socket.destroy();
  });
  await listen(broken, port);
  await eventually('it tries several times', () => attempts >= 4);
  broken.close();
  await ServerProcess.start(folder, { config: { port } });
  await eventually('it is back', () => watching.err.includes('Reconnected.'));
  expect(watching.err.split('Reconnecting …')).toHaveLength(2);
});

describe('what is asked of a person', () => {
  it('takes a password without showing it', async () => {
    const { shell } = await start();
    const command = shell.onTerminal(['account', 'create', 'ann']);
    await command.shows('Password');
    command.type('correct horse\r');
    await command.shows('Confirm password');
    command.type('correct horse\r');
    const { status, out } = await command.ended();
    expect(out).toContain('Welcome, ann');
    expect(status).toBe(0);
    expect(out).not.toContain('correct');
  });

  it('keeps its sessions where only their owner can read them', async () => {
    const { home } = await startWithTwo();
    const folders = ['sessions', 'servers'];
    const files = ['current-user', ...folders.flatMap((name) => [`${name}/ann.json`, `${name}/ben.json`])];
    const mode = async (path: string) => (await stat(path)).mode & 0o777;
    for (const folder of ['.', ...folders]) expect(await mode(join(home, folder))).toBe(0o700);
    for (const file of files) expect(await mode(join(home, file))).toBe(0o600);
    expect((await readdir(home, { recursive: true })).sort()).toEqual([...folders, ...files].sort());
  });

  itLong('asks again for a new password that is refused', async () => {
    const { shell } = await start();
    const command = shell.onTerminal(['account', 'create', 'ann']);
    await command.shows('Password');
    command.type('short\r');
    await command.shows('PASSWORD_TOO_SHORT');
    expect(command.out).not.toContain('Confirm password');
    command.type('password1\rpassword1\r');
    await command.shows('PASSWORD_COMMON');
    command.type('correct horse\rcorrect horse\r');
    const { status, out } = await command.ended();
    expect([status, out]).toEqual([0, expect.stringContaining('Welcome, ann')]);
    expect(out).not.toMatch(/short\r|password1|correct/);
  });

  it('ends after three passwords that are refused, and after one from a pipe', async () => {
    const { shell } = await start();
    const create = ['account', 'create', 'ann'];
    const command = shell.onTerminal(create);
    await command.shows('Password');
    command.type('short\rcorrect horse\rcorrect house\rshort\r');
    const { status, out } = await command.ended();
    expect(status).toBe(1);
    expect(out.match(/too short|passwords don't match/g)).toEqual([
      'too short',
      "passwords don't match",
      'too short',
    ]);
    const piped = await shell.run(create, 'short\ncorrect horse\n');
    expect([piped.status, piped.err.match(/PASSWORD_TOO_SHORT/g)]).toEqual([1, ['PASSWORD_TOO_SHORT']]);
  });

  it('asks again for a wrong password, three times in all', async () => {
    const { shell } = await startWithTwo();
    const command = shell.onTerminal(['login', 'ann']);
    await command.shows('Password');
    command.type('correct house\r');
    await command.shows('CREDENTIALS_WRONG');
    command.type('correct horse\r');
    const { status, out } = await command.ended();
    expect([status, out]).toEqual([0, expect.stringContaining('Signed in as ann')]);
    const wrong = shell.onTerminal(['login', 'ann']);
    await wrong.shows('Password');
    wrong.type('one house\rtwo house\rthree house\r');
    const last = await wrong.ended();
    expect([last.status, last.out.match(/CREDENTIALS_WRONG/g)?.length]).toEqual([1, 3]);
  });

  itLong('takes passwords that are pasted before they are asked for', async () => {
    const { shell } = await start();
    const command = shell.onTerminal(['account', 'create', 'ann']);
    await command.shows('Password');
    command.type('correct horse\rcorrect horse\r');
    const { status, out } = await command.ended();
    expect(out).toContain('Welcome, ann');
    expect(status).toBe(0);
    expect(out).not.toContain('correct');
  });

  it('keeps what commands for several users do at the same time', async () => {
    const { shell } = await startWithTwo();
    const names = ['cat', 'dan', 'eve', 'fay'];
    const made = await Promise.all(names.map((name) => shell.run(['account', 'create', name], password)));
    expect(made.map(({ status }) => status)).toEqual(names.map(() => 0));
    const out = await Promise.all(names.map((name) => shell.run(['--as', name, 'logout'])));
    expect(out.map(({ status }) => status)).toEqual(names.map(() => 0));
    const later = await Promise.all(names.map((name) => shell.run(['--as', name, 'conversations'])));
    expect(later.map(({ err }) => err)).toEqual(
      names.map(
        (name) =>
          `holdfast: ${name} is not signed in on this machine. To sign in: npx holdfast login ${name}\n`,
      ),
    );
    expect((await shell.run(['--as', 'ann', 'conversations'])).status).toBe(0);
  });

  it('does nothing on the server when a login could not be kept, or says what it has done', async () => {
    const { server, home, shell } = await start();
    const create = ['account', 'create', 'ann'];
    await writeFile(join(home, 'file'), '');
    const nowhere = new CommandLine(join(home, 'file', 'home'), server.address);
    const refused = await nowhere.run(create, password);
    expect([refused.status, refused.err]).toEqual([1, expect.stringContaining('nothing was changed')]);
    // What no look ahead finds.
    await mkdir(join(home, 'sessions', 'ann.json', 'full'), { recursive: true });
    const made = await shell.run(create, password);
    expect([made.status, made.err]).toEqual([
      1,
      expect.stringMatching(
        /The account ann was created, but signing in failed: .*\nTo sign in: npx holdfast login ann\n/,
      ),
    ]);
    await rm(join(home, 'sessions'), { recursive: true });
    expect((await shell.run(['login', 'ann'], password)).status).toBe(0);
    expect((await shell.run(['devices'])).out).toMatch(/^[^\n]+this device[^\n]+\n$/);
  });

  it('tells names that mean something to the language from those of people', async () => {
    const { shell } = await start();
    expect((await shell.run(['account', 'create', '__proto__'], password)).status).toBe(0);
    expect(await shell.run(['--as', '__proto__', 'account', 'list'])).toMatchObject({
      status: 0,
      out: '__proto__\n',
    });
    for (const name of ['constructor', 'toString', '../current-user']) {
      expect(await shell.run(['--as', name, 'conversations'])).toMatchObject({ status: 4 });
    }
  });
});

/** What listens on a port and is no server of ours; it ends with its test. */
async function listen(server: Server, port = 0): Promise<string> {
  server.listen(port, 'localhost');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return `localhost:${(server.address() as AddressInfo).port}`;
}

describe('mistakes', () => {
  it('is told in a line that a port is not one of a server', async () => {
    const { server, shell } = await startWithTwo();
    const other = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.write('SSH-2.0-other\r\n');
    });
    for (const address of [server.webAddress.replace(/^\w+:\/\//, ''), await listen(other)]) {
      const { status, err } = await shell.hasty.run(['--as', 'ann', '--server', address, 'conversations']);
      expect(err).toMatch(/^holdfast: [^\n]+\n(Tried .* Run the command without --server .*\n)?$/);
      expect(status).toBe(3);
    }
  });

  it('are told in a line, each with its exit status', async () => {
    const { server, shell, home } = await startWithTwo();
    const cases: [number, string, string[], (string | Buffer)?][] = [
      [2, 'unknown command', ['frobnicate']],
      [2, "missing required argument 'who'", ['send']],
      [1, 'USERNAME_TAKEN', ['account', 'create', 'ann'], password],
      [1, 'ACCOUNT_NOT_FOUND', ['--as', 'ann', 'send', 'nobody', 'hi']],
      [1, 'PASSWORD_TOO_SHORT', ['account', 'create', 'cat'], 'short\n'],
      [1, 'USERNAME_INVALID', ['account', 'create', 'maria!'], ''],
      [2, 'standard input', ['account', 'create', 'cat'], ''],
      [4, 'not signed in', ['--as', 'zoe', 'read', 'ann']],
      [1, 'CREDENTIALS_WRONG', ['login', 'ann'], 'wrong password\n'],
      [3, "Can't connect to the server", ['--server', 'localhost:1', '--as', 'ann', 'account', 'list']],
      [2, 'limit', ['--as', 'ann', 'read', 'ben', '--limit', 'many']],
      [2, 'whole number', ['--as', 'ann', 'account', 'list', '--limit', 'abc']],
      [2, 'whole number', ['--as', 'ann', 'account', 'list', '--limit', '1.5']],
      [2, 'whole number, 1 or higher', ['--as', 'ann', 'read', 'ben', '--limit', '0']],
      [2, 'is not a valid server address', ['--server', 'localhost:99999', 'status']],
      [3, "is the web app's port", ['--server', server.webAddress, '--as', 'ann', 'status']],
      [1, 'holdfast devices', ['--as', 'ann', 'devices', '--revoke', 'x']],
      [1, 'conversations --json', ['--as', 'ann', 'read', 'id:x']],
      [2, "can't be used with a username or channel", ['--as', 'ann', 'read', 'ben', '--unread']],
      [2, 'specify a conversation', ['--as', 'ann', 'read']],
      [2, 'not UTF-8', ['--as', 'ann', 'send', 'ben', '-'], Buffer.from([0x68, 0xff, 0x69])],
    ];
    for (const [status, text, args, input] of cases) {
      const outcome = await (status === 3 ? shell.hasty : shell).run(args, input);
      expect([args.join(' '), outcome.status, outcome.err]).toEqual([
        args.join(' '),
        status,
        expect.stringContaining(text),
      ]);
    }
    await writeFile(join(home, 'sessions', 'ann.json'), 'not json');
    const damaged = await shell.run(['--as', 'ann', 'read', 'ben']);
    expect(damaged.status).toBe(1);
    expect(damaged.err).toContain('is damaged. Delete it and sign in again');
  });
});
