import { PersonalService, SavedMessageSchema } from '../../api/holdfast/v1/personal_pb.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { decodeDraft, decodeOptionalMessage } from '../codec/decode.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Draft, MessageName, Page, PageRequest, SavedMessage, Section } from '../types.js';
import { ServiceClient } from './service-client.js';

const rpc = PersonalService.method;

/**
 * The API's methods for the user's private data, which all its devices share. All but `markAllRead` are
 * idempotent. They throw the same errors as the methods of `ChatClient`.
 */
export class PersonalClient extends ServiceClient {
  static of(client: ExtensibleClient): PersonalClient {
    return client.extend((failover) => new PersonalClient(failover));
  }

  /**
   * Marks the conversation as unread until the user reads it or sends a message to it. Does not move the read
   * cursor.
   */
  async markUnread(conversationId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.markUnread, { conversationId }, options);
  }

  /** Counts this message and the later ones as unread again. */
  async markUnreadFrom({ conversationId, seq }: MessageName, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.markUnread, { conversationId, fromSeq: seq }, options);
  }

  /**
   * Marks all conversations and threads as read, and returns the number of conversations that were unread. It is not
   * retried, because that would also mark later messages.
   */
  async markAllRead(options: RequestOptions = {}): Promise<number> {
    return (await this.once(rpc.markAllRead, {}, options)).conversationCount;
  }

  /** Pins or archives the conversation, or puts it back among the others. */
  async setSection(conversationId: string, section: Section, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setSection, { conversationId, section }, options);
  }

  /**
   * Saves a draft. `knownVersion`: the version on which the text is based; 0 if there was no draft. If
   * another device has changed the draft since, nothing is saved: `saved` is false, and `draft` is the other
   * device's. An empty text removes the draft.
   */
  async saveDraft(
    request: { readonly conversationId: string; readonly text: string; readonly knownVersion: number },
    options: RequestOptions = {},
  ): Promise<{ readonly draft: Draft; readonly saved: boolean }> {
    const { draft, saved } = await this.repeat(rpc.saveDraft, request, options);
    return { draft: decodeDraft(requiredField(draft)), saved };
  }

  /** `lastVersion`: a draft that is not listed and has a lower version was removed. */
  async listDrafts(
    request: PageRequest = {},
    options: RequestOptions = {},
  ): Promise<Page<Draft> & { readonly lastVersion: number }> {
    const reply = await this.repeat(rpc.listDrafts, request, options);
    return { items: reply.drafts.map(decodeDraft), ...pick(reply, 'nextPageToken', 'lastVersion') };
  }

  /** Saves a message for later, or removes it from the list with `remove`. */
  async saveMessage(
    request: MessageName & { readonly remove?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.saveMessage, request, options);
  }

  /** Most recently saved first. */
  async listSaved(request: PageRequest = {}, options: RequestOptions = {}): Promise<Page<SavedMessage>> {
    const { messages, nextPageToken } = await this.repeat(rpc.listSaved, request, options);
    const items = messages.map((saved) =>
      decodePlain(SavedMessageSchema, saved, { saveTime: 0, message: decodeOptionalMessage }),
    );
    return { items, nextPageToken };
  }
}
