import { StickerService } from '../../../api/holdfast/v1/sticker_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { encodeFile } from '../../../rpc/codec/encode-files.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodePlace } from '../files/file-codec.js';
import type { StickerStore } from './sticker-store.js';

const { method } = StickerService;

export const stickerRoutes: Routes<{ readonly stickers: StickerStore }> = [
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
