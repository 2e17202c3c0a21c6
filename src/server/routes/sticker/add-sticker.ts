import { StickerService } from '../../../api/holdfast/v1/sticker_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { decodePlace, encodeFile } from '../../codec/encode-files.js';
import { unary } from '../../rpc/route.js';

export const addSticker = unary(StickerService.method.addSticker, 'change', async (call, request) => {
  const caller = await authenticate(call);
  const { file, added } = await call.chat.stickers.add(caller, decodePlace(request.place));
  return { file: encodeFile(file), added };
});
