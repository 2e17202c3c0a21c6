import { writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { transact } from '../../src/chat/store-access/transaction.js';
import { restoreNotes } from '../../src/cli/commands/data/restore-notes.js';
import { onCallTables } from '../../src/features/paging/on-call/tables.js';
import { restoreData } from '../../src/operations/backup/restore-data.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { backupText, storeInFolder } from '../testkit/data/backup.js';
import { chunksOf } from '../testkit/data/transfer.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { fakeMail, person } from '../testkit/domain/invitations.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { setSchema } from '../testkit/store/set-schema.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function restored(store: Store) {
  const backup = await backupText(store);
  const folder = await temporaryFolder();
  const [configPath, data] = [joinPath(folder, 'config.json'), joinPath(folder, 'data')];
  await writeFile(configPath, JSON.stringify({ server_data: data }));
  const { checked } = await restoreData({
    configPath,
    env: {},
    signal: new AbortController().signal,
    withoutSessions: false,
    open: () => chunksOf(backup),
    onChecked: () => undefined,
  });
  const copy = await LmdbStore.open({ folder: data });
  onTestFinished(async () => copy.close());
  return { copy, checked };
}

it('a restore ends every link and maintenance window, keeps bot tokens, and says so', async () => {
  const { mail, options } = fakeMail();
  const settings = { mail: options, isMyTurn: () => false };
  const { store } = await storeInFolder();
  const { chat, ann, id: conversationId, addBot, join } = await startBotWorld({ store, ...settings });
  const [cy, bot] = [await join('cyrus'), await addBot('pager')];
  const workspace = await chat.invitations.create(operator, {
    role: 'member',
    maxUses: 1,
    expireTime: undefined,
  });
  const channel = await chat.groups.createInvitation(ann, {
    conversationId,
    maxUses: 0,
    expireTime: undefined,
    allHistory: true,
  });
  await chat.emailInvitations.invite(operator, { people: [person('sent@x.org')] });
  await chat.invitationSender.round();
  await chat.emailInvitations.invite(operator, { people: [person('queued@x.org')] });
  const reset = await chat.resets.create(operator, 'ben');
  const scimToken = await chat.scim.access.createToken(operator);
  const feed = onCallTables.feed.at(ann.accountId, '');
  await transact(store, (tx) => tx.put(feed, { hash: 'hash', createTime: 0 }));
  const source = { kind: 'channel', id: '' } as const;
  await chat.alertWindows.start(ann, { conversationId, id: 'w', source, durationSeconds: 3_600 });
  const job = await chat.sessions.opening.openOnCallToken(ann, 'ci');

  const { copy, checked } = await restored(store);
  const next = (await startChat({ store: copy, ...settings })).chat;
  await next.invitationSender.round();
  expect([
    await reasonOf(next.accounts.create({ username: 'eve', password, invitation: workspace.code })),
    await reasonOf(next.groups.join(cy, { invitation: channel.code })),
    await reasonOf(next.arrivals.look(mail.linkTo('sent@x.org'))),
    await reasonOf(next.resets.use(reset.code, password, '')),
  ]).toEqual(['SERVICE_INVITATION_ENDED', 'INVITATION_ENDED', 'EMAIL_INVITATION_ENDED', 'RESET_ENDED']);
  expect(mail.linksTo('queued@x.org')).toEqual([]);
  expect(await next.scim.access.check(scimToken)).toBe('former');
  expect(await copy.count(onCallTables.feed.range(ann.accountId))).toBe(0);
  expect(await next.alertWindows.list(ann)).toEqual([]);
  expect(await reasonOf(next.sessions.authenticate(bot.token))).toBe('none');
  expect(await reasonOf(next.sessions.authenticate(job.token))).toBe('SESSION_EXPIRED');

  expect(restoreNotes(checked.header, checked.revocable, false).json).toEqual({
    ended: {
      workspace_invitations: 1,
      channel_invitations: 1,
      email_invitations: 2,
      password_links: 1,
      scim_token: 1,
      calendar_feeds: 1,
      maintenance_windows: 1,
      on_call_tokens: 1,
    },
    kept: { bot_tokens: 1 },
  });
  expect(restoreNotes(checked.header, checked.revocable, true).lines.at(-1)).toContain(
    '1 bot token. Bots and incoming webhooks',
  );
});

it('a backup of 0.4.0 keeps its links, and the operator is told', async () => {
  const { store } = await storeInFolder();
  const { chat } = await startChat({ store });
  const { code } = await chat.invitations.create(operator, {
    role: 'member',
    maxUses: 1,
    expireTime: undefined,
  });
  await setSchema(store, 6);
  const { copy, checked } = await restored(store);
  const next = (await startChat({ store: copy })).chat;
  expect(await reasonOf(next.accounts.create({ username: 'eve', password, invitation: code }))).toBe('none');
  expect(restoreNotes(checked.header, checked.revocable, false).lines).toEqual([
    expect.stringContaining('repeat any later changes to them: 1 workspace invitation.'),
  ]);
});
