// Exports of other chats for tests, and what people see of them afterwards.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { crc32, deflateRawSync } from 'node:zlib';
import { expect } from 'vitest';
import type { Caller, Conversation, Message } from '../../../src/chat/context/types.js';
import { printReport } from '../../../src/cli/commands/import/import-report.js';
import {
  importHistory,
  type HistoryImportOptions,
  type ImportReport,
} from '../../../src/data/importers/import-history.js';
import { readSource } from '../../../src/data/importers/read-source.js';
import { sourceKindOf } from '../../../src/data/importers/source/source-kind.js';
import type { Chat } from '../../../src/features/create-chat.js';
import type { ImportTarget } from '../../../src/model/imports.js';
import { operator } from '../domain/admin.js';
import { allPages, login, password } from '../domain/test-chat.js';
import { temporaryFolder } from '../temporary-folder.js';

/** Contents by name. What is neither a text nor bytes is written as JSON. */
export type Files = Readonly<Record<string, unknown>>;

/** Seconds since 1970, well before the clock of `startChat`. */
export const epoch = 1_600_000_000;
export const kinds = ['direct', 'group'] as const;

function bytesOf(content: unknown): Buffer {
  return Buffer.isBuffer(content)
    ? content
    : Buffer.from(typeof content === 'string' ? content : JSON.stringify(content));
}

export async function folderOf(files: Files): Promise<string> {
  const folder = await temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), bytesOf(content));
  }
  return folder;
}

/** As Slack writes it: the names are in UTF-8, without the flag that says so. */
export function zipBytes(files: Files, encoding: BufferEncoding = 'utf8'): Buffer {
  const [bodies, directory]: [Buffer[], Buffer[]] = [[], []];
  let offset = 0;
  const numbers = (...fields: readonly (readonly [value: number, bytes: number])[]) =>
    Buffer.concat(
      fields.map(([value, bytes]) => Buffer.from(new Uint32Array([value]).buffer).subarray(0, bytes)),
    );
  for (const [path, content] of Object.entries(files)) {
    const [name, plain] = [Buffer.from(path, encoding), bytesOf(content)];
    const packed = deflateRawSync(plain);
    const about = numbers(
      [20, 2],
      [0, 2],
      [8, 2],
      [0, 4],
      [crc32(plain), 4],
      [packed.length, 4],
      [plain.length, 4],
      [name.length, 2],
      [0, 2],
    );
    const body = Buffer.concat([numbers([0x04034b50, 4]), about, name, packed]);
    directory.push(
      numbers([0x02014b50, 4], [20, 2]),
      about,
      numbers([0, 2], [0, 4], [0, 4], [offset, 4]),
      name,
    );
    bodies.push(body);
    offset += body.length;
  }
  const list = Buffer.concat(directory);
  return Buffer.concat([
    ...bodies,
    list,
    numbers(
      [0x06054b50, 4],
      [0, 4],
      [bodies.length, 2],
      [bodies.length, 2],
      [list.length, 4],
      [offset, 4],
      [0, 2],
    ),
  ]);
}

export async function zipOf(files: Files): Promise<string> {
  return join(await folderOf({ 'export.zip': zipBytes(files) }), 'export.zip');
}

export function ts(second: number): string {
  return `${epoch + second}.000100`;
}

export function said(second: number, user: string, text: string, more: object = {}): object {
  return { type: 'message', ts: ts(second), user, text, ...more };
}

