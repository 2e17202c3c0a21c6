import { EventEmitter } from 'node:events';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LeaderLink } from './leader-link.js';

/** A stream on which nobody answers. */
class SilentStream extends EventEmitter {
  ended = false;
  cancelled = false;

  write(): boolean {
    return true;
  }

  end(): void {
    this.ended = true;
  }

  cancel(): void {
    this.cancelled = true;
  }
}

function begin() {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const streams: SilentStream[] = [];
  const commits = () => {
    const stream = new SilentStream();
    streams.push(stream);
    return stream as never;
  };
  const link = new LeaderLink({ commits });
  onTestFinished(() => link.close());
  const follow = (address: string, now: number) => {
    clock.mockReturnValue(now);
    link.follow({ address, clusterId: '', nodeId: '', raftHost: '', secret: '', commitSecret: 'secret' });
    return streams.length;
  };
  return { streams, link, follow };
}

it('keeps one stream, and makes another one for another leader', () => {
  const { streams, link, follow } = begin();
  expect(follow('one', 0)).toBe(1);
  expect(follow('one', 500)).toBe(1);
  expect(follow('two', 1_000)).toBe(2);
  // The other node still answers the outstanding commit.
  expect(streams.map(({ ended, cancelled }) => [ended, cancelled])).toEqual([
    [true, false],
    [false, false],
  ]);
  link.follow(undefined);
  expect(streams[1]?.ended).toBe(true);
  link.close();
  expect(streams.every(({ cancelled }) => cancelled)).toBe(true);
});

it('tries a node again after a second', () => {
  const { streams, follow } = begin();
  follow('one', 0);
  streams[0]?.emit('error', new Error('gone'));
  expect(follow('one', 900)).toBe(1);
  expect(follow('one', 1_100)).toBe(2);
});

it('gives up a stream on which nothing comes', () => {
  const { streams, follow } = begin();
  follow('one', 0);
  follow('one', 4_900);
  expect(streams[0]?.cancelled).toBe(false);
  follow('one', 5_100);
  expect(streams[0]?.cancelled).toBe(true);
  expect(follow('one', 6_200)).toBe(2);
});
