import { BotService } from '../../../api/holdfast/v1/bot_pb.js';
import { encodeBot } from '../../codec/encode-bots.js';
import { unary } from '../../rpc/route.js';
import { ownerOf } from './owner-of.js';

export const listAvailableBots = unary(BotService.method.listAvailableBots, 'read', async (call, request) => {
  const caller = await ownerOf(call);
  return { bots: (await call.chat.bots.listAvailable(caller, request.conversationId)).map(encodeBot) };
});
