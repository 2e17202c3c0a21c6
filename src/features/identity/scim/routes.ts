import { ScimService } from '../../../api/holdfast/v1/scim_pb.js';
import { admin, provenAdmin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { scimUrl, type Scim } from './scim-requests.js';

const { method } = ScimService;

export const scimRoutes: Routes<{ readonly scim: Scim }> = [
  unary(method.getScimStatus, 'read', { ...admin, priority: 'ordinary' }, async (call, _, actor) => {
    const status = await call.chat.scim.access.status(actor);
    return {
      ...status,
      url: scimUrl(call),
      tokenTime: status.tokenTime || null,
      requestTime: status.requestTime || null,
      errorTime: status.errorTime || null,
    };
  }),

  unary(method.createScimToken, 'change', provenAdmin, async (call, _, actor) => {
    return { token: await call.chat.scim.access.createToken(actor), url: scimUrl(call) };
  }),

  unary(method.revokeScimToken, 'change', admin, async (call, _, actor) => {
    return { revoked: await call.chat.scim.access.revokeToken(actor) };
  }),

  unary(
    method.matchScimUser,
    'change',
    { ...provenAdmin, priority: 'ordinary' },
    async (call, request, actor) => {
      return {
        existing: await call.chat.scim.users.matching.choose(actor, request.scimUserName, request.username),
      };
    },
  ),
];
