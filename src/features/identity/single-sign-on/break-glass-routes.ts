import { BreakGlassService } from '../../../api/holdfast/v1/break_glass_pb.js';
import { admin, provenAdmin, session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { BreakGlass } from './break-glass/break-glass.js';

const { method } = BreakGlassService;

export const breakGlassRoutes: Routes<{ readonly breakGlass: BreakGlass }> = [
  unary(method.listBreakGlass, 'read', { ...admin, priority: 'ordinary' }, async (call, _, actor) => {
    const { breakGlass } = call.chat;
    return { people: await breakGlass.list(actor), hasProvider: breakGlass.hasProvider };
  }),

  unary(
    method.setBreakGlass,
    'change',
    { ...provenAdmin, priority: 'ordinary' },
    async (call, request, actor) => {
      await call.chat.breakGlass.set(actor, request);
      return {};
    },
  ),

  unary(method.testPasskey, 'change', session, async (call, { passkey }, caller) => {
    await call.chat.breakGlass.testPasskey(caller, passkey);
    return {};
  }),
];
