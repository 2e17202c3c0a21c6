import { BreakGlassService } from '../../../api/holdfast/v1/break_glass_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const testPasskey = unary(
  BreakGlassService.method.testPasskey,
  'change',
  async (call, { passkey }) => {
    await call.chat.breakGlass.testPasskey(await authenticate(call), passkey);
    return {};
  },
);
