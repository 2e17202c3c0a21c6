import { Code } from '@connectrpc/connect';
import { ClientError, hasReason } from '../client-error.js';
import type { FileClient, NewFile } from '../files/file-client.js';

/** A file of a message in the outbox: plain data. Its content is kept beside the outbox. */
export type WaitingFile = NewFile & {
  readonly size: number;
  /** The file of one of the user's stickers. The content is only uploaded if the user no longer has that sticker. */
  readonly stickerFileId?: string | undefined;
};

/** Where the outbox has its files. */
export interface OutboxFiles {
  /**
   * Returns the id of the complete file. Throws ClientError. `onSent` is called about once for each percent, with
   * the number of bytes that were sent so far. It can become lower after an interruption.
   */
  upload(
    file: WaitingFile,
    options: {
      readonly signal: AbortSignal;
      readonly onSent: (sent: number) => void;
      /** Missing for a direct conversation that is named by a username. */
      readonly conversationId?: string | undefined;
    },
  ): Promise<string>;
  /** The content of this file is no longer needed. */
  remove(file: WaitingFile): Promise<void>;
}

/** The content of waiting files, by `clientFileId`. Several processes or tabs can use it at the same time. */
export interface PersistedBlobs<Content> {
  /** Returns undefined if there is none. */
  get(id: string): Promise<Content | undefined>;
  /** Does nothing if there is none. */
  remove(id: string): Promise<void>;
  /** Makes sure that the content outlasts a power failure, because its message has to wait. */
  sync?(id: string): Promise<void>;
}

/**
 * Files whose content is kept on this machine until their message is sent. Programs add the content before
 * they add the message. `patience`: as in `RequestOptions`.
 */
export class PersistedFiles<Content extends { readonly size: number }> implements OutboxFiles {
  /** Ids of unfinished uploads by `clientFileId`. */
  private readonly begun = new Map<string, string>();

  constructor(
    private readonly calls: FileClient<Content>,
    private readonly contents: PersistedBlobs<Content>,
    private readonly patience?: number,
  ) {}

  async upload(
    { size, stickerFileId, ...file }: WaitingFile,
    { signal, onSent, conversationId }: Parameters<OutboxFiles['upload']>[1],
  ): Promise<string> {
    if (stickerFileId !== undefined && (await this.isStored(stickerFileId, signal))) return stickerFileId;
    const content = await this.contents.get(file.clientFileId);
    if (content?.size !== size) {
      const message = `${file.name} is no longer stored on this device. Add it again.`;
      throw new ClientError(Code.FailedPrecondition, 'FILE_UNUSABLE', message);
    }
    let told = -1;
    const onProgress = (sent: number) => {
      const percent = Math.floor((sent / size) * 100);
      if (percent !== told) onSent(sent);
      told = percent;
    };
    const { patience } = this;
    const onBegun = (id: string) => this.begun.set(file.clientFileId, id);
    try {
      const request = { ...file, content, conversationId, onProgress, onBegun };
      const { id } = await this.calls.upload(request, { signal, patience });
      this.begun.delete(file.clientFileId);
      return id;
    } catch (error) {
      await this.contents.sync?.(file.clientFileId);
      throw error;
    }
  }

  async remove({ clientFileId }: WaitingFile): Promise<void> {
    await this.contents.remove(clientFileId);
    // Otherwise it would take some of the user's space for a day.
    const id = this.begun.get(clientFileId);
    if (id !== undefined) await this.calls.delete(id, { patience: this.patience });
  }

  private async isStored(fileId: string, signal: AbortSignal): Promise<boolean> {
    try {
      return (await this.calls.get({ fileId }, { signal, patience: this.patience })).complete;
    } catch (error) {
      if (hasReason(error, 'FILE_NOT_FOUND')) return false;
      throw error;
    }
  }
}
