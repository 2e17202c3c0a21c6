// The requests that the gate hands over, because their texts must be encrypted or their responses decrypted.
import { create } from '@bufbuild/protobuf';
import {
  ConversationService,
  FileSchema,
  GroupHistory,
  MessageSchema,
} from '../../api/holdfast/v1/conversation_pb.js';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { FileService } from '../../api/holdfast/v1/file_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { UrgentService } from '../../api/holdfast/v1/urgent_pb.js';
import { t } from '../../model/i18n/client-messages.js';
import { mentionedIn } from '../../model/markup/mentions.js';
import { encodeFileKind } from '../../wire/content.js';
import { messagesIn } from '../transport/encryption-gate.js';
import type { RequestOptions } from '../transport/failover.js';
import { searchOnDevice } from './device-search.js';
import type { Device } from './device.js';
import type { EncryptedFiles } from './encrypted-files.js';
import { encryptionError } from './errors.js';
import type { KeySharing } from './key-sharing.js';
import type { Members } from './members.js';
import type { MessageReader } from './message-reader.js';
import type { MessageWriter } from './message-writer.js';
import { fileInfoOf, type EncryptedFile } from './payload.js';

export type Dependencies = {
  readonly device: Device;
  readonly members: Members;
  readonly sharing: KeySharing;
  readonly reader: MessageReader;
  readonly writer: MessageWriter;
  readonly files: EncryptedFiles;
};

/** The fields of all these requests that are read here. */
type Fields = {
  readonly conversationId: string;
  readonly seq: number;
  readonly text: string;
  readonly usernames: readonly string[];
  readonly history: GroupHistory;
  readonly place: { readonly fileId: string; readonly conversationId: string; readonly seq?: number };
};

type Handler = (parts: Dependencies, fields: Fields, options: RequestOptions) => Promise<object>;

const handlers: Readonly<Record<string, Handler | undefined>> = {
  SendMessage: async ({ writer }, fields, options) => ({ message: await writer.send(fields, options) }),

  EditMessage: async ({ writer }, fields, options) => ({ message: await writer.edit(fields, options) }),

  async AddMembers({ device, members, sharing }, { conversationId, usernames, history }, options) {
    await device.run(options, async () => {
      if (history === GroupHistory.ALL && !(await members.read(conversationId)).roster.sharesHistory)
        throw encryptionError('ENCRYPTION_EXCLUDES');
      await members.add(conversationId, usernames);
      // The people are members by now. If this fails, the next member who sends a message shares the history.
      await sharing.settle(conversationId).catch((error: unknown) => device.host.onError(error));
    });
    const target = { case: 'conversationId', value: conversationId } as const;
    return device.call(ConversationService.method.getConversation, { target }, options);
  },

  async ListVersions({ device, reader }, { conversationId, seq }, options) {
    const { versions } = await device.call(
      MessageService.method.listVersions,
      { conversationId, seq },
      options,
    );
    const { message } = await reader.readable(conversationId, seq, options);
    const earlier = versions.map(({ ciphertext }, i) =>
      create(MessageSchema, { ...message, ciphertext, edited: i > 0 }),
    );
    const opened = await reader.open(earlier, options, { isHistory: true });
    const texts = earlier.map((one) => opened.get(one)?.payload?.text ?? t('encryption.placeholder'));
    return { versions: versions.map((version, i) => ({ ...version, text: texts[i] })) };
  },

  async PreviewUrgent({ device, members, writer }, { conversationId, text }, options) {
    const names = mentionedIn(text);
    const view =
      names.length > 0
        ? await device.run(options, async () => members.read(conversationId))
        : { members: [] };
    const mentions = (await writer.mentionsAmong(names, view, options)).map((name) => `@${name}`);
    return device.call(
      UrgentService.method.previewUrgent,
      { conversationId, text: mentions.join(' ') },
      options,
    );
  },

  SearchMessages: searchOnDevice,

  async GetFile({ device, files }, { place }, options) {
    // A channel's image isn't encrypted.
    if (!place.seq) return device.call(FileService.method.getFile, { place }, options);
    return { file: encodeFile(await files.describe(place, options)) };
  },

  async ListFiles({ device, reader }, fields, options) {
    const { conversationId } = fields;
    const page = await device.call(FileService.method.listFiles, fields, options);
    const stored = await reader.fetchAll(
      conversationId,
      page.messages.map(({ seq }) => Number(seq)),
      options,
    );
    const opened = await reader.open(stored, options);
    const filesIn = new Map(
      stored.map((one) => [one.seq, opened.get(one)?.payload?.files.map(encodeFile) ?? []]),
    );
    const messages = page.messages.map((sent) => ({ ...sent, files: filesIn.get(sent.seq) ?? [] }));
    return { ...page, messages: messages.filter(({ files }) => files.length > 0) };
  },
};

export async function layeredRequest(
  parts: Dependencies,
  method: string,
  fields: object,
  options: RequestOptions,
): Promise<object> {
  const handler = handlers[method];
  if (!handler) throw encryptionError('ENCRYPTION_EXCLUDES');
  const response = await handler(parts, fields as Fields, options);
  await parts.device.failover.encryption.decrypt(messagesIn(response), options);
  return response;
}

function encodeFile(file: EncryptedFile): api.File {
  const { size, kind, ...info } = fileInfoOf(file);
  // An empty kind keeps the name from being taken for that of a sticker.
  return create(FileSchema, {
    ...info,
    size: BigInt(size),
    storedBytes: BigInt(size),
    kind: kind ? encodeFileKind(kind) : {},
  });
}
