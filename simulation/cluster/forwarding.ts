import { EventEmitter } from 'node:events';
import { ForwardingClient } from '../../src/node/forwarding/forwarding-client.js';
import { ForwardingHandler } from '../../src/node/forwarding/forwarding-handler.js';
import { ForwardingWriter } from '../../src/node/forwarding/forwarding-writer.js';
import { world, type Process } from '../world/world.js';
import type { Environment } from './environment.js';
import type { SimulatedNode } from './simulated-node.js';

const secret = 'cluster secret';

/** One direction of a connection. Runs what it gets in the receiver, in order, after a delay. */
export function pipeTo(environment: Environment, receiver: Process): (arrive: () => void) => void {
  const queue: (() => void)[] = [];
  const next = (): void => queue.shift()?.();
  return (arrive) => {
    queue.push(arrive);
    world.after(environment.delay(), next, receiver);
  };
}

/** The stream on which a follower forwards operations to the leader's writer. */
export function openForwarding(from: SimulatedNode, to: SimulatedNode): ForwardingWriter {
  const [there, back] = [pipeTo(from.environment, to), pipeTo(from.environment, from)];
  const ignore = (): void => undefined;
  const write = (bytes: Buffer): void => there(() => handler.take(bytes));
  const stream = Object.assign(new EventEmitter(), { write, end: ignore, cancel: ignore });
  const handler: ForwardingHandler = new ForwardingHandler(
    { writer: () => to.chat.executeForwarded, commit: async (commit) => to.context.store.commit(commit) },
    secret,
    (bytes) => back(() => stream.emit('data', bytes)),
  );
  to.onCrash.add(() => back(() => stream.emit('end')));
  return new ForwardingWriter(new ForwardingClient(stream, secret, ignore), async (request) => {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), 3_000);
    try {
      return await request({ expires: performance.now() + 2_500, signal: timeout.signal });
    } finally {
      clearTimeout(timer);
    }
  });
}
