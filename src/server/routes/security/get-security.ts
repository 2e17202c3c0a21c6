import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { SecurityService } from '../../../api/holdfast/v1/security_pb.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const getSecurity = unary(SecurityService.method.getSecurity, 'read', async (call) => {
  const caller = await authenticate(call);
  const state = await call.chat.secondFactors.state(caller);
  const { codesTime, passkeys, recoveryCodes, recoveryTime, isRequired, requiredTime, resetTime } = state;
  const at = (time: number) => (time > 0 ? timestampFromMs(time) : undefined);
  return {
    ...{ codesTime: at(codesTime), recoveryCodes, recoveryTime: at(recoveryTime), resetTime: at(resetTime) },
    breakGlassEndTime: at(caller.breakGlassUntil ?? 0),
    passkeyTestNeeded: await call.chat.breakGlass.needsTest(caller),
    requiredTime: isRequired ? timestampFromMs(requiredTime) : undefined,
    passkeys: passkeys.map(({ createTime, useTime, ...passkey }) => {
      return { ...passkey, createTime: timestampFromMs(createTime), useTime: timestampFromMs(useTime) };
    }),
  };
});
