import { PreviewService } from '../../../api/holdfast/v1/preview_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { LinkPreviews } from './link-previews.js';

const { method } = PreviewService;

export const linkPreviewRoutes: Routes<{ readonly linkPreviews: LinkPreviews }> = [
  unary(
    method.getLinkPreview,
    'long',
    { ...session, breakGlass: true, priority: 'background' },
    async (call, request, caller) => {
      const preview = await call.chat.linkPreviews.get(caller, request.conversationId, request.url);
      return preview ? { preview } : {};
    },
  ),
];
