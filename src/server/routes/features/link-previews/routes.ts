import { PreviewService } from '../../../../api/holdfast/v1/preview_pb.js';
import { session } from '../../../auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Route } from '../../../rpc/route.js';

const { method } = PreviewService;

export const linkPreviewRoutes: readonly Route[] = [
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
