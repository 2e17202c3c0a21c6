import { EmailInvitationService } from '../../../api/holdfast/v1/email_invitation_pb.js';
import { inviteeStates } from '../../../model/content/invitees.js';
import { admin, anybody, provenAdminIf } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Arrivals } from './arrivals.js';
import type { EmailInvitations } from './email-invitations.js';
import type { InvitationSender } from './invitation-sender.js';

type Services = {
  readonly emailInvitations: EmailInvitations;
  readonly arrivals: Arrivals;
  readonly invitationSender: InvitationSender;
};

const { method } = EmailInvitationService;

const ordinaryAdmin = { ...admin, priority: 'ordinary' } as const;

export const emailInvitationRoutes: Routes<Services> = [
  unary(method.readAddressList, 'long', ordinaryAdmin, async (call, { content }, actor) => {
    const list = await call.chat.emailInvitations.readList(actor, content);
    // Clients of 0.6.0 refuse a list with guests without `knowsGuests`.
    return { ...list, knowsGuests: true };
  }),

  unary(
    method.inviteByEmail,
    'long',
    // Giving an account an address is like creating a password link for it.
    provenAdminIf(({ people, validateOnly }) => !validateOnly && people.some((one) => one.username !== '')),
    async (call, request, actor) => {
      const results = await call.chat.emailInvitations.invite(actor, request);
      call.chat.invitationSender.job.wake();
      return { results: results.map(({ outcome, ...person }) => ({ person, outcome })) };
    },
  ),

  unary(method.listInvitees, 'long', ordinaryAdmin, async (call, request, actor) => {
    const query = { ...request, state: inviteeStates[request.state - 1] };
    const { items, counts, ...page } = await call.chat.emailInvitations.list(actor, query);
    return {
      ...page,
      invitees: items.map((one) => ({ ...one, person: one, updateTime: one.updateTime || null })),
      counts: inviteeStates.map((state) => ({ state, count: counts[state] ?? 0 })),
    };
  }),

  unary(method.revokeEmailInvitation, 'change', admin, async (call, { inviteeId }, actor) => {
    await call.chat.emailInvitations.revoke(actor, inviteeId);
    return {};
  }),

  unary(method.getEmailInvitation, 'read', anybody, async (call, { code }) => {
    const { address, name, username, ...about } = await call.chat.arrivals.look(code);
    return { person: { address, name, username }, ...about };
  }),

  // Sign-ups from one IP address aren't limited here: a whole office arrives at once, and each needs a link.
  unary(method.acceptEmailInvitation, 'long', anybody, async (call, request) => ({
    username: await call.chat.arrivals.accept(request, call.address),
  })),
];
