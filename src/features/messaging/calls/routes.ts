import { CallService, RingStateSchema } from '../../../api/holdfast/v1/call_pb.js';
import { cachedSession, session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { namesOf } from '../../../wire/enum-names.js';
import type { CallRecords } from './call-records.js';
import type { Calls } from './calls.js';
import type { Rings } from './rings.js';

const { method } = CallService;

export const callRoutes: Routes<{
  readonly calls: Calls;
  readonly callRecords: CallRecords;
  readonly rings: Rings;
}> = [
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

  unary(
    method.recordCall,
    'change',
    { ...cachedSession, breakGlass: true },
    async (call, request, caller) => {
      call.limits.send(caller, 0);
      const { conversationId, seq, ended } = request;
      await call.chat.callRecords.add(caller, { conversationId, seq: decodeSeq(seq), ended });
      return {};
    },
  ),

  unary(method.ringMember, 'read', { ...session, breakGlass: true }, async (call, request, caller) => {
    const { conversationId, username } = request;
    const state = namesOf(RingStateSchema).nameOf(request.state) ?? 'ringing';
    await call.chat.rings.set(caller, { conversationId, username, state });
    return {};
  }),
];
