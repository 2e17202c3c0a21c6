import { expect, it } from 'vitest';
import { refusalOf } from '../testkit/client/api-client.js';
import { joinSurely } from '../testkit/client/patient-client.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';

it('50 people who vote at once through five nodes are counted exactly', { timeout: 240_000 }, async () => {
  const cluster = await TestCluster.start(5);
  const through = (i: number) => cluster.node(i % 5).client;
  const ann = await joinSurely(through(0), 'ann');
  const usernames = Array.from({ length: 50 }, (_, i) => `voter${i}`);
  const voters = await Promise.all(usernames.map((name, i) => joinSurely(through(i), name)));
  const { conversation } = await untilAvailable(() =>
    through(0).conversations.createGroup({ title: 'Team', usernames, clientGroupId: 'team' }, ann),
  );
  const conversationId = conversation?.id ?? '';
  const ids = [1, 2, 3, 4, 5];
  const value = { question: 'Day?', single: true, options: ids.map((id) => ({ text: `day ${id}` })) };
  const { message } = await untilAvailable(() =>
    through(0).messages.sendMessage(
      {
        target: { case: 'conversationId', value: conversationId },
        clientMessageId: 'poll',
        content: { type: { case: 'poll', value } },
      },
      ann,
    ),
  );
  const place = { conversationId, seq: message?.seq ?? 0n };
  const vote = (i: number, optionId: number, node = i) =>
    untilAvailable(() => through(node).messages.vote({ ...place, optionId }, voters[i]));
  const countsIn = (one: typeof message) =>
    one?.content?.type.case === 'poll' ? one.content.type.value.options.map(({ votes }) => votes) : [];
  /** The voters of each option. Everybody has one vote, and all nodes count alike. */
  const audit = async (): Promise<string[][]> => {
    const lists = await Promise.all(
      ids.map(async (optionId) => {
        const { members } = await untilAvailable(() =>
          through(optionId).messages.listVoters({ ...place, optionId, pageSize: 100 }, ann),
        );
        return members.map(({ username }) => username).sort();
      }),
    );
    expect(lists.flat().sort()).toEqual(usernames.toSorted());
    for (const { client } of cluster.nodes) {
      const { messages } = await untilAvailable(() =>
        client.messages.getMessages({ conversationId, seqs: [place.seq] }, ann),
      );
      expect(countsIn(messages[0])).toEqual(lists.map(({ length }) => length));
    }
    return lists;
  };

  await Promise.all(voters.map((_, i) => vote(i, i < 20 ? 1 : 2)));
  expect((await audit()).map(({ length }) => length)).toEqual([20, 30, 0, 0, 0]);

  await Promise.all(voters.flatMap((_, i) => [vote(i, 3), vote(i, 4, i + 1)]));
  expect((await audit()).slice(0, 2)).toEqual([[], []]);

  // The first vote comes before the closing and the last one after it. The others race with it.
  const first = vote(0, 5);
  const closing = first.then(() => untilAvailable(() => through(2).messages.closePoll(place, ann)));
  const outcomes = await Promise.all(
    voters.map(async (_, i) => {
      if (i >= 25) await (i === 49 ? closing : first);
      return refusalOf(vote(i, 5));
    }),
  );
  expect(new Set(outcomes)).toEqual(new Set(['not refused', 'FailedPrecondition POLL_CLOSED']));
  const final = await audit();
  expect(final[4]).toEqual(usernames.filter((_, i) => outcomes[i] === 'not refused').sort());
  expect(countsIn((await closing).message)).toEqual(final.map(({ length }) => length));
});
