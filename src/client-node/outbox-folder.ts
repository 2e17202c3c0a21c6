import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { isFiledAsChange, type OutboxRecord, type OutboxStorage } from '../client/outbox/outbox-storage.js';
import { isFound } from '../client/rules/conversation-names.js';
import { isEncrypted } from '../model/content/encryption.js';
import { isMissing, namesIn, readPrivateFile, removePrivateFile, writePrivateFile } from './private-file.js';
import { StateError } from './state-error.js';
import { accountPath } from './state-folder.js';

const messageFields = { conversationId: z.string(), seq: z.number() };
const baseSchema = z.object({ editTime: z.number().optional(), clientEditId: z.string().optional() });
export const contentSchema = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('poll'),
    question: z.string(),
    single: z.boolean(),
    options: z.array(z.object({ id: z.number().exactOptional(), text: z.string() })),
  }),
  z.object({
    type: z.literal('call'),
    video: z.boolean(),
    outcome: z.enum(['completed', 'missed', 'declined']).exactOptional(),
    seconds: z.number().exactOptional(),
  }),
  z.object({
    type: z.literal('urgent'),
    mode: z.enum(['any', 'each']),
    to: z.array(z.string()).exactOptional(),
  }),
]);
const changeSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('edit'),
    ...messageFields,
    text: z.string(),
    content: contentSchema.optional(),
    base: baseSchema.optional(),
  }),
  z.object({ kind: z.literal('vote'), ...messageFields, optionId: z.number(), remove: z.boolean() }),
  z.object({ kind: z.literal('react'), ...messageFields, emoji: z.string(), remove: z.boolean() }),
  z.object({
    kind: z.literal('delete'),
    conversationId: z.string(),
    seqs: z.array(z.number()),
    forEveryone: z.boolean(),
  }),
]);

const recordSchema = z.object({
  key: z.string(),
  order: z.number(),
  clientMessageId: z.string(),
  target: z.union([
    z.object({
      conversationId: z.string(),
      username: z.string().optional(),
      group: z.string().optional(),
    }),
    z.object({ group: z.string() }),
    z.object({ username: z.string() }),
  ]),
  text: z.string(),
  addTime: z.number(),
  knownSeq: z.number().optional(),
  generation: z.number().optional(),
  referents: z.array(z.object({ ...messageFields, createTime: z.number() })).optional(),
  tried: z.boolean(),
  replyTo: z.number().optional(),
  quietly: z.boolean().optional(),
  threadSeq: z.number().optional(),
  alsoToGroup: z.boolean().optional(),
  title: z.string().optional(),
  content: contentSchema.optional(),
  forward: z.object({ conversationId: z.string(), seq: z.number() }).optional(),
  files: z
    .array(
      z.object({
        name: z.string(),
        size: z.number(),
        clientFileId: z.string(),
        keepDetails: z.boolean().optional(),
        kind: z
          .union([
            z.object({ type: z.literal('voice'), seconds: z.number(), waveform: z.array(z.number()) }),
            z.object({ type: z.literal('sticker'), id: z.string(), mood: z.string().exactOptional() }),
          ])
          .nullish(),
        stickerFileId: z.string().optional(),
      }),
    )
    .optional(),
  earlier: z.array(z.string()).optional(),
  followsUrgent: z.boolean().optional(),
  change: changeSchema.optional(),
  refusal: z.object({ reason: z.string(), message: z.string() }).optional(),
});

const fileSchema = z.object({ version: z.literal(1), record: recordSchema });

const endings = { message: '.json', change: '.change', encrypted: '.encrypted' };
const kinds = ['encrypted', 'message', 'change'] as const;
/** Milliseconds after which an unfinished file counts as abandoned. */
const leftAlone = 3_600_000;

/**
 * The outbox of one account, one file for each entry. Several processes can add and remove entries at the same time
 * without waiting for each other. A crash can only lose the entry that is being written. Throws StateError.
 */
export class OutboxFolder implements OutboxStorage {
  private readonly folder: string;
  /** The folders that have files once the account has met encryption on this machine. */
  private readonly signs: readonly string[];

  constructor(stateFolder: string, accountId: string) {
    this.signs = (['keys', 'names'] as const).map((kind) => accountPath(stateFolder, kind, accountId));
    this.folder = accountPath(stateFolder, 'outbox', accountId);
  }

  async load(): Promise<readonly OutboxRecord[]> {
    const names = await namesIn(this.folder);
    await this.tidy(names.filter((name) => name.endsWith('.new')));
    const files = kinds.flatMap((kind) => names.filter((name) => name.endsWith(endings[kind])));
    const records = await Promise.all(files.map((name) => this.read(join(this.folder, name))));
    // A crash while an entry is moved can leave two files. The one for `get` counts.
    const found = records.filter((record) => record !== undefined);
    return found.filter(({ key }, i) => !found.some((one, j) => one.key === key && j < i));
  }

  async get(key: string): Promise<OutboxRecord | undefined> {
    // Another process may move the entry between two reads.
    for (const kind of [...kinds, 'encrypted'] as const) {
      const record = await this.read(this.path(key, kind));
      if (record) return record;
    }
    return undefined;
  }

  private async read(path: string): Promise<OutboxRecord | undefined> {
    const text = await readPrivateFile(path);
    if (text === undefined) return undefined;
    try {
      return fileSchema.parse(JSON.parse(text)).record;
    } catch (cause) {
      throw new StateError(
        `${path} is damaged. It contains an unsent message. Move it to another folder to continue.`,
        {
          cause,
        },
      );
    }
  }

  async put(record: OutboxRecord): Promise<void> {
    const { target } = record;
    // Programs without groups then report a username that does not exist, instead of a damaged file.
    const stored = isFound(target) ? target : { ...target, username: target.group };
    const text = JSON.stringify({ version: 1, record: { ...record, target: stored } }, null, 2);
    const usual = isFiledAsChange(record) ? 'change' : 'message';
    const isHidden = await this.mayBeEncrypted(record);
    await writePrivateFile(this.path(record.key, isHidden ? 'encrypted' : usual), `${text}\n`);
    if (isHidden) await this.removeAs(record.key, usual);
  }

  async remove(key: string): Promise<void> {
    for (const kind of kinds.toReversed()) await this.removeAs(key, kind);
  }

  private async removeAs(key: string, kind: keyof typeof endings): Promise<void> {
    if (await this.has(key, kind)) await removePrivateFile(this.path(key, kind));
  }

  private async has(key: string, kind: keyof typeof endings): Promise<boolean> {
    return stat(this.path(key, kind)).then(
      () => true,
      (error: unknown) => !isMissing(error),
    );
  }

  /** Any name that is still to be looked up may turn out to be encrypted. An entry never moves back. */
  private async mayBeEncrypted({ key, target, change, forward }: OutboxRecord): Promise<boolean> {
    if ([target, change, forward].some((one) => isEncrypted(one?.conversationId))) return true;
    if (await this.has(key, 'encrypted')) return true;
    return !isFound(target) && (await Promise.all(this.signs.map(namesIn))).flat().length > 0;
  }

  /** Removes all entries. */
  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }

  /** Removes unfinished files of processes that have died. Younger files may still be written. */
  private async tidy(names: readonly string[]): Promise<void> {
    for (const name of names) {
      const path = join(this.folder, name);
      const found = await stat(path).catch(() => undefined);
      if (found && Date.now() - found.mtimeMs > leftAlone) await rm(path, { force: true });
    }
  }

  private path(key: string, kind: keyof typeof endings): string {
    return join(this.folder, `${key}${endings[kind]}`);
  }
}
