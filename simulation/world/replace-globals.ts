// Gives this process the world's time and randomness. Load it before the product, which needs no change for that.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';
import timers from 'node:timers';
import promisedTimers from 'node:timers/promises';
import zlib from 'node:zlib';
import { world, type WorldEvent } from './world.js';

/** A Monday. */
const epoch = Date.parse('2027-01-04T08:50:00Z');
/** Milliseconds that a turn of the event loop takes. */
const turn = 0.01;

type Callback = (...args: unknown[]) => void;

class Timer {
  private event: WorldEvent | undefined;

  constructor(
    private readonly run: () => void,
    private readonly delay: number,
  ) {
    this.refresh();
  }

  refresh(): this {
    this.close();
    this.event = world.after(this.delay, this.run);
    return this;
  }

  close(): void {
    if (this.event) this.event.run = undefined;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}

/** As in Node.js. */
function validDelay(delay = 1): number {
  return delay >= 1 && delay < 2 ** 31 ? delay : 1;
}

const clear = (timer?: Timer): void => timer?.close();
const virtualTimers = {
  setTimeout: (run: Callback, delay?: number, ...args: unknown[]) =>
    new Timer(() => run(...args), validDelay(delay)),
  setImmediate: (run: Callback, ...args: unknown[]) => new Timer(() => run(...args), turn),
  setInterval(run: Callback, delay?: number): Timer {
    const timer = new Timer(() => {
      timer.refresh();
      run();
    }, validDelay(delay));
    return timer;
  },
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};
Object.assign(globalThis, virtualTimers);
Object.assign(timers, virtualTimers);
Object.assign(promisedTimers, {
  setImmediate: () => world.sleep(turn),
  setTimeout: (delay?: number, value?: unknown, { signal }: { signal?: AbortSignal } = {}) =>
    new Promise((resolve, reject) => {
      const abort = (): void => reject(new DOMException('The operation was aborted', 'AbortError'));
      if (signal?.aborted) abort();
      signal?.addEventListener('abort', abort);
      world.after(validDelay(delay), () => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      });
    }),
});
AbortSignal.timeout = (delay) => {
  const controller = new AbortController();
  world.after(delay, () => controller.abort(new DOMException('The operation timed out', 'TimeoutError')));
  return controller.signal;
};

Date.now = () => epoch + Math.floor(world.now);
performance.now = () => world.now + 1_000;
process.hrtime.bigint = () => BigInt(Math.round(world.now * 1e6));

function getRandomValues<T extends ArrayBufferView>(view: T): T {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i += 1) bytes[i] = world.random.int(0, 256);
  return view;
}

const randomBytes = (count: number): Buffer => getRandomValues(Buffer.alloc(count));
const randomUUID = (): string =>
  randomBytes(16)
    .toString('hex')
    .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
const randomInt = (a: number, b?: number): number =>
  b === undefined ? world.random.int(0, a) : world.random.int(a, b);
Math.random = () => world.random.next();
Object.assign(crypto, { randomBytes, randomUUID, randomInt });
Object.assign(globalThis.crypto, { getRandomValues, randomUUID });

// Threads and the garbage collector take real time.
for (const name of ['brotliCompress', 'brotliDecompress', 'deflateRaw', 'inflateRaw'] as const) {
  const value = (bytes: Buffer, ...rest: [Callback] | [object, Callback]): void => {
    const [options, done] = rest.length === 1 ? [{}, rest[0]] : rest;
    const result = zlib[`${name}Sync`](bytes, options);
    world.after(1, () => done(null, result));
  };
  Object.defineProperty(zlib, name, { value });
}
Object.assign(globalThis, {
  WeakRef: class {
    constructor(private readonly value: object) {}
    readonly deref = (): object => this.value;
  },
  FinalizationRegistry: class {
    readonly register = (): void => undefined;
    readonly unregister = (): void => undefined;
  },
});

Socket.prototype.connect = () => {
  throw new TypeError('a simulation opens no connections');
};
syncBuiltinESMExports();
