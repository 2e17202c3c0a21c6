import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { ConversationKind, ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { ImportJobService, ImportJobState } from '../../src/api/holdfast/v1/import_job_pb.js';
import { ImportService, ImportedPersonState } from '../../src/api/holdfast/v1/import_pb.js';
import type { Importer } from '../../src/model/importing/importer.js';
import { mockExportFolders } from '../mocks/export-folders.js';
import { FileStorage, headersOf } from '../mocks/file-storage.js';
import type { Scenario } from '../stage/stage.js';
import { world } from '../world/world.js';

const { importPeople, importGroup, importFile, importMessages, importChanges, importMembers } =
  ImportService.method;
const { createImportJob, getImportJob, getImportReport, runImportJob } = ImportJobService.method;
const { createGroup, listConversations } = ConversationService.method;

const source = 'slack';
const createTime = timestampFromMs(Date.UTC(2020, 0));

/** Imports nothing, but takes long enough to report progress. */
const importer: Importer = async ({ dryRun }, { onProgress }) => {
  onProgress('messages', 0.5);
  await world.sleep(dryRun ? 10 : 2_100);
  const lists = { totals: [], people: [], conversations: [], leftOut: [], omissions: [], notes: [] };
  return { report: { ...lists, program: 'Slack', dryRun, unlistedConversations: 0 } };
};

function historyImport(kind: 'channel' | 'merge' | 'direct'): Scenario {
  return {
    name: `import-${kind}`,
    async play(stage) {
      const files = new FileStorage(stage);
      await stage.start(() => ({ files: files.options }));
      const [ann, bob] = [await stage.owner('ann'), await stage.person('bob')];
      const owner = { accountId: ann.accountId, username: 'ann' };
      const people = [owner, { accountId: bob.accountId, username: 'bob' }];
      const isDirect = kind === 'direct';
      const place = isDirect
        ? { source, pair: people }
        : { source, key: 'C1', mergeInto: kind === 'merge' ? 'ops' : '' };
      const [channel, seq] = [{ title: 'Ops', handle: 'ops' }, isDirect ? 1n : 2n];
      if (kind === 'merge') await ann.call(createGroup, { ...channel, usernames: ['bob'] });
      await stage.withFaults(async () => {
        if (!isDirect) await ann.call(importGroup, { ...channel, place, createTime, creator: owner });
        const file = { source, key: 'F1', owner, name: 'graph.png', size: 5n, data: Buffer.from('graph') };
        const { fileId } = await ann.call(importFile, file);
        const messages = [{ id: new Uint8Array(8), createTime, text: 'look', fileIds: [fileId] }];
        await ann.call(importMessages, { place, afterSeq: seq - 1n, people, messages });
        await ann.call(importChanges, { place, seq, people, reactions: [{ emoji: '👍', people: [1] }] });
        const members = isDirect ? [] : people.map((account) => ({ account }));
        await ann.call(importMembers, { place, members, readSeq: seq, finish: true });
      });
      const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
      const { conversations } = await bob.call(listConversations, { kinds });
      const listed = conversations.map(({ handle, headSeq, unreadCount }) => [handle, headSeq, unreadCount]);
      stage.expect('the history is there once, and read', listed, [[isDirect ? '' : 'ops', seq, 0n]]);
      const [message] = await bob.messages(conversations[0]?.id ?? '');
      stage.expect('the message keeps its time', message?.createTime?.seconds, createTime.seconds);
      stage.expect('the reaction counts once', message?.reactions[0]?.count, 1);
      stage.expect('the file is whole', await files.download(bob, message?.files[0]?.id, message), 'graph');
    },
  };
}

export const importStories: readonly Scenario[] = [
  historyImport('channel'),
  historyImport('merge'),
  historyImport('direct'),
  {
    name: 'import-people',
    async play(stage) {
      await stage.start();
      const ann = await stage.owner('ann');
      const people = [
        { key: 'U1', username: 'anna', sameAs: 'ann' },
        { key: 'U2', username: 'bob', displayName: 'Bob', email: 'bob@example.com' },
        { key: 'U3', username: 'cat', displayName: 'Cat', inactive: true },
      ];
      const first = await stage.withFaults(async () => ann.call(importPeople, { source, people }));
      const { outcomes } = await ann.call(importPeople, { source, people, validateOnly: true });
      const known = first.outcomes.map((outcome) => ({ ...outcome, state: ImportedPersonState.KNOWN }));
      stage.expect(
        'a later import finds the same accounts',
        outcomes.map((outcome) => ({ ...outcome })),
        known,
      );
      stage.expect(
        'only the inactive person is disabled',
        outcomes.map(({ canOwn }) => canOwn),
        [true, true, false],
      );
    },
  },
  {
    name: 'import-job',
    jobs: ['import_job'],
    async play(stage) {
      const stored = mockExportFolders();
      await stage.start(({ name }) => ({ importing: { folder: name, reserve: 0, node: name, importer } }));
      const ann = await stage.owner('ann');
      const id = 'job';
      const state = async () => (await ann.call(getImportJob, {})).job?.state;
      await stage.withFaults(async () => {
        await ann.call(createImportJob, { id, fileName: 'slack.zip', size: 3n });
        await stage.web({ method: 'PUT', url: `/files/import/${id}`, headers: headersOf(ann), body: 'zip' });
        await stage.wait(200);
      });
      await stage.eventually('the preview is ready', state, ImportJobState.READY);
      await stage.withFaults(async () => {
        await ann.call(runImportJob, { id });
        await stage.wait(2_500);
      });
      await stage.eventually('the import ends', state, ImportJobState.DONE);
      stage.expect('the report is final', (await ann.call(getImportReport, { id })).report?.dryRun, false);
      await stage.eventually('no node keeps the export', () => stored.size, 0);
    },
  },
];
