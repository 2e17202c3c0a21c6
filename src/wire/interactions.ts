// Converts presses and ephemeral replies between the model's types and the API's.
import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import type * as api from '../api/holdfast/v1/interaction_pb.js';
import type { ButtonPress, EphemeralReply } from '../model/content/interactions.js';
import { decodeButton, encodeButton } from './content.js';

export function encodePress(press: ButtonPress): MessageInitShape<typeof api.ButtonPressSchema> {
  return {
    ...press,
    seq: BigInt(press.seq),
    threadSeq: BigInt(press.threadSeq ?? 0),
    button: encodeButton(press.button),
    pressTime: timestampFromMs(press.pressTime),
  };
}

export function decodePress(press: api.ButtonPress): ButtonPress {
  const { id, conversationId, ephemeralId, threadSeq, button, accountId, username, pressTime } = press;
  return {
    id,
    conversationId,
    seq: Number(press.seq),
    ...(ephemeralId !== '' && { ephemeralId }),
    ...(threadSeq > 0n && { threadSeq: Number(threadSeq) }),
    button: button ? decodeButton(button) : { id: '', label: '' },
    accountId,
    username,
    pressTime: pressTime ? timestampMs(pressTime) : 0,
  };
}

export function encodeEphemeral(reply: EphemeralReply): MessageInitShape<typeof api.EphemeralReplySchema> {
  return {
    ...reply,
    threadSeq: BigInt(reply.threadSeq ?? 0),
    buttons: reply.buttons.map(encodeButton),
    createTime: timestampFromMs(reply.createTime),
    expireTime: timestampFromMs(reply.expireTime),
  };
}

export function decodeEphemeral(reply: api.EphemeralReply): EphemeralReply {
  const { id, conversationId, threadSeq, botId, bot, text, createTime, expireTime } = reply;
  return {
    id,
    conversationId,
    ...(threadSeq > 0n && { threadSeq: Number(threadSeq) }),
    botId,
    bot,
    text,
    buttons: reply.buttons.map(decodeButton),
    createTime: createTime ? timestampMs(createTime) : 0,
    expireTime: expireTime ? timestampMs(expireTime) : 0,
  };
}
