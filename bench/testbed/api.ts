// Calls methods of the API with minimal work in the client: requests and answers stay encoded.
import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from '@bufbuild/protobuf';
import { Metadata, status, type Client, type ServiceError } from '@grpc/grpc-js';
import { CreateAccountRequestSchema } from '../../src/api/holdfast/v1/account_pb.js';
import { SendMessageRequestSchema } from '../../src/api/holdfast/v1/message_pb.js';
import { LoginRequestSchema, LoginResponseSchema } from '../../src/api/holdfast/v1/session_pb.js';

/** Has the length of a typical message. */
export const text = 'a message of a common length, as people write them to each other';

const same = (bytes: Buffer) => bytes;
const sendPath = '/holdfast.v1.MessageService/SendMessage';
const password = 'correct horse';
const idField = SendMessageRequestSchema.field.clientMessageId.number * 8 + 2;
let sent = 0;

/** A message that is being sent. */
export type Sent = { readonly id: string; readonly answer: Promise<Buffer> };

/** Resolves to the encoded answer. */
export function call(client: Client, path: string, bytes: Buffer, metadata: Metadata): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(path, same, same, bytes, metadata, (error, reply) => {
      if (reply) resolve(reply);
      else reject(error ?? new Error('there is no answer'));
    });
  });
}

/** Creates an account and logs in. Resolves to the metadata for its calls. */
export async function join(client: Client, username: string): Promise<Metadata> {
  const account = encode(CreateAccountRequestSchema, { username, password });
  await call(client, '/holdfast.v1.AccountService/CreateAccount', account, new Metadata());
  const login = encode(LoginRequestSchema, { username, password });
  const reply = await call(client, '/holdfast.v1.SessionService/Login', login, new Metadata());
  return withToken(fromBinary(LoginResponseSchema, reply).token);
}

/** Returns the metadata for calls of a session. */
export function withToken(token: string): Metadata {
  const metadata = new Metadata();
  metadata.set('authorization', `Bearer ${token}`);
  return metadata;
}

/** Encodes a message without its id. This is done only once, because the client's work is not measured. */
export function messageTo(username: string): Buffer {
  return encode(SendMessageRequestSchema, { target: { case: 'username', value: username }, text });
}

/** The same for an existing conversation. */
export function messageIn(conversationId: string, said = text): Buffer {
  return encode(SendMessageRequestSchema, {
    target: { case: 'conversationId', value: conversationId },
    text: said,
  });
}

export function encode<Desc extends DescMessage>(schema: Desc, fields: MessageInitShape<Desc>): Buffer {
  return Buffer.from(toBinary(schema, create(schema, fields)));
}

/** Sends the message with a new id. */
export function send(client: Client, message: Buffer, metadata: Metadata): Sent {
  const { id, bytes } = withId(message);
  return { id, answer: call(client, sendPath, bytes, metadata) };
}

/**
 * Sends the message until it is acknowledged, like real clients. Resolves to the number of attempts that were
 * refused or had an unknown outcome.
 */
export async function deliver(client: Client, message: Buffer, metadata: Metadata): Promise<number> {
  const { bytes } = withId(message);
  for (let refused = 0; ; refused += 1) {
    try {
      await call(client, sendPath, bytes, metadata);
      return refused;
    } catch (error) {
      if ((error as Partial<ServiceError>).code !== status.UNAVAILABLE) throw error;
    }
  }
}

export function withId(message: Buffer): { readonly id: string; readonly bytes: Buffer } {
  sent += 1;
  const id = `message-${sent}`;
  const bytes = Buffer.from(id);
  return { id, bytes: Buffer.concat([message, Buffer.from([idField, bytes.length]), bytes]) };
}
