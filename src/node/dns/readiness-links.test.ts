import { EventEmitter } from 'node:events';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { GetNodeResponseSchema, Readiness as ApiReadiness } from '../../api/holdfast/internal/v1/node_pb.js';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { answerTime } from './ask-readiness.js';
import { ReadinessLinks, answerReadiness, maxQuestions } from './readiness-links.js';
import type { Readiness } from './readiness-view.js';

/** `response`: to each call. */
function start(response: MessageInitShape<typeof GetNodeResponseSchema> = { readiness: ApiReadiness.READY }) {
  const other = { readiness: 'ready' as Readiness, isSilent: false, leave: (): void => undefined };
  const cancel = vi.fn();
  const ask = vi.fn(async () => Promise.resolve(encodeBinary(GetNodeResponseSchema, response)));
  const duplex = () => {
    const stream = new EventEmitter();
    const handler = answerReadiness(
      () => other.readiness,
      (bytes) => other.isSilent || stream.emit('data', bytes),
    );
    other.leave = () => handler.leave();
    const write = (): void => handler.take();
    return Object.assign(stream, { write, cancel }) as unknown as ReturnType<NodeClient['duplex']>;
  };
  const links = new ReadinessLinks({ ask, duplex }, () => ({}) as NodeAddress);
  return { other, ask, cancel, links };
}

it('needs one call, and asks over a stream afterwards', async () => {
  const { other, ask, links } = start();
  expect([await links.ask('b'), await links.ask('b')]).toEqual(['ready', 'ready']);
  other.readiness = 'waiting';
  expect(await links.ask('b')).toBe('waiting');
  expect(ask).toHaveBeenCalledTimes(1);
});

it('gives up a silent stream, and begins again with a call', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const { other, ask, cancel, links } = start();
  await links.ask('b');
  other.isSilent = true;
  const asking = links.ask('b');
  vi.advanceTimersByTime(answerTime);
  await expect(asking).rejects.toThrow('not responding');
  await links.ask('b');
  expect([cancel.mock.calls.length, ask.mock.calls.length]).toEqual([1, 2]);
});

it('ends the stream of a node that stops', async () => {
  const { other, cancel, links } = start();
  await links.ask('b');
  other.leave();
  expect(cancel).toHaveBeenCalledTimes(1);
});

it('replaces a stream before the other node would refuse it', async () => {
  const { ask, links } = start();
  for (let i = 0; i < maxQuestions + 3; i += 1) await links.ask('b');
  expect(ask).toHaveBeenCalledTimes(2);
  const handler = answerReadiness(() => 'ready', vi.fn());
  for (let i = 0; i < maxQuestions; i += 1) handler.take();
  expect(() => handler.take()).toThrow(expect.objectContaining({ reason: 'CALLS_TOO_MANY' }));
});
