// Two nodes, or two runs of a command, do the same work for an operator.
import { expect, it } from 'vitest';
import type { ChatContext } from '../../../src/chat/context/chat-context.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { provideBackupSecret, readFingerprinter } from '../../../src/data/repository/backup-secret.js';
import { ImportMarker } from '../../../src/data/store-io/import-marker.js';
import { adminTables } from '../../../src/features/workspace/admin/tables.js';
import { AcmeStore } from '../../../src/node/acme/acme-store.js';
import { acmeTables } from '../../../src/node/acme/acme-tables.js';
import { ScheduleStore } from '../../../src/operations/scheduled-backups/schedule-store.js';
import { operator, reasonOf, startService } from '../../testkit/domain/admin.js';
import { anyTable, startRaces } from '../../testkit/domain/races.js';
import { login, startChat } from '../../testkit/domain/test-chat.js';
import { appCode } from '../../testkit/external/authenticator-app.js';
import { storeOver } from '../../testkit/store/store-over.js';

it.each<[string, (node: ChatContext, holder: string) => Promise<boolean>]>([
  [
    'orders a certificate',
    async ({ store }, holder) =>
      new AcmeStore(store).update('chat.example', ({ order }) =>
        order.holder === '' ? { holder } : undefined,
      ),
  ],
  [
    'takes a scheduled backup',
    async ({ store }, holder) =>
      new ScheduleStore(store).updateAs('', () => ({ holder }), new AbortController().signal),
  ],
])('one of two nodes %s', async (_, claim) => {
  const { context, slowContext, race } = await startRaces();
  const holders: string[] = [];
  const claimAs = (node: ChatContext, name: string) => async () => {
    if (await claim(node, name)) holders.push(name);
  };
  await race(anyTable, claimAs(slowContext, 'node1'), claimAs(context, 'node2'));
  expect(holders).toEqual(['node2']);
});

it('keeps the new ACME account when a second node gives up the old one', async () => {
  const { store, slowContext, race } = await startRaces();
  const [acme, directory] = [new AcmeStore(store), 'https://ca.example'];
  const old = await acme.accountKey(directory);
  let replacement = '';
  await race(
    acmeTables.account,
    async () => new AcmeStore(slowContext.store).deleteAccount(directory, old),
    async () => {
      await acme.deleteAccount(directory, old);
      replacement = await acme.accountKey(directory);
    },
  );
  expect(await acme.accountKey(directory)).toBe(replacement);
});

it("gives equal data equal fingerprints in two nodes' first backups", async () => {
  const { context, slowContext, race } = await startRaces();
  const fingerprints = new Set<string>();
  const backUp =
    ({ store }: ChatContext) =>
    async () => {
      await provideBackupSecret(store);
      fingerprints.add((await readFingerprinter(store, []))('file', Buffer.from('abc')));
    };
  await race(tables.backupSecret, backUp(slowContext), backUp(context));
  expect(fingerprints.size).toBe(1);
});

it('keeps an import finished when the run that was believed dead records its progress', async () => {
  const { store, slowContext, race } = await startRaces();
  const wait = async () => Promise.resolve();
  const first = await ImportMarker.read(slowContext.store, wait);
  const begun = { file: 'export', run: 'first', line: 0, state: 'unfinished' } as const;
  const done = { file: 'export', run: 'second', line: 9, state: 'done' } as const;
  await first.put(begun);
  await race(
    tables.importMarker,
    async () => reasonOf(first.put({ ...begun, line: 5 })),
    async () => (await ImportMarker.read(store, wait)).put(done),
  );
  expect((await ImportMarker.read(store, wait)).record).toEqual(done);
});

it("keeps a new workspace's name when a second node starts", async () => {
  const { store, first } = await startService();
  const slowStore = storeOver(store, {
    async commit(commit, options) {
      if (commit.writes.some((write) => 'key' in write && adminTables.setup.has(write.key))) {
        await first.chat.setup.initializeIfNew();
        await first.chat.setup.update(operator, { name: 'Acme' });
      }
      return store.commit(commit, options);
    },
  });
  await (await startChat({ store: slowStore })).chat.setup.initializeIfNew();
  expect(await first.chat.setup.info()).toMatchObject({ name: 'Acme' });
});

it('keeps the authenticator app that is set up after a reset which two nodes carry out', async () => {
  const { chat, slow, clock, ben, race } = await startRaces();
  const setUpApp = async () => {
    const caller = await login(chat, 'ben');
    const { secret, setup } = await chat.secondFactors.startCodes(caller, '');
    await chat.secondFactors.confirmCodes(caller, { setup, code: appCode(secret, clock.now) });
  };
  await setUpApp();
  await race(
    tables.factors,
    async () => slow.administration.resetSecondFactor(operator, { username: 'ben' }),
    async () => {
      await chat.administration.endSessions(operator, { username: 'ben' });
      await setUpApp();
    },
  );
  expect(await chat.secondFactors.isOn(ben.accountId)).toBe(true);
});
