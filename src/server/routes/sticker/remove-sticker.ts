import { StickerService } from '../../../api/holdfast/v1/sticker_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const removeSticker = unary(StickerService.method.removeSticker, 'change', async (call, request) => {
  const caller = await authenticate(call);
  await call.chat.stickers.remove(caller, request.stickerId);
  return {};
});
