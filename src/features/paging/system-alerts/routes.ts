import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { SystemAlerts } from './system-alerts.js';

const { method } = AdminService;

export const systemAlertRoutes: Routes<{ readonly systemAlerts: SystemAlerts }> = [
  unary(method.openSystemChannel, 'change', admin, async (call, _, actor) => {
    const { systemAlerts } = call.chat;
    const conversationId = await systemAlerts.open(actor);
    return { conversationId, recipients: [...(await systemAlerts.recipients())] };
  }),

  unary(method.sendTestAlert, 'change', admin, async (call, { clientMessageId }, actor) => {
    const { conversationId, seq } = await call.chat.systemAlerts.test(actor, clientMessageId);
    return { conversationId, seq };
  }),
];
