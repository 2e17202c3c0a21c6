import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { ConversationKind, ConversationService } from '../../../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../../api/holdfast/v1/message_pb.js';
import type { ServiceReport } from '../../../chat/context/types.js';
import { admin, session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { Administration } from '../admin/administration.js';
import type { Moderation } from './moderation.js';
import type { Reports } from './reports.js';
import type { ServiceReports } from './service-reports.js';

type Services = {
  readonly administration: Administration;
  readonly moderation: Moderation;
  readonly reports: Reports;
  readonly serviceReports: ServiceReports;
};

export const moderationRoutes: Routes<Services> = [
  unary(AdminService.method.eraseMessages, 'change', admin, async (call, request, actor) => {
    const { conversationId, seqs } = request;
    const wanted = { conversationId, seqs: seqs.map(decodeSeq) };
    await call.chat.moderation.erase(actor, wanted);
    return {};
  }),

  unary(AdminService.method.listServiceReports, 'read', admin, async (call, request, actor) => {
    const { items, nextPageToken } = await call.chat.serviceReports.list(actor, request);
    return { reports: items.map(encodeServiceReport), nextPageToken };
  }),

  unary(
    AdminService.method.dismissServiceReport,
    'change',
    admin,
    async (call, { conversationId, seq }, actor) => {
      await call.chat.serviceReports.dismiss(actor, { conversationId, seq: decodeSeq(seq) });
      return {};
    },
  ),

  unary(
    ConversationService.method.listReports,
    'read',
    { ...session, bots: 'manage' },
    async (call, request, caller) => {
      const { items, nextPageToken } = await call.chat.reports.list(caller, request);
      return { reports: items, nextPageToken };
    },
  ),

  unary(
    ConversationService.method.dismissReport,
    'change',
    { ...session, bots: 'manage' },
    async (call, { conversationId, seq }, caller) => {
      await call.chat.reports.dismiss(caller, { conversationId, seq: decodeSeq(seq) });
      return {};
    },
  ),

  unary(
    MessageService.method.reportMessage,
    'change',
    { ...session, bots: 'write', breakGlass: true },
    async (call, request, caller) => {
      const { conversationId, seq, reason } = request;
      await call.chat.reports.report(caller, { conversationId, seq: decodeSeq(seq), reason });
      return {};
    },
  ),

  // Answers everybody who is signed in, and tells admins how many reports wait.
  unary(
    AdminService.method.getServiceRole,
    'read',
    { ...admin, breakGlass: true, onCallTokens: true },
    async (call, _, actor) => {
      const { administration, serviceReports } = call.chat;
      const role = actor.kind === 'operator' ? 'owner' : await administration.roleOf(actor.accountId);
      const decides = role === 'owner' || role === 'administrator';
      return { role, openReports: decides ? await serviceReports.count() : 0 };
    },
  ),
];

function encodeServiceReport(report: ServiceReport) {
  return {
    ...report,
    kind: report.groupTitle === undefined ? ConversationKind.DIRECT : ConversationKind.GROUP,
  };
}
