import { CallService } from '../../../../api/holdfast/v1/call_pb.js';
import { cachedSession, session } from '../../../auth/policies.js';
import { unary } from '../../../rpc/route.js';
import type { Route } from '../../../rpc/route.js';

const { method } = CallService;

export const callRoutes: readonly Route[] = [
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
