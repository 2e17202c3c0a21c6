// Runs in a thread of its own (threaded-post.ts): encrypts and sends messages.
import { getPriority, setPriority } from 'node:os';
import { parentPort, workerData } from 'node:worker_threads';
import { useProxy, type ProxySettings } from '../../platform/proxy/outgoing-proxy.js';
import { PushPost, type PostOptions } from './push-post.js';
import { gathering, type PostBatch, type PostReply } from './threaded-post.js';

/**
 * Messages of people come first. With the lowest priority, the thread would get no time on a busy machine. Linux has a
 * priority for each thread, other systems only for the process.
 */
if (process.platform === 'linux') {
  try {
    setPriority(Math.min(getPriority() + 5, 19));
  } catch {
    // A sandbox may forbid it.
  }
}

/** The server's time minus the monotonic time. */
let offset = 0;
const { options, proxy } = workerData as { options: PostOptions; proxy: ProxySettings | undefined };
useProxy(proxy);
const poster = new PushPost(options, () => Math.round(offset + performance.now()));
let replies: PostReply[] = [];

function reply(one: PostReply): void {
  if (replies.length === 0) {
    setTimeout(() => {
      parentPort?.postMessage(replies);
      replies = [];
    }, gathering);
  }
  replies.push(one);
}

parentPort?.on('message', ({ jobs, time }: PostBatch) => {
  offset = time - performance.now();
  for (const { number, to, message, keys } of jobs)
    void poster.post(to, message, keys).then((answer) => reply({ number, answer }));
});
