import { PasswordResetService } from '../../../api/holdfast/v1/password_reset_pb.js';
import { anybody, provenAdminIf } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { ResetRequests } from './reset-requests.js';

const { method } = PasswordResetService;

export const passwordResetRoutes: Routes<{ readonly resetRequests: ResetRequests }> = [
  unary(method.getPasswordReset, 'read', { ...anybody, operator: true }, async ({ chat }) => {
    return chat.resetRequests.state();
  }),

  unary(
    method.setPasswordReset,
    'change',
    provenAdminIf(({ enabled }) => enabled),
    async ({ chat }, { enabled }, actor) => {
      await chat.resetRequests.setEnabled(actor, enabled);
      return {};
    },
  ),

  unary(method.requestPasswordReset, 'change', anybody, async (call, { account }) => {
    await call.chat.resetRequests.request(account, call.address);
    return {};
  }),
];
