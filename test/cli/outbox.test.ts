import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { DamagedWire } from '../testkit/network/damaged-wire.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startNodes } from '../testkit/server/chat-nodes.js';
import { startServer } from '../testkit/server/running-server.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { runningTime } from '../testkit/time/running-time.js';

const password = 'correct horse\n';

type Json = Record<string, unknown>;

function parse(out: string): Json[] {
  const lines = out.split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line) as Json);
}

/** Ann and ben, logged in on one machine, and what they need to be looked at. */
async function people(server: string, home: string) {
  const shell = new CommandLine(home, server);
  for (const name of ['ben', 'ann']) {
    expect((await shell.run(['account', 'create', name], password)).status).toBe(0);
  }
  const ann = (...args: string[]) => shell.run(['--as', 'ann', ...args]);
  const hasty = (...args: string[]) => shell.hasty.run(['--as', 'ann', ...args]);
  const read = async () => {
    const { out } = await shell.run(['--as', 'ben', '--json', 'read', 'ann', '--all']);
    return parse(out).map(({ text }) => text);
  };
  const waiting = async () => parse((await ann('--json', 'outbox')).out);
  return { shell, ann, hasty, read, waiting };
}

/** A server behind a wire, and its people. */
async function start() {
  return behindWire(await startServer());
}

/** The same with a server that can be paused and killed. */
async function startProcess() {
  const folder = await temporaryFolder();
  return { folder, ...(await behindWire(await ServerProcess.startOnReservedPort(folder))) };
}

async function behindWire<Server extends { readonly address: string }>(server: Server) {
  const wire = await DamagedWire.to(server.address);
  const home = await temporaryFolder();
  return { server, wire, home, ...(await people(wire.address, home)) };
}

const kept = 'The message is saved in your outbox';

itLong('is sent once and told as sent, though other commands of its user send it, too', async () => {
  const { shell, read } = await start();
  const texts = Array.from({ length: 10 }, (_, i) => `text ${i}`);
  const results = await Promise.all(texts.map((text) => shell.start(['--as', 'ann', 'send', 'ben', text])));
  expect(results.map(({ status, err }) => [status, status === 0 ? '' : err])).toEqual(
    texts.map(() => [0, '']),
  );
  expect([...(await read())].sort()).toEqual(texts);
});

it('is told as sent when another command has sent it meanwhile', async () => {
  const { server, wire, home, ann } = await start();
  wire.set('cut');
  const send = ann('send', 'ben', 'hello');
  await eventually('it is in the outbox', async () => {
    const names = await readdir(join(home, 'outbox'), { recursive: true }).catch(() => []);
    return names.some((name) => name.endsWith('.json'));
  });
  const other = new CommandLine(home, server.address);
  expect(await other.run(['--as', 'ann', 'outbox', '--send'])).toMatchObject({ status: 0 });
  wire.set('forward');
  expect(await send).toMatchObject({ status: 0, out: 'Sent message 1.\n' });
});

