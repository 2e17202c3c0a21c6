import { timestampMs } from '@bufbuild/protobuf/wkt';
import { AlertSourceKindSchema, MonitorService } from '../../../api/holdfast/v1/monitor_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { heartbeatPath } from '../../../model/content/monitors.js';
import { session } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import type { Addresses } from '../../../rpc/request-context.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { namesOf } from '../../../wire/enum-names.js';
import type { AlertWindows } from './alert-windows.js';
import type { Heartbeats } from './heartbeats.js';
import { monitorReasons } from './reasons.js';

const { method } = MonitorService;

export const monitorRoutes: Routes<{ readonly heartbeats: Heartbeats; readonly alertWindows: AlertWindows }> =
  [
    unary(
      method.listHeartbeatMonitors,
      'read',
      { ...session, onCallTokens: true },
      async (call, { conversationId }, caller) => ({
        monitors: await call.chat.heartbeats.list(caller, conversationId),
      }),
    ),

    unary(
      method.createHeartbeatMonitor,
      'change',
      { ...session, onCallTokens: true },
      async (call, request, caller) => {
        const { monitor, token } = await call.chat.heartbeats.create(
          { ...caller, address: call.address },
          request,
        );
        return { monitor, urls: urlsOf(call.addresses, token) };
      },
    ),

    unary(
      method.updateHeartbeatMonitor,
      'change',
      { ...session, onCallTokens: true },
      async (call, request, caller) => ({
        monitor: await call.chat.heartbeats.update({ ...caller, address: call.address }, request),
      }),
    ),

    unary(method.replaceHeartbeatUrl, 'change', session, async (call, request, caller) => ({
      urls: urlsOf(
        call.addresses,
        await call.chat.heartbeats.replaceUrl({ ...caller, address: call.address }, request),
      ),
    })),

    unary(
      method.deleteHeartbeatMonitor,
      'change',
      { ...session, onCallTokens: true },
      async (call, request, caller) => {
        await call.chat.heartbeats.delete({ ...caller, address: call.address }, request);
        return {};
      },
    ),

    unary(method.listAlertSources, 'read', session, async (call, { conversationId }, caller) => {
      return call.chat.alertWindows.sources(caller, conversationId);
    }),

    unary(method.listMaintenanceWindows, 'read', session, async (call, { conversationId }, caller) => ({
      windows: await call.chat.alertWindows.list(caller, conversationId),
    })),

    unary(method.startMaintenanceWindow, 'change', session, async (call, request, caller) => {
      const { conversationId, id, source, startTime, endTime, durationSeconds, reason } = request;
      const kind = source && namesOf(AlertSourceKindSchema).nameOf(source.kind);
      if (!source || !kind) throw new ChatError(monitorReasons.ALERT_SOURCE_NOT_FOUND);
      const window = await call.chat.alertWindows.start(
        { ...caller, address: call.address },
        {
          conversationId,
          id,
          durationSeconds,
          reason,
          source: { kind, id: source.id },
          startTime: startTime && timestampMs(startTime),
          endTime: endTime && timestampMs(endTime),
        },
      );
      return { window };
    }),

    unary(method.endMaintenanceWindow, 'change', session, async (call, request, caller) => {
      await call.chat.alertWindows.end({ ...caller, address: call.address }, request);
      return {};
    }),
  ];

function urlsOf(addresses: Addresses, token: string): string[] {
  const origins = linkOrigins(addresses);
  return (origins.length > 0 ? origins : ['']).map(
    (one) => `${one.replace(/\/$/, '')}${heartbeatPath}${token}`,
  );
}
