import { PersonalService } from '../../../api/holdfast/v1/personal_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { SavedStore } from './saved-store.js';

const { method } = PersonalService;

export const savedMessageRoutes: Routes<{ readonly saved: SavedStore }> = [
  unary(method.saveMessage, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { conversationId, remove } = request;
    call.limits.send(caller, 0);
    await call.chat.saved.save(caller, { conversationId, seq: decodeSeq(request.seq), remove });
    return {};
  }),

  unary(method.listSaved, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { items, nextPageToken } = await call.limits.page(caller.accountId, () =>
      call.chat.saved.list(caller, request),
    );
    return { messages: items, nextPageToken };
  }),
];
