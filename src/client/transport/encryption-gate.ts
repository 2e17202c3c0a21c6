// Every request and event passes the gate. It keeps plain text out of encrypted conversations, and loads the code for
// encryption only when such a conversation turns up.
import type { DescMessage } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import type { SubscribeResponse } from '../../api/holdfast/v1/message_pb.js';
import { isEncrypted } from '../../model/content/encryption.js';
import type { Clock } from '../async/clock.js';
import { Listeners } from '../async/listeners.js';
import { ClientError } from '../client-error.js';
import { decrypted } from '../codec/decode-encrypted.js';
import { hasPlainText } from './plain-text.js';
import { isNumberedWrite } from './refuse-numbered-writes.js';

type Options = { readonly signal?: AbortSignal | undefined; readonly patience?: number | undefined };

/** Implemented by `Encryption`. */
export interface EncryptionLayer {
  /** Fills `decrypted`. Throws only errors that are worth a retry. */
  decrypt(messages: readonly api.Message[], options: Options): Promise<void>;
  /** Makes a request that needs keys, and returns its response. */
  request(method: string, fields: object, options: Options): Promise<object>;
  /** The members of a conversation have changed. Never throws. */
  noteMembers(conversationId: string, options: Options): Promise<void>;
  /** The user's keys or devices have changed. */
  noteKeys(): void;
}

/** For programs in which people type the names of conversations. Implemented by `EncryptedNames`. */
export interface NameGuard {
  /** Remembers the names of encrypted conversations in a response. */
  note(response: object, requestedId?: string): Promise<void>;
  /** Throws ENCRYPTED_NAME_MOVED if the name has meant another conversation that is encrypted. */
  check(name: string, conversationId: string): Promise<void>;
}

export type EncryptionLoader = {
  readonly load: () => Promise<EncryptionLayer>;
  /**
   * Milliseconds for which a response waits for its decryption, so that a slow device delays no other conversation.
   * Then its messages are 'pending', and `onChange` says when to load them again. Default: no limit.
   */
  readonly timeout?: number | undefined;
};

/** The methods that the layer carries out in an encrypted conversation. */
const layered =
  /^((Send|Edit)Message|ListVersions|AddMembers|PreviewUrgent|SearchMessages|GetFile|ListFiles)$/;
/** Milliseconds after which pending messages are loaded again, if no server could be reached for their keys. */
const retryDelay = 3_000;

export class EncryptionGate {
  /** Without it, messages stay 'locked', and sending to an encrypted conversation fails. */
  loader: EncryptionLoader | undefined;
  names: NameGuard | undefined;
  private loading: Promise<EncryptionLayer> | undefined;
  /** Conversations with messages that new keys could change. */
  private readonly unsettled = new Set<string>();
  private readonly listeners = new Listeners<string>();

  constructor(private readonly clock: Clock) {}

  /** Calls the listener with a conversation whose messages should be loaded again. Returns a function that removes it. */
  readonly onChange = (listener: (conversationId: string) => void): (() => void) =>
    this.listeners.add(listener);

  async layer(): Promise<EncryptionLayer> {
    if (!this.loader) throw refusal('ENCRYPTION_REQUIRED', "This program can't use encrypted conversations.");
    try {
      return await (this.loading ??= this.loader.load());
    } catch (error) {
      this.loading = undefined;
      throw error;
    }
  }

  /** `send` makes the request as it is. */
  async request<T extends object>(
    method: string,
    fields: object,
    {
      isRewound,
      schema,
      ...options
    }: Options & { readonly isRewound?: boolean | undefined; readonly schema: DescMessage },
    send: () => Promise<T>,
  ): Promise<T> {
    const id = encryptedIdIn(schema, fields);
    const isInside = id !== undefined;
    if (isInside && layered.test(method)) {
      if (isRewound && isNumberedWrite(method, fields)) throw ClientError.messageRewound();
      return (await (await this.layer()).request(method, fields, options)) as T;
    }
    // A forward to an unencrypted conversation could carry the decrypted text.
    const { forwardConversationId } = fields as { readonly forwardConversationId?: string };
    if (isInside ? hasPlainText(method, schema, fields) : isEncrypted(forwardConversationId))
      throw refusal('ENCRYPTION_EXCLUDES', "This isn't available in end-to-end encrypted conversations.");
    const response = await send();
    if (this.names) await this.names.note(response, id);
    const messages = messagesIn(response);
    // A server could pass off a plain message as one of this conversation.
    if (isInside && /^(List|Get)/.test(method)) for (const one of messages) one.conversationId = id;
    await this.decrypt(messages, options);
    return response;
  }

