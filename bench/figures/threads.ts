// What threads cost their readers. Opening a group may not take longer because it has many threads, and the list of
// followed threads may not take longer than a list of as many conversations. Measured through a server, as people
// meet it: the answers for a group with threads are larger, and encoding them is part of the cost.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  create,
  fromBinary,
  toBinary,
  type DescMessage,
  type DescMethodUnary,
  type MessageInitShape,
} from '@bufbuild/protobuf';
import { Client, credentials } from '@grpc/grpc-js';
import { ConversationKind, ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { call, withToken } from '../testbed/api.js';
import { Filler, text } from '../testbed/fill.js';
import { callTimes } from '../testbed/rate.js';
import { startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

const threadsBySize = { full: 100_000, medium: 20_000, small: 1_000 };
const members = 30;
/** Number of conversations, and of followed threads, of the person whose lists are compared. */
const listed = 200;

export const threads: Figure = {
  id: 'threads',
  title: 'Threads as they grow',
  about: 'opening a group with 100,000 threads, and the list of followed threads',

  async measure(testbed, { rounds, size }) {
    const count = threadsBySize[size];
    const { calls } = testbed.sizes;
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const data = join(folder, 'data');
    let server: Awaited<ReturnType<typeof startServer>> | undefined;
    let client: Client | undefined;
    try {
      const { tokens, plain, threaded, dense } = await fill(data, count);
      server = await startServer({ data, search: false });
      const connection = new Client(server.address, credentials.createInsecure());
      client = connection;
      const asking = <I extends DescMessage, O extends DescMessage>(
        token: string,
        method: DescMethodUnary<I, O>,
        request: MessageInitShape<I>,
      ) => {
        const bytes = Buffer.from(toBinary(method.input, create(method.input, request)));
        const metadata = withToken(token);
        return async () => call(connection, `/${method.parent.typeName}/${method.name}`, bytes, metadata);
      };
      const { listMessages } = MessageService.method;
      const { listConversations, getConversation } = ConversationService.method;
      const opening = (id: string, before?: number) => {
        const target = { case: 'conversationId' as const, value: id };
        const page = asking(tokens.member, listMessages, {
          target,
          threads: true,
          ...(before && { beforeSeq: BigInt(before) }),
        });
        const about = asking(tokens.member, getConversation, { target });
        return async () => (await Promise.all([page(), about()]))[0];
      };
      const against = async (
        name: string,
        floorName: string,
        act: () => Promise<Buffer>,
        floor: typeof act,
      ) => {
        const row = new Row({ name, unit: 'ms', floor: floorName, aims: [{ of: 'median', atMost: 1.2 }] });
        // The first round warms up. The calls alternate, so that a busy machine slows both alike.
        for (let round = 0; round <= rounds; round += 1) {
          const [acts, floors]: [number[], number[]] = [[], []];
          for (let i = 0; i < calls / 4; i += 1) {
            acts.push(...(await callTimes(1, act)));
            floors.push(...(await callTimes(1, floor)));
          }
          if (round > 0) row.add(median(acts), median(floors));
        }
        return row;
      };
      const many = `a group with ${count.toLocaleString('en-US')} threads`;
      const rows = [];
      for (const [act, floor] of [
        [opening(threaded), opening(plain)],
        [opening(threaded, dense), opening(plain, 1_000)],
      ] as const) {
        const onPage = fromBinary(listMessages.output, await act()).threads.length;
        rows.push(
          await against(
            `opening ${many}, ${onPage} of them on the page`,
            'a group without threads',
            act,
            floor,
          ),
        );
      }
      const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
      const conversations = asking(tokens.social, listConversations, { kinds });
      const followed = (token: string) => asking(token, ThreadService.method.listThreads, {});
      const floor = `of ${listed} conversations`;
      rows.push(
        await against(
          `first page of ${listed} followed threads`,
          floor,
          followed(tokens.social),
          conversations,
        ),
        await against(
          `the same for a member who writes in ${many}`,
          floor,
          followed(tokens.member),
          conversations,
        ),
      );
      return rows;
    } finally {
      client?.close();
      await server?.stop();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

/**
 * Two groups of the same people. In `threaded`, every message before the number `dense` begins a thread, and every fifth
 * one after it. `member` has read all but the last ten messages and their answers. `social` follows some threads, each with
 * an unread answer, and has as many conversations, each with an unread message.
 */
async function fill(data: string, count: number) {
  process.stderr.write(`a group with ${count} threads …\n`);
  const filler = new Filler(await LmdbStore.open({ folder: data }));
  try {
    await filler.start();
    const { chat } = filler;
    const names = Array.from({ length: listed }, (_, i) => `person${i}`);
    await filler.createAccounts(['social', ...names]);
    const logins = await filler.loginAll(names);
    const [member, social] = [turn(logins, 0), await filler.login('social')];
    let sent = 0;
    const send = async (writer: number, conversationId: string, threadSeq = 0) => {
      sent += 1;
      const { caller } = turn(logins, writer % members);
      const message = { text, clientMessageId: `bench-${sent}`, knownSeq: undefined, threadSeq };
      return (await chat.messages.send(caller, { target: { conversationId }, ...message })).seq;
    };
    /** Sends `width` messages at a time. `answersOf`: the number of answers that each gets. */
    const talk = async (id: string, messages: number, width: number, answersOf: (i: number) => number) => {
      const roots: number[] = [];
      const one = async (i: number) => {
        const root = await send(i, id);
        roots.push(root);
        for (let j = 1; j <= answersOf(i); j += 1) await send(i + 7 * j, id, root);
      };
      for (let at = 0; at < messages; at += width)
        await Promise.all(
          Array.from({ length: Math.min(width, messages - at) }, async (_, i) => one(at + i)),
        );
      return roots;
    };
    const create = async () => filler.createGroup(member.caller, ['social', ...names.slice(1, members)]);
    const [plain, threaded] = [await create(), await create()];
    const roots = await talk(threaded, count, 400, () => 1);
    await Promise.all(
      Array.from({ length: listed }, async (_, i) => {
        const threadSeq = turn(roots, Math.floor((i * count) / listed));
        await chat.threads.follow(social.caller, { conversationId: threaded, threadSeq, leave: false });
        await send(i, threaded, threadSeq);
      }),
    );
    const dense = Math.max(...(await talk(threaded, 100, 10, () => 2))) + 1;
    await talk(plain, 1_000, 400, () => 0);
    for (const id of [plain, threaded]) {
      const answersOf = (i: number) => (id === threaded && i % 5 === 0 ? 3 : 0);
      await talk(id, 100, 10, answersOf);
      const { headSeq } = await chat.conversations.get(member.caller, { conversationId: id });
      await chat.conversations.markRead(member.caller, { conversationId: id, seq: headSeq });
      await talk(id, 10, 10, answersOf);
    }
    await filler.send(listed - 2, (i) => ({ caller: turn(logins, i).caller, username: 'social' }));
    return { tokens: { member: member.token, social: social.token }, plain, threaded, dense };
  } finally {
    await filler.close();
  }
}
