import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { sentName, type SentKey, type SentRecord, type SentStorage } from '../client/rewind/sent-storage.js';
import { isEncrypted } from '../model/content/encryption.js';
import { contentSchema } from './outbox-folder.js';
import { fileFailure, namesIn, readPrivateFile, writePrivateFile } from './private-file.js';
import { accountPath } from './state-folder.js';

const nameSchema = z.object({ conversationId: z.string(), seq: z.number() });
const identitySchema = nameSchema.extend({ createTime: z.number() });
const recordSchema = identitySchema.extend({
  generation: z.number(),
  clientMessageId: z.string(),
  target: z.object({
    conversationId: z.string(),
    username: z.string().optional(),
    group: z.string().optional(),
  }),
  text: z.string(),
  fileNames: z.array(z.string()),
  replyTo: z.number().optional(),
  quietly: z.boolean().optional(),
  threadSeq: z.number().optional(),
  alsoToGroup: z.boolean().optional(),
  title: z.string().optional(),
  content: contentSchema.optional(),
  forward: nameSchema.optional(),
  referents: z.array(identitySchema).optional(),
});
const fileSchema = z.object({ version: z.literal(1), record: recordSchema });

/** The messages that an account has sent lately, one file for each. Throws StateError. */
export class SentFolder implements SentStorage {
  private readonly folder: string;

  constructor(stateFolder: string, accountId: string) {
    this.folder = accountPath(stateFolder, 'sent', accountId);
  }

  async keys(): Promise<readonly SentKey[]> {
    return (await namesIn(this.folder)).flatMap((name) => {
      const [, generation, seq, createTime, id] =
        /^(\d+)\.(\d+)\.(\d+)\.(.+)\.(?:json|encrypted)$/.exec(name) ?? [];
      if (id === undefined) return [];
      const conversationId = decodeURIComponent(id);
      return {
        generation: Number(generation),
        seq: Number(seq),
        createTime: Number(createTime),
        conversationId,
      };
    });
  }

  async get(key: SentKey): Promise<SentRecord | undefined> {
    const text = await readPrivateFile(this.path(key));
    try {
      return text === undefined ? undefined : fileSchema.parse(JSON.parse(text)).record;
    } catch {
      return undefined;
    }
  }

  /** A power failure may undo the latest changes. */
  async put(record: SentRecord): Promise<void> {
    await writePrivateFile(this.path(record), `${JSON.stringify({ version: 1, record })}\n`, { sync: false });
  }

  async remove(key: SentKey): Promise<void> {
    const path = this.path(key);
    await rm(path, { force: true }).catch((cause: unknown) => {
      throw fileFailure(path, 'removed', cause);
    });
  }

  async clear(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }

  /** True at most once per `interval` in milliseconds, for commands that share the work of `SentLog.refresh`. */
  async claimRefresh(now: number, interval: number): Promise<boolean> {
    const path = join(this.folder, 'refresh-time');
    const last = Number((await readPrivateFile(path)) ?? 0);
    if (now - last < interval) return false;
    if (!(await this.keys()).some(({ createTime }) => now - createTime >= interval)) return false;
    await writePrivateFile(path, `${now}\n`, { sync: false });
    return true;
  }

  private path(key: SentKey): string {
    const ending = isEncrypted(key.conversationId) ? 'encrypted' : 'json';
    return join(this.folder, `${encodeURIComponent(sentName(key))}.${ending}`);
  }
}
