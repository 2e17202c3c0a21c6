import { StickerService } from '../../../../api/holdfast/v1/sticker_pb.js';
import { session } from '../../../auth/policies.js';
import { decodePlace, encodeFile } from '../../../codec/encode-files.js';
import { unary } from '../../../rpc/route.js';
import type { Route } from '../../../rpc/route.js';

const { method } = StickerService;

export const stickerRoutes: readonly Route[] = [
  unary(method.addSticker, 'change', session, async (call, request, caller) => {
    const { file, added } = await call.chat.stickers.add(caller, decodePlace(request.place));
    return { file: encodeFile(file), added };
  }),

  unary(method.listStickers, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const files = await call.limits.list(caller.accountId, async () => call.chat.stickers.list(caller));
    return { files: files.map(encodeFile) };
  }),

  unary(method.removeSticker, 'change', session, async (call, request, caller) => {
    await call.chat.stickers.remove(caller, request.stickerId);
    return {};
  }),
];
