// The cost of groups of different sizes. Calls the domain directly, because a transport would hide
// differences. Nothing may cost more in a group of 10,000 people than in one of ten, and lists of groups may
// not cost more than lists of direct conversations.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toBinary, create } from '@bufbuild/protobuf';
import { ListConversationsResponseSchema } from '../../src/api/holdfast/v1/conversation_pb.js';
import type { Caller, Target } from '../../src/chat/context/types.js';
import type { Chat } from '../../src/features/create-chat.js';
import { encodeConversation } from '../../src/rpc/codec/encode.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { Filler, text } from '../testbed/fill.js';
import { callTimes } from '../testbed/rate.js';
import { turn } from '../testbed/turn.js';
import { WatchedStore } from '../testbed/watched-store.js';

/**
 * By the scale: members of the large group, members of each group of one person, and the number of these
 * groups.
 */
const sizes = {
  full: { members: 10_000, each: 1_000, groups: 200 },
  medium: { members: 2_000, each: 100, groups: 100 },
  small: { members: 300, each: 20, groups: 20 },
};
const few = 10;
let sent = 0;

export const groupCosts: Figure = {
  id: 'group-costs',
  title: 'Groups as they grow',
  about: 'sending, joining, reading and lists, against small groups and conversations of two people',

  async measure(testbed, { rounds, size }) {
    const { members, each, groups } = sizes[size];
    const { calls } = testbed.sizes;
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const store = await WatchedStore.open(join(folder, 'data'));
    const { written } = store;
    const filler = new Filler(store);
    try {
      await filler.start();
      const { chat } = filler;
      const names = Array.from({ length: members + 1 }, (_, i) => `person${i}`);
      process.stderr.write(`a group of ${members} and ${groups} of ${each} …\n`);
      await filler.createAccounts(['reader', ...names]);
      const { caller } = await filler.login('reader');
      const large = await filler.createGroup(caller, names.slice(0, members - 1));
      const small = await filler.createGroup(caller, names.slice(0, few - 1));
      const direct = await sendTo(chat, caller, { username: turn(names, 0) });

      const against = async (row: Row, act: () => Promise<unknown>, floor: () => Promise<unknown>) => {
        for (const one of [floor, act]) await callTimes(Math.ceil(calls / 4), one);
        for (let round = 0; round < rounds; round += 1) {
          row.add(median(await callTimes(calls, act)), median(await callTimes(calls, floor)));
        }
        return row;
      };
      const to = (conversationId: string) => () => sendTo(chat, caller, { conversationId });
      const sends = await against(
        new Row({
          name: `a send to a group of ${members.toLocaleString('en-US')}`,
          unit: 'ms',
          floor: 'to one person',
          aims: [{ of: 'median', atMost: 1.2 }],
        }),
        to(large),
        to(direct.conversationId),
      );

      const bytes = new Row({
        name: `bytes that a send writes, ${members.toLocaleString('en-US')} members`,
        unit: 'bytes',
        floor: `${few} members`,
        // Longer numbers need a few more bytes.
        aims: [{ of: 'worst', atMost: 1.05 }],
      });
      // A row of senders covers 32 messages, so each measurement writes one row.
      const bytesOf = async (act: () => Promise<unknown>) => {
        const before = written.bytes;
        await callTimes(32, act);
        return (written.bytes - before) / 32;
      };
      for (let round = 0; round < rounds; round += 1) {
        bytes.add(Math.round(await bytesOf(to(large))), Math.round(await bytesOf(to(small))));
      }

      const newcomer = turn(names, members);
      const guest = (await filler.login(newcomer)).caller;
      const comeAndGo = (conversationId: string) => async () => {
        await chat.groups.addMembers(caller, { conversationId, usernames: [newcomer], allHistory: false });
        await chat.groups.leave(guest, conversationId);
      };
      const joining = await against(
        new Row({
          name: `being added to a group of ${members.toLocaleString('en-US')}, and leaving it`,
          unit: 'ms',
          floor: `of ${few}`,
          aims: [{ of: 'median', atMost: 2 }],
        }),
        comeAndGo(large),
        comeAndGo(small),
      );

      const reading = new Row({
        name: 'commits to the disk when 1,000 members read a message at once',
        unit: '',
        floor: 'one for each',
        aims: [{ of: 'median', atMost: 0.2 }],
      });
      const readers: Caller[] = [];
      for (const name of names.slice(0, Math.min(1_000, members - 1)))
        readers.push((await filler.login(name)).caller);
      for (let round = 0; round < rounds; round += 1) {
        const { seq } = await to(large)();
        const before = written.batches;
        await Promise.all(
          readers.map((reader) => chat.conversations.markRead(reader, { conversationId: large, seq })),
        );
        reading.add(written.batches - before, readers.length);
      }

      const { caller: social } = await loginNew(filler, 'social');
      for (let i = 0; i < groups; i += 1) {
        const owner = (await filler.login(turn(names, i))).caller;
        const others = names.filter((_, j) => j !== i).slice(0, each - 2);
        const id = await filler.createGroup(owner, ['social', ...others], { title: `Group ${i}` });
        for (let j = 0; j < 3; j += 1) await sendTo(chat, owner, { conversationId: id });
      }
      const { caller: pair } = await loginNew(filler, 'pair');
      for (let i = 0; i < groups; i += 1) {
        const friend = (await filler.login(turn(names, i))).caller;
        for (let j = 0; j < 3; j += 1) await sendTo(chat, friend, { username: 'pair' });
      }
      const first = { pageSize: 200, pageToken: '', kinds: ['direct', 'group'] } as const;
      const lists = await against(
        new Row({
          name: `the first list of somebody in ${groups} groups of ${each.toLocaleString('en-US')}`,
          unit: 'ms',
          floor: `in ${groups} conversations of two people`,
          aims: [{ of: 'median', atMost: 1.5 }],
        }),
        () => chat.conversations.list(social, first),
        () => chat.conversations.list(pair, first),
      );
      const { items } = await chat.conversations.list(social, first);
      const answer = create(ListConversationsResponseSchema, {
        conversations: items.map(encodeConversation),
      });
      lists.note('bytes of the answer', toBinary(ListConversationsResponseSchema, answer).length);
      return [sends, bytes, joining, reading, lists];
    } finally {
      await filler.close();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

async function loginNew(filler: Filler, name: string) {
  await filler.createAccounts([name]);
  return filler.login(name);
}

async function sendTo(chat: Chat, caller: Caller, target: Target) {
  sent += 1;
  return chat.messages.send(caller, { target, text, clientMessageId: `bench-${sent}`, knownSeq: undefined });
}
