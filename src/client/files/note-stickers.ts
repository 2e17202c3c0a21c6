import { Code } from '@connectrpc/connect';
import { soleKind } from '../../model/content/sole-kind.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { allPages } from '../rpc/all-pages.js';
import type { RequestOptions } from '../transport/failover.js';
import type { FileClient } from './file-client.js';
import type { FilePlace } from './file-transfer.js';
import type { PersonalSticker } from './personal-sticker.js';

export type FileLookup = Pick<FileClient<never>, 'get' | 'list'>;

type Note = PersonalSticker & { readonly place: { readonly conversationId: string; readonly seq: number } };

/** The user's stickers as version 0.3 has them: notes to oneself that are a sticker and nothing else. */
export class NoteStickers {
  constructor(
    private readonly client: ChatClient,
    private readonly files: FileLookup,
    private readonly username: string,
  ) {}

  async list(options: RequestOptions): Promise<readonly PersonalSticker[]> {
    return [...new Map((await this.notes(options)).map((note) => [note.kind.id, note])).values()];
  }

  async add(place: FilePlace, options: RequestOptions): Promise<boolean> {
    const { client, username } = this;
    const { fileId, conversationId, seq } = place;
    const notes = await this.notes(options);
    if (notes.some(({ file }) => file.id === fileId)) return false;
    const { kind } = await this.files.get(place, options);
    if (kind?.type !== 'sticker')
      throw new ClientError(Code.InvalidArgument, 'FILE_KIND_INVALID', "This file isn't a sticker.");
    if (notes.some((note) => note.kind.id === kind.id)) return false;
    if (conversationId && seq) {
      const [message] = await client.changes.get({ conversationId, seqs: [seq] }, options);
      // The forward would have the text and the other files too, and so be no sticker.
      if (message && !soleKind(message)) {
        const problem =
          'Until all servers are upgraded, you can only add stickers that were sent on their own.';
        throw new ClientError(Code.FailedPrecondition, 'UPGRADE_UNFINISHED', problem);
      }
    }
    const source = conversationId && seq ? { forward: { conversationId, seq } } : { fileIds: [fileId] };
    await client.sendMessage(
      { target: { username }, text: '', clientMessageId: client.random.id(), ...source },
      options,
    );
    return true;
  }

  async remove(stickerId: string, options: RequestOptions): Promise<void> {
    for (const { kind, place } of await this.notes(options)) {
      const request = { conversationId: place.conversationId, seqs: [place.seq], forEveryone: true };
      if (kind.id === stickerId) await this.client.deleteMessages(request, options);
    }
  }

  /** Latest first, with all copies. */
  private async notes(options: RequestOptions): Promise<readonly Note[]> {
    const { client, username } = this;
    const { id: conversationId, headSeq } = await client.getConversation(
      { username },
      { ...options, unopened: true },
    );
    if (headSeq === 0) return [];
    const sent = await allPages(async (page) => this.files.list({ conversationId, ...page }, options));
    const notes: Note[] = [];
    let readFrom = Infinity;
    for (const candidate of sent) {
      if (candidate.seq >= readFrom || candidate.files[0]?.kind?.type !== 'sticker') continue;
      // The list of files does not say which messages have a text.
      const request = { target: { conversationId }, beforeSeq: candidate.seq + 1, pageSize: 200 };
      for (const { seq, withoutText, files: [file, second] = [] } of (
        await client.listMessages(request, options)
      ).items) {
        readFrom = seq;
        if (withoutText && !second && file?.kind?.type === 'sticker')
          notes.push({ kind: file.kind, file, place: { fileId: file.id, conversationId, seq } });
      }
    }
    return notes;
  }
}
