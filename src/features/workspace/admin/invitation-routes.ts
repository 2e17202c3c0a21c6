import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { serviceRoles } from '../../../wire/service-names.js';
import { admin, anybody, provenAdminIf, session } from '../../../rpc/auth/policies.js';
import { decodeTime } from '../../../rpc/codec/decode.js';
import { pageLink } from '../../../rpc/http/page-link.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { ServiceInvitations } from './service-invitations.js';
import type { SetupStore } from './setup-store.js';
import { isStaffRole } from './staff-role.js';

type Services = { readonly invitations: ServiceInvitations; readonly setup: SetupStore };

export const adminInvitationRoutes: Routes<Services> = [
  unary(
    AccountService.method.getRegistration,
    'read',
    anybody,
    async ({ chat, addresses, isLocal }, { invitation }) => {
      const [registration, { name = '', defaultLayout }, awaitsOwner] = await Promise.all([
        chat.settings.registrationFor(isLocal()),
        chat.setup.info(),
        chat.setup.awaitsOwner(),
      ]);
      const found = invitation === '' ? undefined : await chat.invitations.look(invitation);
      return {
        registration,
        invited: found !== undefined,
        makesOwner: found?.role === 'owner',
        awaitsOwner,
        url: addresses.url ?? '',
        serviceName: name,
        defaultLayout,
      };
    },
  ),

  unary(
    AdminService.method.acceptServiceInvitation,
    'long',
    { ...session, operator: true, priority: 'exempt' },
    async (call, { invitation }, caller) => {
      return { role: await call.chat.invitations.accept(caller, invitation, call.address) };
    },
  ),

  unary(
    AdminService.method.createServiceInvitation,
    'change',
    provenAdminIf(({ role }) => isStaffRole(role)),
    async (call, request, actor) => {
      const { maxUses, expireTime } = request;
      const role = serviceRoles.nameOf(request.role);
      const { code, ...invitation } = await call.chat.invitations.create(actor, {
        maxUses: maxUses > 0 ? maxUses : undefined,
        expireTime: decodeTime(expireTime),
        role,
        groups: request.groups,
      });
      return { invitation, link: pageLink(call, 'signup', code) };
    },
  ),

  unary(AdminService.method.listServiceInvitations, 'read', admin, async (call, _, actor) => {
    return { invitations: await call.chat.invitations.list(actor) };
  }),

  unary(AdminService.method.revokeServiceInvitation, 'change', admin, async (call, request, actor) => {
    await call.chat.invitations.revoke(actor, request.invitationId);
    return {};
  }),
];
