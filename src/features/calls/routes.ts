import { CallService } from '../../api/holdfast/v1/call_pb.js';
import { cachedSession, session } from '../../server/auth/policies.js';
import { unary } from '../../server/rpc/route.js';
import type { Routes } from '../../server/rpc/route.js';
import type { Calls } from './calls.js';

const { method } = CallService;

export const callRoutes: Routes<{ readonly calls: Calls }> = [
  unary(
    method.getCallSettings,
    'read',
    { ...session, breakGlass: true, priority: 'exempt' },
    (call, _, caller) => {
      const { iceServers, ...rest } = call.chat.calls.settings(caller);
      return { ...rest, iceServers: [...iceServers] };
    },
  ),

  unary(
    method.signalCall,
    'read',
    { ...cachedSession, breakGlass: true, priority: 'exempt' },
    async (call, request, caller) => {
      const { conversationId = '', toAccountId = '', content = '' } = request.signal ?? {};
      await call.chat.calls.signal(caller, { conversationId, toAccountId, content });
      return {};
    },
  ),
];
