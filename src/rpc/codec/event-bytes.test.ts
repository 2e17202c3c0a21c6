import { fromBinary } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { SubscribeResponseSchema } from '../../api/holdfast/v1/message_pb.js';
import type { EventBody } from '../../chat/context/types.js';
import { eventBytes } from './event-bytes.js';

const body: EventBody = {
  type: 'message',
  message: {
    conversationId: 'g1',
    seq: 7,
    senderId: 'a',
    sender: 'ann',
    senderDeleted: false,
    text: 'schön',
    createTime: 1_700_000_000_123,
    clientMessageId: 'x',
    deleted: false,
  },
};

it.each([0, 1, 127, 128, 200, 8_000])('can be read with a token of %i characters', (length) => {
  const resumeToken = 'T'.repeat(length);
  // Encode twice, because the second time uses the cached part.
  for (const bytes of [eventBytes({ body, resumeToken }), eventBytes({ body, resumeToken })]) {
    const event = fromBinary(SubscribeResponseSchema, bytes);
    expect(event.resumeToken).toBe(resumeToken);
    expect(event.event).toMatchObject({ case: 'message', value: { seq: 7n, text: 'schön', sender: 'ann' } });
  }
});
