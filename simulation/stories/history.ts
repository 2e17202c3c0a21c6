import { AdminService } from '../../src/api/holdfast/v1/admin_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import { readRows } from '../../src/chat/store-access/read-rows.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { KeyRange } from '../../src/storage/kv/store.js';
import { FileStorage } from '../mocks/file-storage.js';
import { targetOf } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';

const { deleteMessages, editMessage, listChanges, react } = MessageService.method;
const { setGroupRetention, setLegalHold } = AdminService.method;
const { deleteGroup } = ConversationService.method;

const day = 86_400_000;
/** Milliseconds between the runs of a job, and until a new leader has run it. */
const interval = 1_700;
const takeover = 3_300;

/** A channel whose history is packed and merged only after `pack` is called. */
async function start(stage: Stage, { keep = 2_000, retention = {} } = {}) {
  const files = new FileStorage(stage);
  let isPacking = false;
  await stage.start((node) => ({
    files: files.options,
    retention,
    packs: {
      keep,
      interval,
      gentleness: 0,
      keepReplaced: 60_000,
      isMyTurn: () => isPacking && node.isMyTurn(),
    },
  }));
  const ann = await stage.owner('ann');
  const pack = async (): Promise<void> => {
    isPacking = true;
    stage.skip(interval);
    await stage.wait(takeover);
  };
  const count = (range: KeyRange): number => stage.cluster.environment.data.keys(range).length;
  return { ann, conversationId: await stage.channel(ann), files, pack, count };
}

/** Each day has one run of the hourly jobs. */
async function passDays(stage: Stage, days: number): Promise<void> {
  for (let i = 0; i < days; i += 1) {
    stage.skip(day);
    await stage.wait(500);
  }
}

