import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';
import type { Options } from '@node-rs/argon2';

/** `stored`: the hash to compare the password with; undefined to create a new one. */
export type HashJob = {
  readonly password: string;
  readonly stored?: string;
  readonly parameters?: Options;
};

type Answer = { readonly value: string | boolean } | { readonly error: Error };

const library = createRequire(import.meta.url).resolve('@node-rs/argon2');

// The source is a string because the build has no second entry point.
const source = `
const { parentPort, workerData } = require('node:worker_threads');
const { hashSync, verifySync } = require(workerData);
parentPort.on('message', ({ password, stored, parameters }) => {
  try {
    const value = stored === undefined ? hashSync(password, parameters) : verifySync(stored, password);
    parentPort.postMessage({ value });
  } catch (error) {
    parentPort.postMessage({ error });
  }
});
`;

/**
 * Threads for Argon2 only. On libuv's pool, which has four threads by default, commits and file operations would wait
 * for passwords. Threads start when they are needed.
 */
export class HashThreads {
  private readonly idle: HashThread[] = [];

  async run(job: HashJob): Promise<string | boolean> {
    const thread = this.idle.pop() ?? new HashThread();
    try {
      return await thread.run(job);
    } finally {
      if (!thread.ended) this.idle.push(thread);
    }
  }
}

/** Runs one job at a time. An idle thread does not keep the program running. */
class HashThread {
  private readonly worker = new Worker(source, { eval: true, workerData: library, execArgv: [] });
  private settle: (answer: Answer) => void = () => undefined;
  ended = false;

  constructor() {
    this.worker.on('message', (answer: Answer) => this.settle(answer));
    this.worker.on('error', (error) => this.settle({ error }));
    this.worker.on('exit', () => {
      this.ended = true;
      this.settle({ error: new Error('a password hashing thread exited') });
    });
  }

  async run(job: HashJob): Promise<string | boolean> {
    this.worker.ref();
    const answer = await new Promise<Answer>((resolve) => {
      this.settle = resolve;
      this.worker.postMessage(job);
    });
    this.worker.unref();
    if ('error' in answer) throw answer.error;
    return answer.value;
  }
}
