import { createConnectTransport } from '@connectrpc/connect-web';
import { ChatClient } from '../client/chat-client.js';
import { FileClient } from '../client/files/file-client.js';
import { InteractionClient } from '../client/rpc/interaction-client.js';
import { parseBlob, parseServers } from './arguments.js';
import { events } from './events.js';
import { fetchTransfer } from './fetch-transfer.js';
import type { Connection, ConnectOptions, Place, SendOptions } from './types.js';

export { ClientError } from '../client/client-error.js';

/** Milliseconds, so that `close` ends even with unlimited patience. */
const logoutPatience = 15_000;

export async function connect(options: ConnectOptions): Promise<Connection> {
  if (!('token' in options ? options.token : options.username && options.password))
    throw new TypeError('connect needs a token, or a username and a password');
  const anonymous = ChatClient.create({
    servers: parseServers(options.servers),
    patience: options.patience,
    addresses: 'web',
    exchange: false,
    createTransport: (baseUrl) => createConnectTransport({ baseUrl, useBinaryFormat: true }),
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
  // Every running call listens to this signal, and Node.js 20 reports more than ten listeners as a leak. Browsers have no `process`.
  const runtime: { readonly process?: Partial<NodeJS.Process> } = globalThis;
  runtime.process?.getBuiltinModule?.('node:events').setMaxListeners(0, stop.signal);
  const rules = { signal: stop.signal };
  const files = client.extend((failover) => new FileClient(failover, fetchTransfer));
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
    // A press in an ephemeral reply has no message to quote.
    reply: (to, text, extras) => send(to, text, extras, to.seq === 0 ? undefined : to.seq),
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
      (
        await files.upload(
          { name, content: parseBlob(content), kind: null, clientFileId: client.random.id() },
          rules,
        )
      ).id,
    download: ({ conversationId, seq }, fileId) =>
      files.download({ place: { conversationId, seq, fileId } }, rules),
    setCommands: (commands) => InteractionClient.of(client).setCommands(commands, rules),
    events: (wanted = {}) => events(client, wanted, stop.signal),
    async close() {
      stop.abort();
      if (!('token' in options)) await client.logOut({ patience: logoutPatience });
    },
  };
}
