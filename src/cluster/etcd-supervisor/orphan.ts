import { execFile } from 'node:child_process';
import { readFile, readdir, stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { EngineError } from './engine-error.js';
import { clientUrl } from './socket-address.js';

/**
 * Ends etcd processes that a previous run of this node has left behind, before a second process opens the
 * same data. Normally they end together with the node (spawn-tied.ts), but not in the first instants after their
 * start, nor if their watchdog was killed too. Only call this with the folder locked. Does nothing on systems
 * with neither /proc nor ps and lsof; there, the Raft port is found to be taken.
 *
 * Such a process is recognised by its command, which names etcd and this node, and by its working directory.
 * This is more reliable than a file with a process id, which may be missing or out of date. Returns the
 * processes that were ended. Throws EngineError START_FAILED after `deadline` milliseconds.
 */
export async function endOrphans(folder: string, nodeId: string, deadline: number): Promise<number[]> {
  const pids = await findMembers(folder, nodeId);
  for (const pid of pids) kill(pid);
  const end = performance.now() + deadline;
  for (const pid of pids) {
    while ((await findMembers(folder, nodeId)).includes(pid)) {
      if (performance.now() > end) {
        throw new EngineError(
          'START_FAILED',
          `an old etcd process for this node (PID ${pid}) is still running and could not be stopped. Stop it manually.`,
        );
      }
      await sleep(20);
    }
  }
  return pids;
}

/** Ids of the processes that run a member in this folder. */
export async function findMembers(folder: string, nodeId: string): Promise<number[]> {
  if ((await identity('/proc/self/cwd')) === undefined) return findMembersWithoutProc(folder, nodeId);
  const names = await readdir('/proc').catch(() => []);
  const wanted = await identity(folder);
  const found: number[] = [];
  for (const name of names) {
    const pid = Number(name);
    if (Number.isInteger(pid) && pid !== process.pid && (await isMember(pid, wanted, nodeId)))
      found.push(pid);
  }
  return found;
}

/** As `findMembers`, with the programs that macOS has. */
export async function findMembersWithoutProc(folder: string, nodeId: string): Promise<number[]> {
  const processes = await outputLines('ps', ['-A', '-ww', '-o', 'pid=', '-o', 'args=']);
  const pids = processes
    .map((line) => line.trim().split(/\s+/))
    .filter((words) => isMemberCommand(words, nodeId))
    .map(([pid]) => Number(pid));
  const found: number[] = [];
  for (const pid of pids) {
    // Without -f, a folder that is a mount point would stand for its whole file system.
    const inFolder = await outputLines('lsof', [
      '-t',
      '-a',
      '-p',
      String(pid),
      '-d',
      'cwd',
      '-f',
      '--',
      folder,
    ]);
    if (inFolder.includes(String(pid))) found.push(pid);
  }
  return found;
}

/** Empty if the program is missing or fails, as lsof does when it finds nothing. */
async function outputLines(program: string, args: readonly string[]): Promise<string[]> {
  const env = { PATH: `${process.env.PATH ?? '/usr/bin'}:/bin:/usr/sbin` };
  return promisify(execFile)(program, args, { env, timeout: 5_000, maxBuffer: 64 * 1_048_576 }).then(
    ({ stdout }) => stdout.split('\n'),
    () => [],
  );
}

/** Also false for processes of other users, and for processes that have ended but were not reaped. */
async function isMember(pid: number, folder: string | undefined, nodeId: string): Promise<boolean> {
  if (folder === undefined || (await identity(`/proc/${pid}/cwd`)) !== folder) return false;
  const line = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');
  return isMemberCommand(line.split('\0'), nodeId);
}

function isMemberCommand(args: readonly string[], nodeId: string): boolean {
  return args[args.indexOf('--name') + 1] === nodeId && args.includes(clientUrl);
}

async function identity(path: string): Promise<string | undefined> {
  return stat(path).then(
    ({ dev, ino }) => `${dev}:${ino}`,
    () => undefined,
  );
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended meanwhile.
  }
}
