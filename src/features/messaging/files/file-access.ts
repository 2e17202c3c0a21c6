import { ownPicture } from '../../../chat/attachments/attachments.js';
import type { Core } from '../../../chat/chat-host.js';
import { ownsFile, reaches } from '../../../chat/context/reach.js';
import { checkConversationId, isId } from '../../../chat/context/ids.js';
import type { Caller, FileInfo } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { previewFor } from '../../../chat/membership/access.js';
import { emojiUse } from '../../../chat/tables/file-tables.js';
import type { FilePlace } from './files.js';
import { isGroupsPicture, isPersonsPicture } from './shown-pictures.js';
import { readFile, type StoredFile } from './stored-file.js';

/** Decides who may read a file (G11). */
export class FileAccess {
  constructor(private readonly core: Pick<Core, 'context' | 'accesses' | 'attachments' | 'views'>) {}

  /** `info`: as the message has it, which can have another name. Throws FILE_NOT_FOUND. */
  async find(
    caller: Caller,
    place: FilePlace,
  ): Promise<{ readonly file: StoredFile; readonly info?: FileInfo }> {
    const { fileId, message } = place;
    requireFileId(fileId);
    const conversationId = message?.conversationId ?? place.groupId;
    if (conversationId !== undefined && !reaches(caller, conversationId))
      throw new ChatError('FILE_NOT_FOUND');
    const info = message && (await this.inMessage(caller, fileId, message));
    const isShown = info !== undefined || (await this.isPicture(caller, place));
    const file = await readFile(this.core.context.store, fileId);
    const isElsewhere = (place.message ?? place.groupId ?? place.accountId) !== undefined;
    if (!file || !(isShown || (!isElsewhere && (await this.isReadableById(file, caller)))))
      throw new ChatError('FILE_NOT_FOUND');
    return { file, ...(info && { info }) };
  }

  private async isReadableById({ id, record }: StoredFile, caller: Caller): Promise<boolean> {
    const { attachments } = this.core;
    if (record.useTime === 0) return ownsFile(caller, record);
    return (await attachments.isKept(emojiUse, id)) || attachments.isKept(ownPicture(caller.accountId), id);
  }

  /** The file, if the caller can read this message and it has the file. */
  private async inMessage(
    caller: Caller,
    fileId: string,
    { conversationId, seq }: NonNullable<FilePlace['message']>,
  ): Promise<FileInfo | undefined> {
    checkConversationId(conversationId);
    const [found] =
      (await this.core.views.read(caller.accountId, conversationId, [seq], previewFor(caller))) ?? [];
    return found?.files?.find(({ id }) => id === fileId);
  }

  /** Everybody who is logged in can see the pictures of people, and members those of their groups. */
  private async isPicture(caller: Caller, { fileId, groupId, accountId }: FilePlace): Promise<boolean> {
    const { store } = this.core.context;
    if (accountId !== undefined) return isPersonsPicture(store, accountId, fileId);
    if (groupId === undefined) return false;
    await this.core.accesses.require(caller, groupId);
    return isGroupsPicture(store, groupId, fileId);
  }
}

export function requireFileId(id: string): void {
  if (!isId(id)) throw new ChatError('FILE_NOT_FOUND');
}