describe('a message that cannot be sent', () => {
  it('is kept, and sent before the next one', async () => {
    const { wire, ann, hasty, read, waiting } = await start();
    wire.set('cut');
    for (const text of ['one', 'two']) {
      const { status, out, err } = await hasty('send', 'ben', text);
      expect([status, out]).toEqual([3, '']);
      expect(err).toContain(kept);
    }
    expect(await waiting()).toMatchObject([
      { to: 'ben', text: 'one', state: 'waiting', tried: false },
      { to: 'ben', text: 'two', state: 'waiting' },
    ]);
    wire.set('forward');
    const { status, out, err } = await ann('send', 'ben', 'three');
    expect([status, out]).toEqual([0, 'Sent message 3.\n']);
    expect(err).toContain('Sending 2 messages from the outbox');
    expect(err).toContain('Sent message 1 to ben: one');
    expect(await waiting()).toEqual([]);
    expect(await read()).toEqual(['one', 'two', 'three']);
  });

  it('is pointed out by other commands, and so is a repetition', async () => {
    const { wire, ann, hasty, read, waiting } = await start();
    wire.set('cut');
    const repeated = 'The same message was already in the outbox.';
    expect((await hasty('send', 'ben', 'one')).err).not.toContain(repeated);
    const { err } = await hasty('send', 'Ben', 'one');
    const [, second] = await waiting();
    expect(err).toMatch(new RegExp(`${repeated} Both .* outbox --drop ${String(second?.key).slice(0, 8)}`));
    wire.set('forward');
    await ann('whoami');
    expect((await ann('outbox')).err).toContain('outbox --send');
    expect((await ann('devices')).err).toMatch(/^You have unsent messages.* outbox --send\n$/);
    const { status, out, err: told } = await ann('--json', 'devices');
    expect([status, parse(out).length, told]).toEqual([0, 1, '']);
    expect(await read()).toEqual([]);
    await ann('outbox', '--send');
    expect(await read()).toEqual(['one', 'one']);
  });

  itLong('is kept when the server is paused, and the person waits seconds for it', async () => {
    const { server, ann, read } = await startProcess();
    process.kill(server.pid, 'SIGSTOP');
    const waited = await runningTime(async () => {
      const { status, err } = await ann('send', 'ben', 'one');
      expect(status).toBe(3);
      expect(err).toContain(kept);
    });
    expect(waited).toBeLessThan(20_000);
    process.kill(server.pid, 'SIGCONT');
    expect((await ann('outbox', '--send')).status).toBe(0);
    expect(await read()).toEqual(['one']);
  });

  it('is sent by the next command when the first one is killed', async () => {
    const { wire, home, shell, ann, read, waiting } = await start();
    wire.set('hang');
    const sending = shell.spawn(process.execPath, [program, '--as', 'ann', 'send', 'ben', 'one']);
    const folder = join(home, 'outbox');
    await eventually('it is kept', async () => {
      const files = await readdir(folder, { recursive: true }).catch(() => []);
      return files.some((name) => name.endsWith('.json'));
    });
    await sending.kill();
    expect(await waiting()).toMatchObject([{ text: 'one' }]);
    wire.set('forward');
    expect((await ann('conversations')).err).toContain('Sent message 1 to ben: one');
    expect(await read()).toEqual(['one']);
  });

  it('is on the disk before a server is asked', async () => {
    const { home, shell } = await start();
    const trace = join(home, 'trace');
    const calls = 'trace=fsync,rename,connect';
    const line = [process.execPath, program, '--as', 'ann', 'send', 'ben', 'one'];
    const traced = shell.spawn('strace', ['-f', '-e', calls, '-o', trace, ...line]);
    expect((await traced.ended()).status).toBe(0);
    const done = (await readFile(trace, 'utf8')).split('\n');
    const at = (pattern: RegExp) => done.findIndex((call) => pattern.test(call));
    const renamed = at(/rename\(.*\.new", .*\.json"\)/);
    const order = [
      at(/fsync\(/),
      renamed,
      renamed + done.slice(renamed).findIndex((call) => call.includes('fsync(')),
      at(/connect\(.*AF_INET/),
    ];
    expect(order).not.toContain(-1);
    expect(order).toEqual([...order].sort((a, b) => a - b));
  });

  it('waits for the next login when the session is over', async () => {
    const { shell, ann, read, waiting } = await start();
    const [session] = parse((await ann('--json', 'devices')).out);
    await ann('devices', '--revoke', String(session?.id));
    const { status, err } = await ann('send', 'ben', 'one');
    const again = "don't send it again. It will be sent when you sign in again.";
    expect([status, err]).toEqual([4, expect.stringMatching(`SESSION_ENDED.*${kept}, so ${again}`)]);
    const told = await ann('--json', 'send', 'ben', 'two');
    expect(parse(told.err)).toMatchObject([{ error: 'SESSION_ENDED', exit_status: 4, kept: true }]);
    expect(await waiting()).toHaveLength(2);
    expect((await shell.run(['login', 'ann'], password)).status).toBe(0);
    expect(await read()).toEqual(['one', 'two']);
    expect((await ann('send', 'ben', 'three')).status).toBe(0);
    expect(await read()).toEqual(['one', 'two', 'three']);
  });

  it('is told as kept to whoever interrupts it', async () => {
    const { wire, home, shell, waiting } = await start();
    wire.set('hang');
    const sending = shell.spawn(process.execPath, [program, '--as', 'ann', 'send', 'ben', 'one']);
    await eventually('it is kept', async () => {
      const files = await readdir(join(home, 'outbox'), { recursive: true }).catch(() => []);
      return files.some((name) => name.endsWith('.json'));
    });
    sending.signal('SIGINT');
    expect(await sending.ended()).toMatchObject({
      status: 130,
      err: expect.stringContaining(kept) as string,
    });
    expect(await waiting()).toMatchObject([{ text: 'one' }]);
  });
});

describe('a message that is refused', () => {
  it('is told at once and not kept', async () => {
    const { ann, waiting } = await start();
    const { status, err } = await ann('send', 'nobody', 'one');
    expect([status, err]).toEqual([1, expect.stringContaining('ACCOUNT_NOT_FOUND')]);
    expect(await waiting()).toEqual([]);
  });

  it('later on stays until it is dropped, and holds nothing back', async () => {
    const { wire, ann, hasty, read, waiting } = await start();
    wire.set('cut');
    for (const who of ['nobody', 'ben']) await hasty('send', who, 'one');
    wire.set('forward');
    const flushed = await ann('outbox', '--send');
    expect(flushed.status).toBe(0);
    expect(flushed.err).toContain('Could not send to nobody: one');
    expect(await read()).toEqual(['one']);
    const [entry] = await waiting();
    expect(entry).toMatchObject({ to: 'nobody', state: 'refused', reason: 'ACCOUNT_NOT_FOUND' });
    const key = String(entry?.key);
    expect((await ann('outbox')).out).toContain(`${key.slice(0, 8)}  `);
    expect((await ann('outbox', '--again', key.slice(0, 8))).out).toContain('rejected (ACCOUNT_NOT_FOUND)');
    expect((await ann('outbox', '--drop', 'x')).status).toBe(1);
    expect((await ann('outbox', '--drop', key)).out).toContain('Messages discarded: 1.');
    expect(await waiting()).toEqual([]);
    expect((await ann('outbox', '--drop', 'all')).out).toBe('The outbox is empty.\n');
  });
});

describe('servers', () => {
  it('are learnt at the login, and the one that works comes first from then on', async () => {
    const nodes = await startNodes(2);
    const [first, second] = nodes;
    if (first === undefined || second === undefined) throw new Error('there are two nodes');
    const wire = await DamagedWire.to(first);
    const home = await temporaryFolder();
    await people(wire.address, home);
    const known = async () => {
      const file = await readFile(join(home, 'servers', 'ann.json'), 'utf8');
      return (JSON.parse(file) as { servers: string[] }).servers;
    };
    expect(await known()).toEqual([wire.address, first, second]);
    wire.set('hang');
    const shell = new CommandLine(home, '');
    expect((await shell.run(['--as', 'ann', 'send', 'ben', 'one'])).status).toBe(0);
    expect(await known()).not.toContain(undefined);
    const [now] = await known();
    expect([first, second]).toContain(now);
    expect(new Set(await known())).toEqual(new Set([wire.address, first, second]));
  });

  itLong('are tried for as long as HOLDFAST_TIMEOUT says', async () => {
    const { wire, home } = await start();
    const list = async (HOLDFAST_TIMEOUT: string) =>
      new CommandLine(home, wire.address, { HOLDFAST_TIMEOUT }).run(['--as', 'ann', 'account', 'list']);
    for (const wrong of ['soon', '0', '1e9'])
      expect(await list(wrong)).toMatchObject({
        status: 2,
        err: expect.stringContaining('HOLDFAST_TIMEOUT') as string,
      });
    wire.set('cut');
    const patient = list('3600');
    // It outlasts two others in a row, of which the first has the default.
    for (const shorter of ['', '0.5']) expect((await list(shorter)).status).toBe(3);
    wire.set('forward');
    expect((await patient).status).toBe(0);
  });

  it('named for a command are the only ones that it uses', async () => {
    const { shell, ann } = await start();
    const named = ['--server', 'localhost:1', '--server', 'localhost:2'];
    expect((await shell.hasty.run([...named, '--as', 'ann', 'account', 'list'])).status).toBe(3);
    expect((await ann('account', 'list')).status).toBe(0);
    expect((await ann('--server', 'nonsense', 'account', 'list')).status).toBe(2);
  });
});

describe('watch --resume', () => {
  it('goes on where the last one ended, without a gap or a double', async () => {
    const { server, folder, home } = await startProcess();
    // Without the wire, so that the server can be started again where it was.
    const shell = new CommandLine(home, server.address);
    const seen: number[] = [];
    let sent = 0;
    const say = async () => {
      const { status, err } = await shell.run(['--as', 'ann', 'send', 'ben', `m${(sent += 1)}`]);
      expect([status, err]).toEqual([0, '']);
    };
    const watch = () => {
      const command = [program, '--as', 'ben', '--json', 'watch', '--resume'];
      const running = shell.spawn(process.execPath, command);
      const shows = (text: string) => new RegExp(`"event":"message".*"text":"${text}"`).test(running.out);
      const showsLast = () => eventually(`m${sent} is shown`, () => shows(`m${sent}`));
      const note = () => {
        seen.push(
          ...parse(running.out).flatMap(({ event, seq }) => (event === 'message' ? [Number(seq)] : [])),
        );
      };
      return { running, shows, showsLast, note };
    };
    const first = watch();
    // It begins when it is connected: something is said until it shows.
    while (!first.shows('m\\d+')) await say();
    await first.showsLast();
    await first.running.kill();
    first.note();
    const killed = seen.length;
    for (let round = 0; round < 3; round += 1) {
      await say();
      await say();
      const next = watch();
      await next.showsLast();
      if (round === 1) {
        await server.kill();
        const port = Number(server.address.split(':').at(-1));
        await ServerProcess.start(folder, { config: { port } });
      }
      await say();
      await next.showsLast();
      next.running.child.kill('SIGTERM');
      expect((await next.running.ended()).status).toBe(0);
      next.note();
    }
    const [begin = 0] = seen;
    // Showing a message and noting that cannot be one step: a kill in between shows the last one again.
    if (seen[killed] === seen[killed - 1]) seen.splice(killed, 1);
    expect(seen).toEqual(Array.from({ length: sent - begin + 1 }, (_, i) => begin + i));
  });
});
