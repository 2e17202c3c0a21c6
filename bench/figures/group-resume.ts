// The time until everybody has received the missed messages after all connections of a node have broken and
// come back at once. Compares people in many groups with the same people in the same number of direct
// conversations.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Caller, Kinds, Target } from '../../src/chat/context/types.js';
import type { Chat } from '../../src/features/create-chat.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { Filler, text } from '../testbed/fill.js';
import { turn } from '../testbed/turn.js';

/** Number of people and of groups, by the scale. All people are in all groups. */
const sizes = {
  full: { people: 1_000, groups: 200 },
  medium: { people: 200, groups: 100 },
  small: { people: 20, groups: 10 },
};
/** Number of messages that each person has missed. */
const missed = 5;
let sent = 0;

export const groupResume: Figure = {
  id: 'group-resume',
  title: 'Everybody comes back at once',
  about: 'until the last one has what was missed, in groups against conversations of two people',

  async measure(_, { rounds, size }) {
    const { people, groups } = sizes[size];
    const row = new Row({
      name: `${people.toLocaleString('en-US')} people, each in ${groups} groups, come back`,
      unit: 'ms',
      floor: `each in ${groups} conversations of two people`,
      aims: [{ of: 'median', atMost: 1.5 }],
    });
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const filler = new Filler(await LmdbStore.open({ folder }));
    try {
      await filler.start();
      const { chat } = filler;
      const names = Array.from({ length: people }, (_, i) => `person${i}`);
      process.stderr.write(
        `${people} people in ${groups} groups of all of them, and in as many conversations …\n`,
      );
      await filler.createAccounts(['owner', ...names]);
      const { caller: owner } = await filler.login('owner');
      const ids: string[] = [];
      for (let i = 0; i < groups; i += 1)
        ids.push(await filler.createGroup(owner, names, { title: `Group ${i}` }));
      const callers: Caller[] = [];
      for (const name of names) callers.push((await filler.login(name)).caller);
      // Each person writes to the next ones, so that all have the same number of conversations.
      await filler.send((people * groups) / 2, (i) => ({
        caller: turn(callers, i),
        username: turn(names, i + 1 + Math.floor(i / people)),
      }));

      const comeBack = async (kinds: Kinds, write: (i: number) => Promise<unknown>) => {
        const tokens = await Promise.all(callers.map(async (caller) => follow(chat, caller, { kinds }, 0)));
        for (let i = 0; i < missed; i += 1) await write(i);
        const begin = performance.now();
        await Promise.all(
          callers.map(async (caller, i) =>
            follow(chat, caller, { kinds, resumeToken: turn(tokens, i) }, missed),
          ),
        );
        return performance.now() - begin;
      };
      const inGroups = () => comeBack(['group'], (i) => say(chat, owner, { conversationId: turn(ids, i) }));
      const inPairs = () =>
        comeBack(['direct'], (i) =>
          Promise.all(callers.map((caller, j) => say(chat, caller, { username: turn(names, j + 1 + i) }))),
        );
      await inGroups();
      await inPairs();
      for (let round = 0; round < rounds; round += 1) row.add(await inGroups(), await inPairs());
      return [row];
    } finally {
      await filler.close();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

/**
 * Subscribes until the subscriber has caught up, and resolves to the last resume token. Throws if it has not
 * received `expected` messages of others, or one of them twice.
 */
async function follow(
  chat: Chat,
  caller: Caller,
  { kinds, resumeToken = '' }: { readonly kinds: Kinds; readonly resumeToken?: string },
  expected: number,
): Promise<string> {
  const stream = chat.delivery.subscribe(caller, { cursors: new Map(), resumeToken, kinds });
  const received = new Set<string>();
  let heartbeats = 0;
  let token = '';
  let twice = 0;
  for await (const event of stream) {
    token = event.resumeToken || token;
    const { body } = event;
    if (body.type === 'heartbeat') heartbeats += 1;
    if (body.type === 'message' && body.message.senderId !== caller.accountId) {
      const name = `${body.message.conversationId} ${body.message.seq}`;
      if (received.has(name)) twice += 1;
      received.add(name);
    }
    if (heartbeats === 2) break;
  }
  if (received.size !== expected || twice > 0) {
    throw new Error(`a subscriber received ${received.size} of ${expected} messages, ${twice} of them twice`);
  }
  return token;
}

async function say(chat: Chat, caller: Caller, target: Target) {
  sent += 1;
  return chat.messages.send(caller, { target, text, clientMessageId: `back-${sent}`, knownSeq: undefined });
}
