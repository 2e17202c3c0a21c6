import { PersonalService } from '../../../api/holdfast/v1/personal_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { DraftStore } from './draft-store.js';
import { encodeDraft } from './encode-draft.js';

const { method } = PersonalService;

export const draftRoutes: Routes<{ readonly drafts: DraftStore }> = [
  unary(
    method.saveDraft,
    'change',
    { ...session, breakGlass: true, priority: 'background', timed: true },
    async (call, request, caller) => {
      const { conversationId, text } = request;
      call.limits.send(caller, text.length);
      const knownVersion = decodeSeq(request.knownVersion);
      const { draft, saved } = await call.chat.drafts.save(caller, { conversationId, text, knownVersion });
      return { draft: encodeDraft(draft), saved };
    },
  ),

  unary(method.listDrafts, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { items, nextPageToken, lastVersion } = await call.chat.drafts.list(caller, request);
    return { drafts: items.map(encodeDraft), nextPageToken, lastVersion };
  }),
];
