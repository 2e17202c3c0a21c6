import { BotService } from '../../../api/holdfast/v1/bot_pb.js';
import { encodeBot } from '../../codec/encode-bots.js';
import { unary } from '../../rpc/route.js';
import { ownerOf } from './owner-of.js';

export const updateBot = unary(BotService.method.updateBot, 'change', async (call, request) => {
  const caller = await ownerOf(call);
  call.limits.botAccess(caller);
  return { bot: encodeBot(await call.chat.bots.update(caller, request)) };
});
