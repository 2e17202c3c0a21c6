import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import type { ManagedAccount } from '../../../chat/context/types.js';
import { serviceRoles, suspensionCauses } from '../../../wire/service-names.js';
import { admin, anybody, provenAdmin, provenAdminIf } from '../../../rpc/auth/policies.js';
import { encodeAccount } from '../../../rpc/codec/encode.js';
import { pageLink } from '../../../rpc/http/page-link.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Administration } from './administration.js';
import type { PasswordResets } from './password-resets.js';
import { isStaffRole } from './staff-role.js';

type Services = {
  readonly administration: Administration;
  readonly resets: PasswordResets;
};

export const adminAccountRoutes: Routes<Services> = [
  unary(AccountService.method.resetPassword, 'long', anybody, async (call, request) => {
    const { resets } = call.chat;
    const { code, newPassword, validateOnly } = request;
    const { username, first } = await resets.look(code);
    if (!validateOnly) await resets.use(code, newPassword, call.address);
    return { username, first };
  }),

  unary(
    AdminService.method.setServiceRole,
    'long',
    provenAdminIf(({ role }) => isStaffRole(role)),
    async (call, request, actor) => {
      const wanted = { username: request.username, role: serviceRoles.nameOf(request.role) };
      const account = await call.chat.administration.setRole(actor, wanted);
      return { account: encodeManagedAccount(account) };
    },
  ),

  unary(AdminService.method.listManagedAccounts, 'long', admin, async (call, request, actor) => {
    const { items, nextPageToken } = await call.chat.administration.list(actor, request);
    return { accounts: items.map(encodeManagedAccount), nextPageToken };
  }),

  unary(
    AdminService.method.addAccount,
    'long',
    provenAdminIf(({ role, validateOnly }) => !validateOnly && isStaffRole(role)),
    async (call, request, actor) => {
      const { username, password, role, displayName, validateOnly } = request;
      const wanted = { username, password, role: serviceRoles.nameOf(role), displayName };
      const { administration } = call.chat;
      if (validateOnly) {
        await administration.checkNew(actor, wanted);
        return {};
      }
      return { account: encodeManagedAccount(await administration.create(actor, wanted)) };
    },
  ),

  unary(AdminService.method.disableAccount, 'long', admin, async (call, request, actor) => {
    const account = await call.chat.administration.disable(actor, request);
    return { account: encodeManagedAccount(account) };
  }),

  unary(AdminService.method.enableAccount, 'long', admin, async (call, request, actor) => {
    const account = await call.chat.administration.enable(actor, request);
    return { account: encodeManagedAccount(account) };
  }),

  unary(AdminService.method.silenceAccount, 'long', admin, async (call, request, actor) => {
    const account = await call.chat.administration.silence(actor, request);
    return { account: encodeManagedAccount(account) };
  }),

  unary(AdminService.method.endSessions, 'long', admin, async (call, request, actor) => {
    const account = await call.chat.administration.endSessions(actor, request);
    return { account: encodeManagedAccount(account) };
  }),

  unary(AdminService.method.removeAccount, 'long', admin, async (call, request, actor) => {
    const { username, freeName, eraseMessages: erase } = request;
    await call.chat.administration.delete(actor, { username, freeName, erase });
    return {};
  }),

  unary(AdminService.method.releaseUsername, 'long', admin, async (call, request, actor) => {
    await call.chat.administration.release(actor, request);
    return {};
  }),

  unary(AdminService.method.createResetLink, 'long', provenAdmin, async (call, request, actor) => {
    const { code, expireTime } = await call.chat.resets.create(actor, request.username);
    return { link: pageLink(call, 'reset', code), expireTime };
  }),

  unary(AdminService.method.resetSecondFactor, 'long', provenAdmin, async (call, request, actor) => {
    const account = await call.chat.administration.resetSecondFactor(actor, request);
    return { account: encodeManagedAccount(account) };
  }),
];

function encodeManagedAccount(account: ManagedAccount) {
  const { suspension } = account;
  return {
    ...account,
    account: encodeAccount(account),
    suspension: suspension && { ...suspension, cause: suspensionCauses.valueOf(suspension.cause) },
  };
}
