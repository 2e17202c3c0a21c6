import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { PersonalService } from '../../api/holdfast/v1/personal_pb.js';
import { sections } from '../../wire/names.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeDraft, decodeMessage } from '../codec/decode.js';
import { encodePage } from '../codec/encode.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';
import type { Draft, Page, PageRequest, SavedMessage, Section } from '../types.js';

/**
 * The API's methods for the user's private data, which all its devices share. All but `markAllRead` are
 * idempotent. They throw the same errors as the methods of `ChatClient`.
 */
export class PersonalClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): PersonalClient {
    return client.extend((calls) => new PersonalClient(calls));
  }

  /**
   * Marks the conversation as unread until the user reads it or sends a message to it. Does not move the read
   * cursor.
   */
  async markUnread(conversationId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat((personal, call) => personal.markUnread({ conversationId }, call), options);
  }

  /** Counts this message and the later ones as unread again. Servers of 0.3.0 only mark the conversation. */
  async markUnreadFrom(
    { conversationId, seq }: { readonly conversationId: string; readonly seq: number },
    options: RequestOptions = {},
  ): Promise<void> {
    const query = { conversationId, fromSeq: BigInt(seq) };
    await this.repeat((personal, call) => personal.markUnread(query, call), options);
  }

  /**
   * Marks all conversations and threads as read, and returns the number of conversations that were unread. It is not
   * retried, because that would also mark later messages.
   */
  async markAllRead(options: RequestOptions = {}): Promise<number> {
    const reply = await this.#calls.once(
      ({ transport }, call) => createClient(PersonalService, transport).markAllRead({}, call),
      options,
    );
    return reply.conversationCount;
  }

  /** Pins or archives the conversation, or puts it back among the others. */
  async setSection(conversationId: string, section: Section, options: RequestOptions = {}): Promise<void> {
    const query = { conversationId, section: sections.valueOf(section) };
    await this.repeat((personal, call) => personal.setSection(query, call), options);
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
    const query = { ...request, knownVersion: BigInt(request.knownVersion) };
    const { draft, saved } = await this.repeat((personal, call) => personal.saveDraft(query, call), options);
    if (!draft) throw new Error('the server returned no draft');
    return { draft: decodeDraft(draft), saved };
  }

  /** `lastVersion`: a draft that is not listed and has a lower version was removed. */
  async listDrafts(
    request: PageRequest = {},
    options: RequestOptions = {},
  ): Promise<Page<Draft> & { readonly lastVersion: number }> {
    const query = encodePage(request);
    const reply = await this.repeat((personal, call) => personal.listDrafts(query, call), options);
    const { drafts, nextPageToken, lastVersion } = reply;
    return { items: drafts.map(decodeDraft), nextPageToken, lastVersion: Number(lastVersion) };
  }

  /** Saves a message for later, or removes it from the list with `remove`. */
  async saveMessage(
    request: { readonly conversationId: string; readonly seq: number; readonly remove?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    const { conversationId, seq, remove = false } = request;
    const query = { conversationId, seq: BigInt(seq), remove };
    await this.repeat((personal, call) => personal.saveMessage(query, call), options);
  }

  /** Most recently saved first. */
  async listSaved(request: PageRequest = {}, options: RequestOptions = {}): Promise<Page<SavedMessage>> {
    const query = encodePage(request);
    const reply = await this.repeat((personal, call) => personal.listSaved(query, call), options);
    const items = reply.messages.map(({ conversationId, seq, saveTime, message }) => ({
      conversationId,
      seq: Number(seq),
      saveTime: decodeTime(saveTime),
      ...(message && { message: decodeMessage(message) }),
    }));
    return { items, nextPageToken: reply.nextPageToken };
  }

  private async repeat<T>(
    call: (personal: Client<typeof PersonalService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(PersonalService, transport), options),
      rules,
    );
  }
}
