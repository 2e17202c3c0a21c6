import { expect, it } from 'vitest';
import type { LeaderAddress } from './leader-link.js';
import { WriterLinks } from './writer-links.js';

const ids = ['e', 'd', 'c', 'b', 'a'];

/** Five nodes. `round` lets each follow the leader, and returns which node writes for each. */
function cluster() {
  const silent = new Set<string>();
  const cutOff = new Set<string>();
  function link() {
    let to: string | undefined;
    return {
      get taking() {
        return to !== undefined && !silent.has(to);
      },
      isLate: false,
      onLate: () => undefined,
      doubt: () => undefined,
      writer() {
        return (this.taking ? to : undefined) as never;
      },
      follow: (node: LeaderAddress | undefined) => void (to = node?.nodeId),
      close: () => undefined,
    };
  }
  const nodes = ids.map((nodeId) => {
    const peers = () => ids.filter((id) => id !== nodeId && !cutOff.has(id));
    const addressOf = (id: string) => ({ nodeId: id }) as LeaderAddress;
    return {
      nodeId,
      links: new WriterLinks({ nodeId, toLeader: link(), toStandby: link(), peers, addressOf }),
    };
  });
  const round = (leader: string) =>
    nodes.map(({ nodeId, links }) => {
      links.follow(leader === nodeId ? undefined : leader);
      return links.writer(undefined as never) ?? nodeId;
    });
  return { silent, cutOff, round };
}

it("agrees on one standby while the leader's node is silent, and returns to the leader's node", () => {
  const { silent, round } = cluster();
  expect(round('a')).toEqual(['a', 'a', 'a', 'a', 'a']);
  silent.add('a');
  expect(round('a')).toEqual(['b', 'b', 'b', 'b', 'a']);
  silent.clear();
  expect(round('a')).toEqual(['a', 'a', 'a', 'a', 'a']);
});

it('gives the stream to a new leader a round to open', () => {
  const { silent, round } = cluster();
  silent.add('c');
  expect(round('c')).toEqual(ids);
  expect(round('c')).toEqual(['a', 'a', 'c', 'a', 'a']);
});

it('passes over a node without a majority, and commits by itself if the standby is silent too', () => {
  const { silent, cutOff, round } = cluster();
  round('c');
  silent.add('c');
  cutOff.add('a');
  expect(round('c')).toEqual(['b', 'b', 'c', 'b', 'a']);
  silent.add('b');
  expect(round('c')).toEqual(ids);
});
