// Converts presses and ephemeral replies from the API's types to the model's.
import * as api from '../api/holdfast/v1/interaction_pb.js';
import type { ButtonPress, EphemeralReply } from '../model/content/interactions.js';
import { decodeButton } from './content.js';
import { decodePlain, ifSet } from './decode-plain.js';

export function decodePress(press: api.ButtonPress): ButtonPress {
  return decodePlain(api.ButtonPressSchema, press, {
    ephemeralId: ifSet,
    threadSeq: ifSet,
    button: decodeButton,
    pressTime: 0,
  });
}

export function decodeEphemeral(reply: api.EphemeralReply): EphemeralReply {
  return decodePlain(api.EphemeralReplySchema, reply, {
    threadSeq: ifSet,
    buttons: (buttons) => buttons.map(decodeButton),
    createTime: 0,
    expireTime: 0,
  });
}