export const historyStories: readonly Scenario[] = [
  {
    name: 'retention',
    jobs: ['retention'],
    async play(stage) {
      const { ann, conversationId, count } = await start(stage, { retention: { interval, first: interval } });
      await ann.say(conversationId, 'old');
      await passDays(stage, 1);
      await ann.say(conversationId, 'new');
      await stage.withFaults(async () => {
        await ann.call(setLegalHold, { subject: { case: 'username', value: 'ann' }, held: true });
        await ann.call(setGroupRetention, { group: targetOf(conversationId), retentionDays: 1 });
        stage.skip(interval);
        await stage.wait(takeover);
      });
      const texts = async () => (await ann.messages(conversationId)).flatMap(({ text }) => text || []);
      await stage.eventually('only the old message expires', texts, ['new']);
      stage.expect('the legal hold has a copy', count(tables.kept.range(conversationId)), 1);
    },
  },
  {
    name: 'legal-hold-edit',
    async play(stage) {
      const { ann, conversationId } = await start(stage);
      const { seq } = await ann.say(conversationId, 'first');
      await ann.call(setLegalHold, { subject: targetOf(conversationId), held: true });
      const deletion = { conversationId, seqs: [seq], forEveryone: true };
      const lastText = await stage.withFaults(async () => {
        await ann.once(deleteMessages, deletion);
        const edit = await ann.attempt(editMessage, {
          conversationId,
          seq,
          text: 'second',
          clientEditId: 'edit',
        });
        await ann.call(deleteMessages, deletion);
        return edit.response ? 'second' : 'first';
      });
      const [copy] = await readRows(
        stage.cluster.environment.data.frozen(),
        tables.kept.range(conversationId),
      );
      stage.expect('the legal hold has the last text', copy?.record.text, lastText);
    },
  },
  {
    name: 'legal-hold-end',
    async play(stage) {
      const { ann, conversationId, count } = await start(stage);
      const { seq } = await ann.say(conversationId, 'evidence');
      const subject = targetOf(conversationId);
      await ann.call(setLegalHold, { subject, held: true });
      await stage.withFaults(async () => {
        await ann.call(deleteMessages, { conversationId, seqs: [seq], forEveryone: true });
        await ann.attempt(deleteGroup, { conversationId });
        stage.expect('the legal hold has a copy', count(tables.kept.range(conversationId)), 1);
        await ann.attempt(setLegalHold, { subject, held: false });
      });
      await passDays(stage, 1);
      stage.expect("only the channel's head is left", count(partitions.conversation.of(conversationId)), 1);
    },
  },
  {
    name: 'file-collection',
    jobs: ['retention'],
    async play(stage) {
      const { ann, conversationId, files } = await start(stage);
      const { seq } = await ann.say(conversationId, 'oops', {
        fileIds: [await files.upload(ann, 'deleted')],
      });
      await ann.call(deleteMessages, { conversationId, seqs: [seq], forEveryone: true });
      const fileId = await files.upload(ann, 'late');
      await passDays(stage, 1);
      const { response } = await stage.withFaults(async () => {
        await passDays(stage, 1);
        const request = { target: targetOf(conversationId), clientMessageId: 'late', fileIds: [fileId] };
        return ann.attempt(MessageService.method.sendMessage, request);
      });
      await passDays(stage, 2);
      const sent = response ? 'late' : '';
      stage.expect('a file stays only if it was sent in time', [...files.chunks.values()].join(), sent);
      await files.expectUsage(ann, sent.length);
    },
  },
  {
    name: 'packing',
    jobs: ['packing'],
    async play(stage) {
      const { ann, conversationId, files, pack, count } = await start(stage, { keep: 2 });
      for (const text of 'abcde') await ann.say(conversationId, text);
      await ann.call(react, { conversationId, seq: 2n, emoji: '👍' });
      await ann.call(react, { conversationId, seq: 3n, emoji: '🎉' });
      await stage.withFaults(async () => {
        await pack();
        await ann.call(editMessage, { conversationId, seq: 2n, text: 'A', clientEditId: 'edit' });
        await ann.call(react, { conversationId, seq: 3n, emoji: '🎉', remove: true });
        await ann.call(deleteMessages, { conversationId, seqs: [4n], forEveryone: true });
        await pack();
      });
      await stage.eventually('old messages are packed', () => count(tables.message.range(conversationId)), 2);
      await passDays(stage, 2);
      stage.expect('replaced packs are deleted', files.chunks.size, 1);
      for (const node of [0, 1]) {
        const messages = await ann.through(node).messages(conversationId);
        const shown = messages.map(
          ({ text, reactions }) => text + reactions.map(({ emoji }) => emoji).join(),
        );
        stage.expect('the history has every change', shown, ['A👍', 'b', '', 'd', 'e']);
      }
    },
  },
  {
    name: 'packing-deletion',
    jobs: ['packing'],
    async play(stage) {
      const { ann, conversationId, files, pack, count } = await start(stage, { keep: 2 });
      for (const text of 'abc') await ann.say(conversationId, text);
      await ann.call(react, { conversationId, seq: 2n, emoji: '👍' });
      await stage.withFaults(async () => {
        await pack();
        await ann.attempt(deleteGroup, { conversationId });
      });
      await passDays(stage, 4);
      stage.expect("only the channel's head is left", count(partitions.conversation.of(conversationId)), 1);
      stage.expect('its packs are deleted', files.chunks.size, 0);
    },
  },
  {
    name: 'row-merging',
    jobs: ['row_merging'],
    async play(stage) {
      const { ann, conversationId, files, pack, count } = await start(stage);
      const fileId = await files.upload(ann, 'graph');
      const message = await ann.say(conversationId, 'look', { fileIds: [fileId] });
      const others = await Promise.all(
        Array.from({ length: 15 }, async () => ann.say(conversationId, 'topic')),
      );
      for (const { seq: threadSeq } of [message, ...others]) {
        const { seq } = await ann.say(conversationId, 'reply', { threadSeq });
        await ann.call(ThreadService.method.markThreadRead, { conversationId, threadSeq, seq });
      }
      // A change log is merged once it has 192 entries.
      for (let i = 0; i < 193; i += 1)
        await ann.call(react, {
          conversationId,
          seq: i === 0 ? 2n : 3n,
          emoji: '👍',
          remove: i > 0 && i % 2 === 0,
        });
      stage.skip(8 * day);
      const look = async () => [
        await ann.call(ThreadService.method.listThreads, { conversationId }),
        await ann.call(listChanges, { conversationId, after: 0n }),
        await files.download(ann, fileId, message),
      ];
      const before = await look();
      await stage.withFaults(pack);
      const merged = [
        tables.mergedPositions.range(ann.accountId),
        tables.mergedChanges.range(conversationId),
        partitions.file.all(),
      ];
      await stage.eventually('the rows are merged', () => merged.map(count), [1, 1, 1]);
      stage.expect('merging changes nothing that people see', await look(), before);
      await files.expectUsage(ann, 'graph'.length);
    },
  },
];
