import { StickerService } from '../../../api/holdfast/v1/sticker_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { encodeFile } from '../../codec/encode-files.js';
import { unary } from '../../rpc/route.js';

export const listStickers = unary(StickerService.method.listStickers, 'read', async (call) => {
  const caller = await authenticate(call);
  const files = await call.limits.list(caller.accountId, async () => call.chat.stickers.list(caller));
  return { files: files.map(encodeFile) };
});
