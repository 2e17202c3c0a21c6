import { SessionService } from '../../api/holdfast/v1/session_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { deviceOf } from '../../rpc/auth/login-device.js';
import { loginResponse, secondFactorOf } from '../../rpc/auth/login-steps.js';
import { anybody, cachedSession, session } from '../../rpc/auth/policies.js';
import { encodeSession } from '../../rpc/codec/encode.js';
import { networkOf } from '../../rpc/limits/client-address.js';
import { unary, type Routes } from '../../rpc/route.js';

const { method } = SessionService;

export const sessionRoutes: Routes<Chat> = [
  unary(method.login, 'long', { ...anybody, priority: 'exempt' }, async (call, request) => {
    const { chat, address, limits } = call;
    const { username, password, deviceName, ticket } = request;
    const origin = networkOf(address);
    const second = secondFactorOf(call, request);
    const device = deviceOf(call, request);
    return loginResponse(call, request, async () =>
      limits.login(address, async () =>
        chat.sessions.login({ username, password, deviceName, device, ticket, second, origin, address }),
      ),
    );
  }),

  unary(
    method.logout,
    'change',
    { ...cachedSession, breakGlass: true, priority: 'exempt' },
    async (call, _, caller) => {
      await call.chat.sessions.logout(caller);
      return {};
    },
  ),

  unary(
    method.listSessions,
    'read',
    { ...session, breakGlass: true, priority: 'exempt' },
    async (call, _, caller) => {
      const sessions = await call.chat.sessions.list(caller);
      return { sessions: sessions.map(encodeSession) };
    },
  ),

  unary(method.revokeSession, 'change', { ...session, priority: 'exempt' }, async (call, request, caller) => {
    await call.chat.sessions.revoke(caller, request.sessionId);
    return {};
  }),

  unary(method.revokeOtherSessions, 'change', { ...session, priority: 'exempt' }, async (call, _, caller) => {
    await call.chat.sessions.revokeOthers(caller);
    return {};
  }),

  unary(method.updateSession, 'change', { ...session, priority: 'exempt' }, async (call, request, caller) => {
    const { sessionId, deviceName, confirm } = request;
    return {
      session: encodeSession(await call.chat.sessions.update(caller, { sessionId, deviceName, confirm })),
    };
  }),

  unary(method.createOnCallToken, 'change', session, async (call, { name }, caller) => {
    const { secondFactors, onCall } = call.chat;
    await secondFactors.requireProof(caller);
    const created = await onCall.tokens.create(caller, name);
    return { token: created.token, session: encodeSession(created.session) };
  }),
];
