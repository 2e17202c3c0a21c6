import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodeGroupSubject, type ApiSubject } from '../admin/group-routes.js';
import type { HoldSubject, LegalHolds } from './legal-holds.js';

const { method } = AdminService;

export const retentionRoutes: Routes<{ readonly holds: LegalHolds }> = [
  unary(method.setLegalHold, 'long', admin, async (call, request, actor) => {
    const { holds } = call.chat;
    const subject = decodeHoldSubject(request.subject);
    return { changed: await (request.held ? holds.begin(actor, subject) : holds.end(actor, subject)) };
  }),

  unary(method.listLegalHolds, 'read', admin, async (call, _, actor) => {
    const holds = await call.chat.holds.list(actor);
    return { holds: holds.map((hold) => ({ ...hold, isGroup: hold.kind === 'group' })) };
  }),

  unary(method.setGroupRetention, 'change', admin, async (call, request, actor) => {
    const group = decodeHoldSubject(request.group);
    await call.chat.holds.setRetention(actor, group, request.retentionDays);
    return {};
  }),
];

function decodeHoldSubject(subject: ApiSubject): HoldSubject {
  return subject.case === 'username' ? { username: subject.value } : decodeGroupSubject(subject);
}