  /** Returns a promise only if the event has to wait. */
  receive({ event }: SubscribeResponse, signal: AbortSignal): Promise<void> | undefined {
    if (event.case === 'conversation') void this.names?.note({ conversation: event.value });
    if (event.case === 'personal' && event.value.encryption) this.retry();
    if (event.case === 'message' && event.value.event && isEncrypted(event.value.conversationId))
      void this.noteMembers(event.value.conversationId, { signal });
    return this.decrypt(messagesIn(event.value), { signal });
  }

  /** Lets the device remember who has left, which a server could hide later. Never throws. */
  async noteMembers(conversationId: string, options: Options): Promise<void> {
    const layer = await this.layer().catch(() => undefined);
    await layer?.noteMembers(conversationId, options);
  }

  /** Has messages decrypted again that were unreadable or unconfirmed, also in these conversations. */
  retry(conversationIds: readonly string[] = []): void {
    const all = new Set([...this.unsettled, ...conversationIds]);
    this.unsettled.clear();
    void Promise.resolve(this.loading)
      .then((layer) => layer?.noteKeys())
      .catch(() => undefined)
      .then(() => {
        for (const id of all) this.listeners.call(id);
      });
  }

  decrypt(all: readonly api.Message[], options: Options): Promise<void> | undefined {
    const messages = all.filter(
      ({ conversationId, ciphertext }) => ciphertext !== '' && isEncrypted(conversationId),
    );
    return messages.length > 0 && this.loader
      ? this.decryptInTime(messages, options, this.loader)
      : undefined;
  }

  private async decryptInTime(
    messages: readonly api.Message[],
    options: Options,
    { timeout }: EncryptionLoader,
  ): Promise<void> {
    for (const message of messages) decrypted.set(message, { encryption: 'pending' });
    const finished = this.layer().then(
      async (layer) => layer.decrypt(messages, options),
      () => {
        for (const message of messages) decrypted.set(message, { encryption: 'unavailable' });
      },
    );
    if (timeout === undefined) await finished;
    else {
      const done = new AbortController();
      const settled = finished
        .catch(async () => this.clock.wait(retryDelay, options.signal))
        .then(() => done.abort());
      await this.clock.wait(timeout, done.signal);
      const late = done.signal.aborted ? [] : messages.map(({ conversationId }) => conversationId);
      const pending = messages.filter((one) => decrypted.get(one)?.encryption === 'pending');
      void settled.then(() => {
        for (const id of new Set([...late, ...pending.map((one) => one.conversationId)]))
          this.listeners.call(id);
      });
    }
    for (const message of messages)
      if (decrypted.get(message)?.encryption !== 'confirmed') this.unsettled.add(message.conversationId);
  }
}

/** The encrypted conversation that a request names: directly, in a oneof, or in a field such as `place`. */
function encryptedIdIn(schema: DescMessage, fields: object): string | undefined {
  for (const { localName } of schema.members) {
    const value = Reflect.get(fields, localName) as
      | { readonly case?: string; readonly value?: unknown; readonly conversationId?: unknown }
      | undefined;
    const nested = value?.case === 'conversationId' ? value.value : value?.conversationId;
    const id: unknown = localName === 'conversationId' ? value : nested;
    if (typeof id === 'string' && isEncrypted(id)) return id;
  }
  return undefined;
}

/** The chat messages anywhere in a response. */
export function messagesIn(value: unknown, found: api.Message[] = []): api.Message[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return found;
  if (Reflect.get(value, '$typeName') === 'holdfast.v1.Message') found.push(value as api.Message);
  else for (const part of Object.values(value)) messagesIn(part, found);
  return found;
}

function refusal(reason: string, message: string): ClientError {
  return new ClientError(Code.FailedPrecondition, reason, message);
}
