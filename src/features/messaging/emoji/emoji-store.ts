import type { Core } from '../../../chat/chat-host.js';
import {
  emojiMediaTypes,
  isEmojiName,
  maxCustomEmoji,
  maxEmojiBytes,
  maxEmojiSide,
  type CustomEmoji,
} from '../../../model/custom-emoji.js';
import { loadEmojiNames } from '../../../model/slack/emoji-names.js';
import { isId } from '../../../chat/context/ids.js';
import type { Caller, Page } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readFile } from '../files/stored-file.js';
import { assertNotSilenced, requireMember } from '../../../chat/people/restrictions.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { emojiUse } from '../../../chat/tables/file-tables.js';
import { emojiReasons } from './reasons.js';
import { emojiTables, type EmojiRecord } from './tables.js';

const pageSize = 1_000;

export type NewEmoji = Pick<CustomEmoji, 'name' | 'fileId'>;

/** The service's own emoji. Each is a row that refers to an ordinary file, and keeps that file from the collector. */
export class EmojiStore {
  constructor(private readonly core: Pick<Core, 'context' | 'service' | 'attachments'>) {}

  async add(caller: Caller, { name, fileId }: NewEmoji): Promise<void> {
    requireMember(caller);
    assertNotSilenced(caller);
    const { accountId } = caller;
    const existing =
      (await this.find(name)) ?? (await this.create({ name, fileId, creatorId: accountId }, accountId));
    if (existing && existing.fileId !== fileId) throw new ChatError(emojiReasons.EMOJI_NAME_TAKEN);
  }

  /** For an authorised import, whose files belong to `ownerId`. Returns whether the name existed. No file: only checks. */
  async addImported({ name, fileId }: NewEmoji, ownerId: string): Promise<boolean> {
    if (await this.find(name)) return true;
    return fileId !== '' && (await this.create({ name, fileId, creatorId: '' }, ownerId)) !== undefined;
  }

  async list({ accountId }: Caller, pageToken = ''): Promise<Page<CustomEmoji>> {
    if (pageToken !== '' && !isEmojiName(pageToken)) throw new ChatError('PAGE_TOKEN_INVALID');
    const rest = emojiTables.emoji.range().after(emojiTables.emoji.at(pageToken));
    const [rows] = await read(this.core.context.store, [rest.first(pageSize)]);
    const items = rows.map(({ record }): CustomEmoji => {
      const { name, fileId, creatorId } = record;
      return { name, fileId, own: creatorId === accountId };
    });
    return { items, nextPageToken: items[pageSize - 1]?.name ?? '' };
  }

  /** False if there is no such emoji. Throws ADMINISTRATORS_ONLY for somebody else's. */
  async remove(actor: Actor, name: string): Promise<boolean> {
    if (!isEmojiName(name)) throw new ChatError(emojiReasons.EMOJI_NAME_INVALID);
    return this.core.service.change({
      reads: [emojiTables.emoji.at(name)],
      apply: (tx, [emoji]) => {
        if (!emoji) return false;
        if (actor.kind !== 'account' || actor.accountId !== emoji.record.creatorId) {
          tx.staff.requireAdministrator(actor);
          tx.log(actor, { action: 'emoji.remove', before: name });
        }
        tx.delete(emoji);
        tx.delete(emojiTables.byFile.at(emoji.record.fileId, name));
        tx.put(emojiTables.head.at(), {});
        return true;
      },
    });
  }

  async has(name: string): Promise<boolean> {
    return (await readRow(this.core.context.store, emojiTables.emoji.at(name))) !== undefined;
  }

  async keepsFile(user: string, fileId: string): Promise<boolean> {
    if (user !== emojiUse) return false;
    const [rows] = await read(this.core.context.store, [emojiTables.byFile.range(fileId).first(1)]);
    return rows.length > 0;
  }

  /** Throws if no emoji can have this name. */
  private async find(name: string): Promise<EmojiRecord | undefined> {
    const { store } = this.core.context;
    if (!isEmojiName(name)) throw new ChatError(emojiReasons.EMOJI_NAME_INVALID);
    if ((await loadEmojiNames())(name) !== undefined) throw new ChatError(emojiReasons.EMOJI_NAME_TAKEN);
    return (await readRow(store, emojiTables.emoji.at(name)))?.record;
  }

  /** Returns the emoji that has taken the name meanwhile, if any. Concurrent additions can pass the limit by a few. */
  private async create(emoji: EmojiRecord, ownerId: string): Promise<EmojiRecord | undefined> {
    const { name, fileId } = emoji;
    await this.requirePicture(fileId, ownerId);
    if ((await this.core.context.store.count(emojiTables.emoji.range())) >= maxCustomEmoji)
      throw new ChatError(emojiReasons.EMOJI_TOO_MANY);
    await this.core.attachments.attach({ accountId: ownerId }, emojiUse, [fileId]);
    const place = emojiTables.emoji.at(name);
    return this.core.service.change({
      reads: [place],
      adds: true,
      apply: (tx, [existing]) => {
        if (existing) return existing.record;
        tx.put(place, emoji);
        tx.put(emojiTables.byFile.at(fileId, name), {});
        tx.put(emojiTables.head.at(), {});
        return undefined;
      },
    });
  }

  private async requirePicture(fileId: string, ownerId: string): Promise<void> {
    const file = isId(fileId) ? await readFile(this.core.context.store, fileId) : undefined;
    if (file?.record.ownerId !== ownerId) throw new ChatError('FILE_NOT_FOUND');
    const { state, type, size, width, height } = file.record;
    if (state !== 'complete') throw new ChatError('FILE_INCOMPLETE');
    if (!emojiMediaTypes.includes(type) || size > maxEmojiBytes || Math.max(width, height) > maxEmojiSide)
      throw new ChatError(emojiReasons.EMOJI_PICTURE_INVALID);
  }
}
