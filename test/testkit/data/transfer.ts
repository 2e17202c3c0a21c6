import { randomBytes } from 'node:crypto';
import { onTestFinished } from 'vitest';
import type { Caller, Conversation } from '../../../src/chat/context/types.js';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import type { Line } from '../../../src/export-format/export-line.js';
import { Tally } from '../../../src/export-format/tally.js';
import {
  importStore,
  type ImportOptions,
  type ImportOutcome,
} from '../../../src/data/export/read/import-store.js';
import { checkExport } from '../../../src/data/export/read/read-export.js';
import { exportStore, type ExportOptions } from '../../../src/data/export/write/export-store.js';
import { writeExport } from '../../../src/data/export/write/write-export.js';
import type { Chat } from '../../../src/features/create-chat.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { LmdbStore } from '../../../src/storage/lmdb/lmdb-store.js';
import { allPages, login } from '../domain/test-chat.js';
import { temporaryFolder } from '../temporary-folder.js';

/** Tests need not wait for a store that is only said to be out of reach. */
export const noWait = () => Promise.resolve();

/** An empty store with the newest schema, which is closed with its test. */
export async function openStore(): Promise<Store> {
  const store = await LmdbStore.open({ folder: await temporaryFolder() });
  onTestFinished(() => store.close());
  await raiseSchema(store);
  return store;
}

/** Of a store that nobody writes to meanwhile, or of a moment. */
export async function exportText(
  store: Pick<Store, 'read'>,
  options: Pick<ExportOptions, 'pageSize' | 'contents'> = {},
): Promise<string> {
  let text = '';
  const lines = exportStore(store, { now: () => 1_700_000_000_000, wait: noWait, ...options });
  await writeExport(lines, (part) => {
    text += part;
    return Promise.resolve();
  });
  return text;
}

/** A text as a file gives it, in chunks of some bytes. */
export async function* chunksOf(text: string | Uint8Array, size = 1_000): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

export async function importText(
  store: Store,
  text: string,
  options: Partial<ImportOptions> = {},
): Promise<ImportOutcome> {
  const open = () => chunksOf(text);
  const random = (count: number) => randomBytes(count);
  const checked = await checkExport(open());
  return importStore(store, { open, checked, random, wait: noWait, ...options });
}

/** What an export says, without when it was made. */
export function bodyOf(text: string): string[] {
  return text.trim().split('\n').slice(1, -1);
}

/** Lines with a last line that is right for them. */
export function sealed(lines: readonly Line[]): string {
  const tally = new Tally();
  for (const line of lines) tally.add(line, `${JSON.stringify(line)}\n`);
  return [...lines, tally.trailer()].map((line) => `${JSON.stringify(line)}\n`).join('');
}

const page = { pageSize: 3 };
const kinds = ['direct', 'group'] as const;

/** What a group's members are told of it; `null` for what only some may know. */
async function groupAnswers(chat: Chat, caller: Caller, { id: conversationId, group }: Conversation) {
  if (!group) return undefined;
  const list = async (banned: boolean) =>
    allPages((pageToken) =>
      chat.groups.listMembers(caller, { ...page, pageToken, conversationId, pattern: '*', banned }),
    );
  return {
    members: await list(false),
    banned: group.role === 'member' ? null : await list(true),
    invitations: await chat.groups.listInvitations(caller, conversationId),
  };
}

/** Everything that the API answers to people who log in, but their sessions. */
export async function answersOf(chat: Chat, usernames: readonly string[]) {
  const answers = [];
  for (const username of usernames) {
    const caller = await login(chat, username);
    const conversations = await allPages((pageToken) =>
      chat.conversations.list(caller, { ...page, pageToken, kinds }),
    );
    const groups = [];
    for (const conversation of conversations) groups.push(await groupAnswers(chat, caller, conversation));
    const histories = [];
    for (const { id } of conversations) {
      const query = { ...page, target: { conversationId: id }, beforeSeq: undefined, afterSeq: undefined };
      histories.push(await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken })));
    }
    answers.push({
      account: await chat.accounts.get(username),
      accounts: await allPages((pageToken) => chat.accounts.list({ ...page, pattern: '*', pageToken })),
      conversations,
      groups,
      histories,
      open: await allPages((pageToken) => chat.groups.list(caller, { ...page, pattern: '*', pageToken })),
      unread: await allPages((pageToken) => chat.messages.listUnread(caller, { ...page, pageToken, kinds })),
    });
  }
  return answers;
}