/** Three people with a public and a private channel, and a direct conversation. `days`: further files, or other ones. */
export function slackTeam(days: Files = {}): Files {
  return {
    'users.json': [
      { id: 'UI', name: 'ida', is_admin: true, profile: { real_name: 'Ida Näs', email: 'ida@example.com' } },
      { id: 'UJ', name: 'jon', profile: {} },
      { id: 'UK', name: 'kim', profile: {} },
    ],
    'channels.json': [
      {
        id: 'C1',
        name: 'deck',
        created: epoch,
        creator: 'UJ',
        members: ['UI', 'UJ', 'UK'],
        topic: { value: 'Ropes &amp; sails' },
      },
    ],
    'groups.json': [{ id: 'G1', name: 'bridge', created: epoch, creator: 'UI', members: ['UI', 'UJ'] }],
    'dms.json': [{ id: 'D1', members: ['UI', 'UJ'] }],
    'deck/2020-09-13.json': [said(1, 'UI', 'ahoy'), said(2, 'UJ', 'hello')],
    'bridge/2020-09-13.json': [said(3, 'UI', 'the course')],
    'D1/2020-09-13.json': [said(4, 'UJ', 'a secret'), said(5, 'UI', 'kept')],
    ...days,
  };
}

/** `lines`: the contents of the lines, by their type. */
export function mattermostExport(lines: Readonly<Record<string, readonly unknown[]>>): Files {
  const all = Object.entries({ version: [1], ...lines }).flatMap(([type, some]) =>
    some.map((one) => JSON.stringify({ type, [type]: one })),
  );
  return { 'import.jsonl': all.join('\n') };
}

export function printed(report: ImportReport): string {
  const lines: string[] = [];
  printReport({ print: (line) => void lines.push(line) }, report);
  return lines.join('\n');
}

/** Imports a file or a folder, and checks that the numbers of the report add up. */
export async function move(
  target: Chat | ImportTarget,
  path: string,
  options: Partial<HistoryImportOptions> = {},
): Promise<ImportReport> {
  const kind = await sourceKindOf(path);
  if (kind === undefined || kind === 'table') throw new Error(`${path} is no export`);
  const common = { signal: new AbortController().signal, onProgress: () => undefined };
  // So short that even small exports are sorted through the temporary file.
  const read = await readSource(path, kind, { ...common, runLength: 2_000 });
  try {
    const settings = { ...common, same: [], separate: [], closed: false, dryRun: false, ...options };
    const report = await importHistory(
      read,
      'imports' in target ? target.imports.as(operator) : target,
      settings,
    );
    for (const { inFile, added, there, leftOut } of report.conversations.flatMap(({ tally }) =>
      Object.values(tally.counts),
    ))
      expect(added + there + leftOut).toBe(inFile);
    return report;
  } finally {
    read.close();
  }
}

export function total(
  { conversations }: ImportReport,
  kind: 'messages' | 'reactions' | 'files' | 'members',
  field: 'added' | 'there',
): number {
  return conversations.reduce((sum, { tally }) => sum + tally.counts[kind][field], 0);
}

/** Such as "#deck: 2 messages notice". */
export function leftOut({ conversations }: ImportReport): string[] {
  return conversations
    .flatMap(({ label, tally }) =>
      tally.leftOut.map(({ count, kind, why }) => `${label}: ${count} ${kind} ${why}`),
    )
    .sort();
}

/** Sets the first password of an imported account through a link, and logs in. */
export async function claim(chat: Chat, username: string): Promise<Caller> {
  const { code } = await chat.resets.create(operator, username);
  await chat.resets.use(code, password, '');
  return login(chat, username);
}

export type Seen = Conversation & {
  readonly messages: readonly Message[];
  readonly lines: readonly string[];
};

/** A person's conversations by their titles. `lines`: "author: text" of each message that is no event. */
export async function seenBy(chat: Chat, caller: Caller): Promise<Record<string, Seen>> {
  const seen: Record<string, Seen> = {};
  for (const one of await allPages((pageToken) =>
    chat.conversations.list(caller, { pageSize: 100, pageToken, kinds }),
  )) {
    const query = {
      pageSize: 200,
      target: { conversationId: one.id },
      beforeSeq: undefined,
      afterSeq: undefined,
    };
    const all = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
    const messages = all.filter(({ event }) => !event).sort((a, b) => a.seq - b.seq);
    seen[one.title] = { ...one, messages, lines: messages.map(({ sender, text }) => `${sender}: ${text}`) };
  }
  return seen;
}
