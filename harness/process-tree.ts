import { readFileSync, readdirSync, readlinkSync } from 'node:fs';

/** Returns the ids of a process and all its descendants, from /proc. */
export function processTree(pid: number): number[] {
  const found = childrenOf(pid);
  return found ? [pid, ...found.flatMap(processTree)] : [];
}

/** Returns undefined if the process has ended, which can happen at any time. */
function childrenOf(pid: number): number[] | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8');
    return text.split(' ').filter(Boolean).map(Number);
  } catch {
    return undefined;
  }
}

/**
 * Sends a signal to a process and all its descendants. Returns their ids, even of those that have already
 * ended.
 */
export function signalTree(pid: number, signal: NodeJS.Signals): number[] {
  const tree = processTree(pid);
  for (const each of tree) {
    try {
      process.kill(each, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
  return tree;
}

/** CPU time of a process with all its threads, in milliseconds. */
export function cpuTime(pid: number): number {
  const [, state = ''] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ');
  const fields = state.split(' ').map(Number);
  // The fields count hundredths of a second, a unit that Linux guarantees to programs.
  return ((fields[11] ?? 0) + (fields[12] ?? 0)) * 10;
}

/** Memory of a process in bytes, without mapped files. */
export function heldMemory(pid: number): number {
  const [, kib] = /RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kib ?? 0) * 1_024;
}

/** The TCP ports that a process listens on. */
export function listeningPorts(pid: number): number[] {
  const files = openFiles(pid);
  return tcpSockets()
    .filter(([, , , state, , , , , , inode]) => state === '0A' && files.includes(`socket:[${inode ?? ''}]`))
    .map(([, local]) => parseInt(local?.split(':')[1] ?? '', 16));
}

/** The TCP sockets of the whole machine. Each has the columns of /proc/net/tcp. */
function tcpSockets(): string[][] {
  return ['/proc/net/tcp', '/proc/net/tcp6'].flatMap((table) =>
    readFileSync(table, 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/)),
  );
}

function openFiles(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/fd`).map((fd) => {
      try {
        return readlinkSync(`/proc/${pid}/fd/${fd}`);
      } catch {
        return '';
      }
    });
  } catch {
    return [];
  }
}

/** The process state from /proc, such as 'T' for stopped. */
export function stateOf(pid: number): string {
  try {
    return /\) (\S)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1] ?? '';
  } catch {
    return '';
  }
}

/** The name of a process's program. Empty if the process has ended. */
export function nameOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/comm`, 'utf8').trim();
  } catch {
    return '';
  }
}
