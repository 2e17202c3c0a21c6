// When a process opens a database, LMDB reads the number of the last transaction and then stores it in the shared lock
// file. If the server commits between the two steps, its next transaction starts from the older state, and the
// acknowledged commit is lost (OpenLDAP's ITS#9496, which the lmdb package still has). So a reader asks the server to
// pause its writes: it connects to a socket, waits for one byte, opens the database and disconnects.
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { FolderError } from '../../platform/folder/folder-error.js';
import { FolderLock } from '../../platform/folder/folder-lock.js';
import { ShortPath } from '../../platform/folder/short-path.js';
import { retry } from '../../platform/retry/retry.js';

const socketName = 'pause';
/** Milliseconds that a reader waits for the server, or a starting server for a reader. */
const timeout = 30_000;
const retryDelay = 20;

/** Runs `work` while the store writes nothing. Throws if it cannot. */
type Pause = (work: () => Promise<void>) => Promise<void>;

/** The server's side: grants the pauses that readers ask for. */
export class WritePauses {
  private readonly server: Server;
  /** Stays open, because closing the server removes the socket by this path. */
  private path: ShortPath | undefined;

  constructor(pause: Pause) {
    // A failed connection must not end the server. The reader tries again.
    this.server = createServer((socket) => grant(socket, pause)).on('error', () => undefined);
    this.server.unref();
  }

  /** Call this after locking the folder, and before the first write. Throws FolderError IN_USE. */
  async listen(folder: string): Promise<void> {
    await excludingOpeners(folder, async () => {
      try {
        this.path = await ShortPath.open(join(folder, 'lock'), socketName);
        const address = join(this.path.folder, socketName);
        await rm(address, { force: true });
        await once(this.server.listen(address), 'listening');
      } catch {
        // The file system has no sockets, or no space for one.
        if (process.platform === 'linux')
          await once(this.server.listen(abstractAddress(folder)), 'listening');
      }
    });
  }

  /** Call this after the last write. */
  async close(): Promise<void> {
    this.server.close();
    await this.path?.close();
  }
}

/** The reader's side: runs `open` while no server writes to the folder's database. Throws FolderError IN_USE. */
export async function whileWritesPause<T>(folder: string, open: () => Promise<T>): Promise<T> {
  return excludingOpeners(folder, async (signal) => {
    const socket = await retrying(folder, signal, async () => requestPause(folder, signal));
    try {
      return await open();
    } finally {
      socket?.destroy();
    }
  });
}

function grant(socket: Socket, pause: Pause): void {
  socket.on('error', () => undefined).resume();
  const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()));
  pause(async () => {
    socket.write('\n');
    await closed;
  }).catch(() => socket.destroy());
}

/** Returns the connection that keeps the server paused. Undefined if no server is running. */
async function requestPause(folder: string, signal: AbortSignal): Promise<Socket | undefined> {
  const socket =
    (await connectInFolder(folder).catch(unlessAbsent)) ??
    (process.platform === 'linux' ? await connectTo(abstractAddress(folder)).catch(unlessAbsent) : undefined);
  if (!socket) return undefined;
  const abort = () => socket.destroy();
  signal.addEventListener('abort', abort);
  await new Promise<void>((resolve, reject) => {
    socket.once('data', () => resolve());
    socket.once('close', () => reject(new Error('the server did not pause')));
  }).finally(() => signal.removeEventListener('abort', abort));
  return socket;
}

async function connectInFolder(folder: string): Promise<Socket> {
  const path = await ShortPath.open(join(folder, 'lock'), socketName);
  try {
    return await connectTo(join(path.folder, socketName));
  } finally {
    await path.close();
  }
}

async function connectTo(address: string): Promise<Socket> {
  const socket = connect(address).on('error', () => undefined);
  await once(socket, 'connect');
  return socket;
}

function unlessAbsent(error: NodeJS.ErrnoException): undefined {
  if (!['ENOENT', 'ENOTDIR', 'ECONNREFUSED'].includes(error.code ?? '')) throw error;
}

/** Keeps a server from starting between a reader's check for one and the reader's opening. */
async function excludingOpeners<T>(folder: string, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const signal = AbortSignal.timeout(timeout);
  const lock = await retrying(folder, signal, async () => FolderLock.acquire(folder, 'opening'));
  try {
    return await work(signal);
  } finally {
    await lock.release();
  }
}

async function retrying<T>(folder: string, signal: AbortSignal, attempt: () => Promise<T>): Promise<T> {
  return retry(attempt, async (cause) => {
    if (cause instanceof FolderError && cause.code !== 'IN_USE') throw cause;
    if (!signal.aborted) return sleep(retryDelay);
    const message = `data folder ${folder} is in use by a Holdfast process that is not responding. Stop that process, then try again.`;
    throw new FolderError('IN_USE', message, { cause });
  });
}

function abstractAddress(folder: string): string {
  const { dev, ino } = statSync(folder);
  return `\0holdfast-${dev}-${ino}-${socketName}`;
}
