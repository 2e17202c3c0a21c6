import { Code } from '@connectrpc/connect';
import type { Encrypted } from '../../api/holdfast/v1/content_pb.js';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import {
  MessageService,
  type EditMessageRequest,
  type SendMessageRequest,
} from '../../api/holdfast/v1/message_pb.js';
import { TeamService } from '../../api/holdfast/v1/team_pb.js';
import { encryptionLimits } from '../../model/content/encryption.js';
import { aliasesOfAll, mentionedIn, online } from '../../model/markup/mentions.js';
import type { PlainFields } from '../../wire/encode-plain.js';
import { ClientError, hasReason } from '../client-error.js';
import { requiredField } from '../codec/required-field.js';
import { checkText } from '../rules/text-validation.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Device } from './device.js';
import type { EncryptedFiles } from './encrypted-files.js';
import { encryptionError, untilCurrent } from './errors.js';
import type { KeySharing } from './key-sharing.js';
import type { MemberView } from './members.js';
import type { MessageReader } from './message-reader.js';
import { messageType, type Payload } from './payload.js';

type Draft = Omit<Payload, 'senderId' | 'generation' | 'roster'>;

const rpc = MessageService.method;

/** Sends and edits encrypted messages. Only the fields that are named here reach a server. */
export class MessageWriter {
  constructor(
    private readonly device: Device,
    private readonly sharing: KeySharing,
    private readonly reader: MessageReader,
    private readonly files: EncryptedFiles,
  ) {}

  async send(request: PlainFields<SendMessageRequest>, options: RequestOptions): Promise<api.Message> {
    const { device } = this;
    const { target, text = '', clientMessageId = '', fileIds = [], content, knownSeq } = request;
    const { replyToSeq, replyQuietly, threadSeq, alsoToGroup } = request;
    const conversationId = target?.value ?? '';
    if (request.forwardConversationId || request.title || (content && content.type?.case !== 'urgent'))
      throw encryptionError('ENCRYPTION_EXCLUDES');
    if (text !== '' || fileIds.length === 0) checkText(text);
    // Numbers mean other messages after a restore.
    const pinned = device.failover.pinGeneration();
    const envelope = { target, clientMessageId, knownSeq, replyToSeq, replyQuietly, threadSeq, alsoToGroup };
    const store = async (encrypted: PlainFields<Encrypted>): Promise<api.Message> => {
      const fields = { ...envelope, fileIds, content, encrypted };
      return requiredField((await device.call(rpc.sendMessage, fields, options, pinned)).message);
    };
    const stored = await untilCurrent(async () => {
      const named = threadSeq
        ? await this.reader.fetch(conversationId, Number(threadSeq), options)
        : undefined;
      const draft = {
        conversationId,
        clientMessageId,
        text,
        replyTo: Number(replyToSeq ?? 0),
        threadSeq: Number(named && named.threadSeq > 0n ? named.threadSeq : (threadSeq ?? 0)),
        files: await this.files.uploaded(conversationId, fileIds),
      };
      return store(await this.encrypt(draft, mentionedIn(text), options));
    }).catch(async (error: unknown) => {
      if (!hasReason(error, 'ENCRYPTION_CONFIRMATION_NEEDED', 'CONVERSATION_NOT_FOUND')) throw error;
      // An earlier attempt may have stored the message. Version 0 finds that copy, but can't store a new one.
      return store({ ciphertext: '{}', membersVersion: 0 }).catch((cause: unknown) => {
        throw cause instanceof ClientError && !cause.final ? cause : error;
      });
    });
    const { payload } = (await this.reader.open([stored], options)).get(stored) ?? {};
    if (payload && !payload.edit && payload.text !== text) throw ClientError.idReused();
    return stored;
  }

  async edit(request: PlainFields<EditMessageRequest>, options: RequestOptions): Promise<api.Message> {
    const { device, reader } = this;
    const { conversationId = '', text = '', clientEditId, base } = request;
    const seq = Number(request.seq);
    if (request.content) throw encryptionError('ENCRYPTION_EXCLUDES');
    const pinned = device.failover.pinGeneration();
    const { message, payload } = await reader.readable(conversationId, seq, options);
    if (payload.senderId !== device.accountId)
      throw new ClientError(Code.PermissionDenied, 'NOT_THE_AUTHOR', 'You can only edit your own messages.');
    if (text !== '' || payload.files.length === 0) checkText(text);
    if (text === payload.text) return message;
    // As in other conversations, an edit keeps the people whom `@here` has notified.
    const keepsHere = mentionedIn(payload.text).includes(online);
    const earlier = message.mentions.flatMap(({ username }) => username.toLowerCase() || []);
    const names = mentionedIn(text).flatMap((name) => (name === online && keepsHere ? earlier : name));
    const draft = { ...payload, text, edit: { seq, number: (payload.edit?.number ?? 0) + 1 } };
    return untilCurrent(async () => {
      const fields = {
        conversationId,
        seq,
        clientEditId,
        base,
        encrypted: await this.encrypt(draft, names, options),
      };
      return requiredField((await device.call(rpc.editMessage, fields, options, pinned)).message);
    });
  }

  /**
   * Those of the names from `mentionedIn` that the servers need for notifications. Any other word after `@` is part of
   * the secret text.
   */
  async mentionsAmong(
    names: readonly string[],
    { members }: Pick<MemberView, 'members'>,
    options: RequestOptions,
  ): Promise<string[]> {
    const known = new Set(['', online, ...aliasesOfAll, ...members.map(({ username }) => username)]);
    const list = async (rules: RequestOptions) =>
      (await this.device.call(TeamService.method.listTeams, {}, rules)).teams;
    // It is always asked for, because the request would otherwise tell that the text has such a word.
    const teams = await list({ ...options, patience: 0 }).catch(async (error: unknown) =>
      hasReason(error, 'MEMBERS_ONLY') || names.every((name) => known.has(name)) ? [] : list(options),
    );
    for (const { name } of teams) known.add(name.toLowerCase());
    const kept = names.filter((name) => known.has(name) && /^@?[\w.-]*$/.test(name));
    return [...new Set(kept)].slice(0, 50).map((name) => (name === online ? 'here' : name || 'all'));
  }

  private async encrypt(
    draft: Draft,
    names: readonly string[],
    options: RequestOptions,
  ): Promise<PlainFields<Encrypted>> {
    const { device, sharing } = this;
    return device.run(options, async () => {
      const view = await sharing.settle(draft.conversationId);
      const undecided = view.members.filter(({ needsDecision }) => needsDecision);
      if (undecided.length > 0)
        throw encryptionError(
          'ENCRYPTION_CONFIRMATION_NEEDED',
          undecided.map(({ username }) => username).join(', '),
        );
      const { generation, length, head } = view.roster;
      const mentions = await this.mentionsAmong(names, view, options);
      const payload: Payload = { ...draft, senderId: device.accountId, generation, roster: { length, head } };
      const ciphertext = await sharing.encrypt(view, messageType, payload);
      if (ciphertext.length > encryptionLimits.ciphertextBytes) {
        const message = 'This message is too long to encrypt. Split it into shorter messages.';
        throw new ClientError(Code.InvalidArgument, 'TEXT_TOO_LONG', message);
      }
      return { ciphertext, mentions, membersVersion: view.membersVersion, generation };
    });
  }
}
