// The import that a real server runs in a process of its own.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ClientError } from '../../src/client/client-error.js';
import { ImportJobClient } from '../../src/client/files/import-job-client.js';
import { noImportChoices } from '../../src/model/importing/import-job.js';
import { processImporter } from '../../src/operations/import-process/run-importer.js';
import { startProcessAndPeople } from '../testkit/cli/cli-people.js';
import { importJobsOf, longExport } from '../testkit/client/import-jobs.js';
import { slackTeam, zipOf } from '../testkit/data/imports.js';
import { operator } from '../testkit/domain/admin.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { itLong } from '../testkit/runner/how-often.js';

itLong(
  'goes on with an import after the server was killed, without duplicates',
  { timeout: 240_000 },
  async () => {
    const { folder, server, shell, people } = await startProcessAndPeople('ida', 'ben');
    expect(await shell.run(['admin', 'role', 'ida', 'owner', '--config', server.configPath])).toMatchObject({
      status: 0,
    });
    const { jobs, until } = importJobsOf(people.ida.client, () => server.webAddress);
    const offsets: number[] = [];
    const breaksOnce = ImportJobClient.of<Blob>(people.ida.client, {
      async upload({ headers }, { fileId, content, offset }) {
        const isFirst = offsets.push(offset) === 1;
        const body = content.slice(offset, isFirst ? 1_000 : undefined);
        await fetch(`${server.webAddress}/files/${fileId}?offset=${offset}`, {
          method: 'PUT',
          headers,
          body,
        });
        if (isFirst) throw ClientError.lost();
      },
    });
    const { id } = await breaksOnce.upload({ name: 'export.zip', content: longExport(3_000) });
    expect(offsets).toEqual([0, 1_000]);
    const put = async (headers: Record<string, string>) =>
      (await fetch(`${server.webAddress}/files/import/${id}`, { method: 'PUT', headers, body: 'x' })).status;
    expect([await put({}), await put({ authorization: `Bearer ${people.ben.saved.token}` })]).toEqual([
      401, 403,
    ]);
    await until('the preview is ready', ({ state }) => state === 'ready');
    expect((await jobs.report(id)).report?.people[0]).toMatchObject({ key: 'UI', state: 'taken' });

    await jobs.start(id, { ...noImportChoices, people: [{ key: 'UI', account: 'ida' }] });
    await until('messages are imported', ({ step, state }) => step === 'messages' || state === 'done');
    await server.kill();
    await server.start();
    await until('the import is done', ({ state }) => state === 'done');
    const total = (await jobs.report(id)).report?.totals.find(({ kind }) => kind === 'messages');
    expect((total?.added ?? 0) + (total?.there ?? 0)).toBe(3_005);
    const { items } = await people.ida.client.listConversations({ kinds: ['group'] });
    const deck = items.find(({ title }) => title === 'deck');
    // The rest are events, such as the channel's creation.
    expect(Math.floor((deck?.headSeq ?? 0) / 10)).toBe(300);
    const exports = join(folder, 'data', 'import');
    await eventually('the export is deleted', async () => (await readdir(exports)).length === 0);
  },
);

it('ends an importer that needs too much memory, and says so', async () => {
  const { chat } = await startChat();
  const users = Array.from({ length: 200_000 }, (_, i) => ({ id: `U${i}`, name: `user${i}`, profile: {} }));
  const task = {
    path: await zipOf(slackTeam({ 'users.json': users })),
    choices: noImportChoices,
    dryRun: true,
  };
  const link = {
    target: chat.imports.as(operator),
    signal: new AbortController().signal,
    onProgress: () => undefined,
  };
  expect(await processImporter(silentLogger, 24 * 1_024 * 1_024)(task, link)).toMatchObject({
    failure: 'memory',
  });
});

it("keeps an export's huge values out of the node's memory", async () => {
  const { chat } = await startChat();
  const users = [{ id: 'U1', name: 'zed', profile: { email: 'a'.repeat(17_000_000) } }];
  const task = {
    path: await zipOf(slackTeam({ 'users.json': users })),
    choices: noImportChoices,
    dryRun: true,
  };
  const { signal } = new AbortController();
  const link = { target: chat.imports.as(operator), signal, onProgress: () => undefined };
  const outcome = await processImporter(silentLogger)(task, link);
  expect('detail' in outcome && outcome.detail).toMatch('a name or a list that is too long');
});

it('ends an importer that makes no progress, and says so', async () => {
  const { chat } = await startChat();
  const task = { path: await zipOf(slackTeam()), choices: noImportChoices, dryRun: true };
  const { signal } = new AbortController();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const link = { target: chat.imports.as(operator), signal, onProgress: () => undefined };
  const outcome = processImporter(silentLogger)(task, link);
  vi.advanceTimersByTime(600_000);
  expect(await outcome).toEqual({
    failure: 'internal',
    detail: 'The importer made no progress for 10 minutes.',
  });
});
