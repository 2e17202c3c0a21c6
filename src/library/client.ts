import { createConnectTransport } from '@connectrpc/connect-web';
import { ChatClient } from '../client/chat-client.js';
import { ClientError } from '../client/client-error.js';
import { FileClient } from '../client/files/file-client.js';
import type { FileTransfer } from '../client/files/file-transfer.js';
import { grpcFileTransfer } from '../client/files/grpc-file-transfer.js';
import { InteractionClient } from '../client/rpc/interaction-client.js';
import { events } from './events.js';
import type { Connection, ConnectOptions, Place, SendOptions } from './types.js';

const transfer: FileTransfer<Blob> = {
  ...grpcFileTransfer,
  async upload({ address, headers }, { fileId, offset, content, signal, onSent }) {
    const response = await fetch(`${address}/files/${fileId}?offset=${offset}`, {
      method: 'PUT',
      headers,
      body: content.slice(offset),
      signal,
    });
    await response.arrayBuffer();
    if (!response.ok) throw ClientError.lost();
    onSent(content.size);
  },
};

export async function connect(options: ConnectOptions): Promise<Connection> {
  const anonymous = ChatClient.create({
    servers: options.servers.map((url) => url.replace(/\/$/, '')),
    addresses: 'web',
    exchange: false,
    createTransport: (baseUrl) => createConnectTransport({ baseUrl }),
  });
  const token =
    'token' in options
      ? options.token
      : (
          await anonymous.logIn({
            username: options.username,
            password: options.password,
            deviceName: 'holdfast/client',
          })
        ).saved.token;
  const client = anonymous.as(token);
  await client.status();
  const stop = new AbortController();
  const rules = { signal: stop.signal };
  const files = client.extend((failover) => new FileClient(failover, transfer));
  const targetOf = async (to: string | Place) => {
    if (typeof to !== 'string')
      return { target: { conversationId: to.conversationId }, threadSeq: to.threadSeq };
    if (!to.startsWith('#')) return { target: { username: to } };
    return { target: { conversationId: (await client.getConversation({ handle: to.slice(1) }, rules)).id } };
  };
  const send = async (
    to: string | Place,
    text: string,
    { id = client.random.id(), buttons, fileIds }: SendOptions = {},
    replyTo?: number,
  ) =>
    client.sendMessage(
      {
        ...(await targetOf(to)),
        text,
        clientMessageId: id,
        fileIds,
        replyTo,
        knownSeq: replyTo,
        content: buttons && { type: 'buttons', buttons },
      },
      rules,
    );
  return {
    send,
    reply: (to, text, extras) => send(to, text, extras, to.seq),
    async replyEphemeral(to, text, { id = client.random.id(), buttons } = {}) {
      const { conversationId, threadSeq } = to;
      const accountId = 'accountId' in to ? to.accountId : to.senderId;
      await InteractionClient.of(client).postEphemeral(
        { conversationId, threadSeq, accountId, text, buttons, clientReplyId: id },
        rules,
      );
    },
    edit: ({ conversationId, seq }, text, { buttons } = {}) =>
      client.changes.edit(
        { conversationId, seq, text, content: buttons && { type: 'buttons', buttons } },
        rules,
      ),
    react: (message, emoji, extras) => client.changes.react({ ...message, emoji, ...extras }, rules),
    upload: async (name, content) =>
      (await files.upload({ name, content, kind: null, clientFileId: client.random.id() }, rules)).id,
    download: ({ conversationId, seq }, fileId) =>
      files.download({ place: { conversationId, seq, fileId } }, rules),
    events: (wanted = {}) => events(client, wanted, stop.signal),
    async close() {
      stop.abort();
      if (!('token' in options)) await client.logOut();
    },
  };
}
