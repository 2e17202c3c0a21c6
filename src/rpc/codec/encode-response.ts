import { isMessage, type DescMessage, type MessageInitShape, type MessageShape } from '@bufbuild/protobuf';
import type { ConversationSchema } from '../../api/holdfast/v1/conversation_pb.js';
import { encodePlain, type PlainFields } from '../../wire/encode-plain.js';
import { encodeMessage } from './encode.js';

const encoders = {
  'holdfast.v1.Message': encodeMessage,
  // Routes encode a conversation themselves, because it depends on the caller.
  'holdfast.v1.Conversation': (encoded: MessageInitShape<typeof ConversationSchema>) => encoded,
};

/** The plain values that a route returns for a message of the API. */
export type ResponseFields<Schema extends DescMessage> = PlainFields<MessageShape<Schema>, typeof encoders>;

/** A response that was relayed from another node keeps the fields that this version doesn't know. */
export function encodeResponse<Schema extends DescMessage>(
  schema: Schema,
  fields: ResponseFields<Schema>,
): MessageInitShape<DescMessage> {
  return isMessage(fields, schema) ? fields : encodePlain(schema, fields, encoders);
}
