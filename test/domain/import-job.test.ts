// The import that a server runs. Here the importer runs in the test's process.
import { randomBytes } from 'node:crypto';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { inflateRawSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { readRow, readRows } from '../../src/chat/store-access/read-rows.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { FileOptions } from '../../src/data/importers/file-transfer.js';
import { runTask } from '../../src/data/importers/run-task.js';
import { ExportFolder } from '../../src/features/integrations/import-jobs/export-folder.js';
import { packReport } from '../../src/features/integrations/import-jobs/job-documents.js';
import { jobTimes } from '../../src/features/integrations/import-jobs/job-state.js';
import { importJobTables } from '../../src/features/integrations/import-jobs/tables.js';
import {
  noImportChoices,
  type ImportJobReport,
  type ImportJobState,
} from '../../src/model/importing/import-job.js';
import type { Importer } from '../../src/model/importing/importer.js';
import type { ImportTarget } from '../../src/model/imports.js';
import { patientTarget } from '../../src/operations/import-process/patient-target.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import { mattermostExport, said, seenBy, slackTeam, zipBytes } from '../testkit/data/imports.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { filesOnDisk } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const zip = zipBytes(
  slackTeam({ 'deck/2020-09-14.json': [said(9, 'UK', 'joined', { subtype: 'channel_join' })] }),
);
const itIsMe = { ...noImportChoices, people: [{ key: 'UI', account: 'ida' }] };
const noNetwork = async () => Promise.reject(new Error('no network'));

type NodeOptions = {
  readonly folder?: string;
  readonly reserve?: number;
  readonly fetch?: FileOptions['fetch'];
  /** Comes before each batch of messages. */
  readonly onMessages?: (signal: AbortSignal) => Promise<void>;
};

/** Lets one batch through, and holds the others until the run is stopped. */
function stuckAfterOneBatch() {
  const state = { batches: 0, stopped: false };
  const onMessages = async (signal: AbortSignal) => {
    if ((state.batches += 1) === 1) return;
    if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
    state.stopped = true;
  };
  return { state, onMessages };
}

async function startWorkspace(options: NodeOptions = {}) {
  const store = new MemoryStore();
  await raiseSchema(store);
  const clock = { now: 1_700_000_000_000 };
  const files = await filesOnDisk();
  const startNode = async (
    node: string,
    { reserve = 0, fetch = noNetwork, onMessages, ...rest }: NodeOptions = {},
  ) => {
    const folder = rest.folder ?? (await temporaryFolder());
    const importer: Importer = async (task, link) => {
      const target = patientTarget(link.target, link.signal);
      const messages: ImportTarget['messages'] = async (request) => {
        await onMessages?.(link.signal);
        return target.messages(request);
      };
      return runTask(task, { ...link, target: { ...target, messages } }, { fetch, pauses: [] });
    };
    return {
      ...(await startChat({ store, clock, files, importing: { folder, reserve, node, importer } })),
      folder,
    };
  };
  const first = await startNode('node1', options);
  // It has no export, and takes the owner's requests.
  const second = await startNode('node2');
  const ida = await joinAs(first, 'ida', 'owner');
  const owner = actorOf(ida);
  const jobs = second.chat.importJobs;
  const send = async (id: string, bytes: Buffer, offset = 0, { chat } = first) =>
    chat.exportUploads.receive(owner, { id, offset }, Readable.from([bytes]));
  const upload = async (id: string, bytes = zip, node = first) => {
    await jobs.create(owner, { id, fileName: 'export.zip', size: bytes.length });
    await send(id, bytes, 0, node);
  };
  const reaches = async (state: ImportJobState) => {
    await eventually(`the job is ${state}`, async () => (await jobs.get(operator))?.state === state);
    return jobs.get(operator);
  };
  const isEmpty = async ({ folder } = first) =>
    eventually('the export is deleted', async () => (await readdir(folder)).length === 0);
  const lines = async () =>
    Object.values(await seenBy(second.chat, ida))
      .flatMap((one) => one.lines)
      .sort();
  const audit = async () =>
    (await readRows(store, tables.log.range()))
      .map(({ record }) => record.action)
      .filter((one) => one.startsWith('import.'));
  return {
    store,
    clock,
    startNode,
    first,
    second,
    owner,
    jobs,
    send,
    upload,
    reaches,
    isEmpty,
    lines,
    audit,
  };
}

const everything = ['ida: ahoy', 'ida: kept', 'ida: the course', 'jon: a secret', 'jon: hello'];

it('previews without a change, asks who people are, imports, and deletes the export', async () => {
  const { first, owner, jobs, upload, reaches, isEmpty, lines, audit } = await startWorkspace();
  await upload('a');
  expect(await reaches('ready')).toMatchObject({
    hasFile: true,
    node: 'node1',
    started: false,
    reportVersion: 1,
  });
  const [name = ''] = await readdir(first.folder);
  expect((await stat(join(first.folder, name, 'export'))).mode & 0o077).toBe(0);
  const { report } = await jobs.report(owner, 'a');
  expect(report).toMatchObject({
    dryRun: true,
    people: [{ key: 'UI', mail: 'ida@example.com', state: 'taken' }, { state: 'new' }, { state: 'new' }],
    leftOut: [{ kind: 'messages', why: 'notice', count: 1, names: ['channel_join'] }],
  });
  expect(report?.totals).toContainEqual({ kind: 'messages', inExport: 6, added: 5, there: 0, leftOut: 1 });

  await jobs.run(owner, 'a', noImportChoices, false);
  expect(await reaches('ready')).toMatchObject({ reportVersion: 2, started: false });
  expect(await lines()).toEqual([]);

  await jobs.run(owner, 'a', itIsMe, false);
  expect(await reaches('done')).toMatchObject({ hasFile: false, started: true });
  expect(await lines()).toEqual(everything);
  expect(await jobs.report(owner, 'a')).toMatchObject({
    choices: itIsMe,
    report: { dryRun: false, people: [{ remarks: ['matched'] }, {}, {}] },
  });
  // A request whose response was lost.
  expect(await jobs.run(owner, 'a', itIsMe, false)).toMatchObject({ state: 'done' });
  expect(await audit()).toEqual(expect.arrayContaining(['import.upload', 'import.start', 'import.finish']));
  await isEmpty();
});

it('offers to merge a channel whose name is taken, and follows the choice', async () => {
  const { first, owner, jobs, upload, reaches } = await startWorkspace();
  const place = { source: 'other', key: 'X', pair: [] };
  const target = first.chat.imports.as(operator);
  const creator = { accountId: owner.kind === 'account' ? owner.accountId : '', username: 'ida' };
  await target.group({
    place,
    title: 'Deck',
    topic: '',
    handle: 'deck',
    createTime: 1,
    creator,
    archived: false,
  });
  const members = [{ ...creator, moderator: false }];
  await target.members({
    place,
    members,
    ownSeq: 0,
    readSeq: 0,
    finish: true,
    open: true,
    validateOnly: false,
  });
  await upload('a');
  await reaches('ready');
  const deck = async () =>
    (await jobs.report(owner, 'a')).report?.conversations.find(({ key }) => key === 'C1');
  expect(await deck()).toMatchObject({
    name: 'deck',
    merged: false,
    taken: { handle: 'deck', obstacle: '' },
  });

  await jobs.run(owner, 'a', { ...itIsMe, channels: [{ key: 'C1', handle: 'deck', merge: false }] }, true);
  expect(await reaches('failed')).toMatchObject({
    failure: 'choices',
    failureDetail: expect.stringContaining('that name is taken') as string,
    hasFile: true,
  });
  await jobs.run(owner, 'a', { ...itIsMe, channels: [{ key: 'C1', handle: 'deck', merge: true }] }, false);
  await reaches('done');
  expect(await deck()).toMatchObject({ label: '#deck', merged: true });
});

it('says that the node is gone, and goes on with the same choices when another one gets the same file', async () => {
  const stuck = stuckAfterOneBatch();
  const world = await startWorkspace(stuck);
  const { clock, first, second, owner, jobs, upload, reaches, lines } = world;
  await upload('a');
  await jobs.run(owner, 'a', itIsMe, false);
  await eventually('a batch is imported', () => stuck.state.batches > 1);
  expect(await reasonOf(upload('b'))).toBe('IMPORT_JOB_BUSY');
  expect(await reasonOf(jobs.delete(owner, 'a'))).toBe('IMPORT_JOB_BUSY');
  await first.chat.close();
  clock.now += jobTimes.silence + 1;
  expect(await jobs.get(owner)).toMatchObject({
    state: 'interrupted',
    node: 'node1',
    hasFile: false,
    started: true,
  });
  await eventually('the other node reports it', () => second.chat.importRunner?.isUnfinished);

  await upload('b', zip, second);
  expect(await reaches('done')).toMatchObject({ node: 'node2' });
  expect(await lines()).toEqual(everything);
  await world.isEmpty(await world.startNode('node1', { folder: first.folder }));
});

it('shows a preview first if the file for an interrupted import only has the same size', async () => {
  const stuck = stuckAfterOneBatch();
  const { clock, first, second, owner, jobs, upload, reaches } = await startWorkspace(stuck);
  const called = (word: string) => zipBytes(slackTeam({ [`deck/${word}.json`]: [said(9, 'UK', 'more')] }));
  await upload('a', called('2020-09-14'));
  await jobs.run(owner, 'a', itIsMe, false);
  await eventually('a batch is imported', () => stuck.state.batches > 1);
  await first.chat.close();
  clock.now += jobTimes.silence + 1;
  await upload('b', called('2020-09-15'), second);
  await reaches('ready');
  expect((await jobs.report(owner, 'b')).choices).toEqual(itIsMe);
});

it('goes on by itself after a restart', async () => {
  const stuck = stuckAfterOneBatch();
  const { startNode, first, owner, jobs, upload, reaches, lines } = await startWorkspace(stuck);
  await upload('a');
  await jobs.run(owner, 'a', itIsMe, false);
  await eventually('a batch is imported', () => stuck.state.batches > 1);
  await first.chat.close();
  await startNode('node1', { folder: first.folder });
  await reaches('done');
  expect(await lines()).toEqual(everything);
});

it('stops when any node is told to cancel', async () => {
  const stuck = stuckAfterOneBatch();
  const { owner, jobs, upload, isEmpty, audit } = await startWorkspace(stuck);
  await upload('a');
  await jobs.run(owner, 'a', itIsMe, false);
  await eventually('a batch is imported', () => stuck.state.batches > 1);
  await jobs.cancel(owner, 'a');
  await eventually('the importer is stopped', () => stuck.state.stopped);
  await isEmpty();
  expect(await jobs.get(owner)).toMatchObject({ state: 'canceled', started: true });
  expect(await reasonOf(jobs.run(owner, 'a', itIsMe, false))).toBe('IMPORT_UPLOAD_LOST');
  expect(await audit()).toContain('import.cancel');
});

it('waits for a store that is unavailable, and fails with the cause when it is refused', async () => {
  const { first, second, owner, jobs, upload, reaches, audit } = await startWorkspace();
  const { imports } = first.chat;
  const as = imports.as.bind(imports);
  const failures = [new StoreError('UNAVAILABLE', 'an election'), new StoreError('OUT_OF_SPACE', 'full')];
  imports.as = (actor) => ({
    ...as(actor),
    group: async (request) => {
      const failure = failures.shift();
      return failure ? Promise.reject(failure) : as(actor).group(request);
    },
  });
  await upload('a', zipBytes(slackTeam({ 'groups.json': [], 'bridge/2020-09-13.json': [] })));
  await jobs.run(owner, 'a', itIsMe, false);
  expect(await reaches('failed')).toMatchObject({
    failure: 'refused',
    failureDetail: expect.stringContaining('out of storage') as string,
    hasFile: true,
  });
  expect(await audit()).toContain('import.fail');
  await eventually('the other node reports it', () => second.chat.importRunner?.isUnfinished);
  await jobs.run(actorOf(await joinAs(second, 'olga', 'owner')), 'a', itIsMe, false);
  await reaches('done');
  await eventually('the report ends', () => second.chat.importRunner?.isUnfinished === false);
});

it('takes requests and exports only from owners', async () => {
  const { first, owner, jobs } = await startWorkspace();
  await jobs.create(owner, { id: 'a', fileName: 'export.zip', size: zip.length });
  const admin = actorOf(await joinAs(first, 'adam', 'administrator'));
  const calls = [
    first.chat.exportUploads.receive(admin, { id: 'a', offset: 0 }, Readable.from([zip])),
    jobs.get(admin),
    jobs.report(admin, 'a'),
    jobs.create(admin, { id: 'b', fileName: '', size: 1 }),
    jobs.run(admin, 'a', itIsMe, false),
    jobs.cancel(admin, 'a'),
    jobs.delete(admin, 'a'),
  ];
  expect(new Set(await Promise.all(calls.map(reasonOf)))).toEqual(new Set(['SERVICE_OWNERS_ONLY']));
  expect(await readdir(first.folder)).toEqual([]);
});

it('resumes an upload on the node that has its beginning, and refuses what does not fit', async () => {
  const { startNode, second, owner, jobs, send, reaches } = await startWorkspace();
  const create = async (size: number) => jobs.create(owner, { id: 'a', fileName: 'export.zip', size });
  expect(await reasonOf(create(0))).toBe('IMPORT_FILE_EMPTY');
  expect(await reasonOf(create(2 ** 40))).toBe('IMPORT_FILE_TOO_LARGE');
  await create(zip.length);
  const full = await startNode('node3', { reserve: Number.MAX_SAFE_INTEGER });
  expect(await reasonOf(send('a', zip, 0, full))).toBe('IMPORT_NO_SPACE');
  expect(await reasonOf(send('a', Buffer.concat([zip, zip])))).toBe('REQUEST_MALFORMED');
  expect(await reasonOf(send('b', zip))).toBe('IMPORT_JOB_NOT_FOUND');
  await send('a', zip.subarray(0, 100));
  expect(await jobs.get(owner)).toMatchObject({ state: 'uploading', receivedBytes: 100, hasFile: false });
  expect(await reasonOf(send('a', zip.subarray(100), 100, second))).toBe('IMPORT_UPLOAD_LOST');
  expect(await reasonOf(send('a', zip.subarray(200), 200))).toBe('IMPORT_UPLOAD_LOST');
  await send('a', zip.subarray(100), 100);
  await reaches('ready');
});

it.each([
  ['a text', Buffer.from('Dear all'), 'not_an_export'],
  ['another zip file', zipBytes({ 'photo.jpg': 'x' }), 'not_an_export'],
  ['a zip file without its end', zip.subarray(0, -30), 'unreadable'],
  [
    'a zip file with names in a code page',
    zipBytes({ 'channels.json': [], 'büro/1.json': [] }, 'latin1'),
    'unreadable',
  ],
])('says what is wrong with %s, and deletes it', async (_, bytes, failure) => {
  const { upload, reaches, isEmpty } = await startWorkspace();
  await upload('a', bytes);
  expect(await reaches('failed')).toMatchObject({ failure, hasFile: false });
  await isEmpty();
});

it("takes Mattermost's export without a zip file around it", async () => {
  const { owner, jobs, upload, reaches } = await startWorkspace();
  const lines = {
    team: [{ name: 'crew' }],
    channel: [{ team: 'crew', name: 'deck', display_name: 'Deck', type: 'O' }],
    user: [{ username: 'max', teams: [{ name: 'crew', channels: [{ name: 'deck' }] }] }],
    post: [{ team: 'crew', channel: 'deck', user: 'max', message: 'ahoy', create_at: 1_600_000_000_000 }],
  };
  await upload('a', Buffer.from(mattermostExport(lines)['import.jsonl'] as string));
  await reaches('ready');
  expect((await jobs.report(owner, 'a')).report).toMatchObject({
    program: 'Mattermost',
    people: [{ name: 'max' }],
  });
  await jobs.run(owner, 'a', noImportChoices, false);
  await reaches('done');
  const { report } = await jobs.report(owner, 'a');
  expect(report?.totals).toContainEqual({ kind: 'messages', inExport: 1, added: 1, there: 0, leftOut: 0 });
});

it('stops when the disk fills up, and goes on when it has room again', async () => {
  const stuck = stuckAfterOneBatch();
  const { owner, jobs, upload, reaches, lines } = await startWorkspace({
    onMessages: async (signal) => (stuck.state.stopped ? undefined : stuck.onMessages(signal)),
  });
  await upload('a');
  await jobs.run(owner, 'a', itIsMe, false);
  await eventually('a batch is imported', () => stuck.state.batches > 1);
  const full = vi.spyOn(ExportFolder.prototype, 'hasRoom').mockResolvedValue(false);
  onTestFinished(() => full.mockRestore());
  expect(await reaches('failed')).toMatchObject({ failure: 'disk', hasFile: true });
  expect(stuck.state.stopped).toBe(true);
  full.mockRestore();
  await jobs.run(owner, 'a', itIsMe, false);
  await reaches('done');
  expect(await lines()).toEqual(everything);
});

it('counts the conversations that do not fit into a report', async () => {
  const conversations = Array.from({ length: 4_000 }, () => ({ name: randomBytes(500).toString('hex') }));
  const bytes = await packReport({ conversations, unlistedConversations: 7 } as unknown as ImportJobReport);
  expect(JSON.parse(inflateRawSync(bytes ?? '').toString())).toEqual({
    conversations: conversations.slice(0, 1_000),
    unlistedConversations: 3_007,
  });
});

it("downloads a Slack export's files", async () => {
  const fetch = async () => Promise.resolve(new Response('north', { headers: { 'content-length': '5' } }));
  const { owner, jobs, upload, reaches } = await startWorkspace({ fetch });
  const files = [{ id: 'F1', name: 'map.txt', size: 5, url_private_download: 'https://files.slack.com/1' }];
  await upload('a', zipBytes(slackTeam({ 'deck/2020-09-14.json': [said(10, 'UI', 'see', { files })] })));
  await jobs.run(owner, 'a', { ...itIsMe, download: true }, false);
  await reaches('done');
  const { report } = await jobs.report(owner, 'a');
  expect(report?.totals).toContainEqual({ kind: 'files', inExport: 1, added: 1, there: 0, leftOut: 0 });
});

it('stops asking a Slack that does not answer, and names the files that are missing', async () => {
  const asked: string[] = [];
  const fetch = async (address: string) => {
    asked.push(address);
    return noNetwork();
  };
  const { owner, jobs, upload, reaches } = await startWorkspace({ fetch });
  const withFile = (i: number, origin: string) =>
    said(10 + i, 'UI', 'see', {
      files: [{ id: `F${i}`, name: `${i}.txt`, url_private_download: `${origin}/${i}` }],
    });
  const messages = Array.from({ length: 40 }, (_, i) =>
    withFile(i, i === 0 ? 'https://a.example' : 'https://files.slack.com'),
  );
  await upload('a', zipBytes(slackTeam({ 'deck/2020-09-14.json': messages })));
  await jobs.run(owner, 'a', { ...itIsMe, download: true }, false);
  await reaches('done');
  expect((await jobs.report(owner, 'a')).report?.leftOut).toMatchObject([
    { kind: 'files', why: 'file_unreachable', count: 39 },
    { kind: 'files', why: 'file_elsewhere', names: ['0.txt'] },
  ]);
  expect(asked.length).toBeLessThan(20);
  expect(new Set(asked.map((one) => new URL(one).host))).toEqual(new Set(['files.slack.com']));
});

it('deletes an export that waits for a day, and the report after a week', async () => {
  const { store, clock, startNode, first, upload, reaches, isEmpty } = await startWorkspace();
  await upload('a');
  await reaches('ready');
  await first.chat.close();
  clock.now += jobTimes.file + 1;
  await startNode('node1', { folder: first.folder });
  expect(await reaches('failed')).toMatchObject({ failure: 'expired' });
  await isEmpty();
  const { job, jobDocument } = importJobTables;
  expect(await store.count(jobDocument.range())).toBe(1);
  clock.now += jobTimes.report + 1;
  await startNode('node3');
  await eventually('the job is deleted', async () => (await readRow(store, job.at())) === undefined);
  expect(await store.count(jobDocument.range())).toBe(0);
});
