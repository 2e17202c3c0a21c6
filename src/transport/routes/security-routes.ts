import { SecurityService } from '../../api/holdfast/v1/security_pb.js';
import type { Chat } from '../../features/create-chat.js';
import { passkeySite } from '../../rpc/auth/passkey-site.js';
import { anybody, session } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';

const { method } = SecurityService;

export const securityRoutes: Routes<Chat> = [
  unary(method.getSecurity, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const state = await call.chat.secondFactors.state(caller);
    return {
      ...state,
      codesTime: state.codesTime || null,
      recoveryTime: state.recoveryTime || null,
      resetTime: state.resetTime || null,
      breakGlassEndTime: caller.breakGlassUntil,
      passkeyTestNeeded: await call.chat.breakGlass.needsTest(caller),
      requiredTime: state.isRequired ? state.requiredTime : null,
    };
  }),

  unary(method.startProof, 'read', session, async (call, { pageHost }, caller) => {
    return call.chat.secondFactors.startProof(caller, passkeySite(call, pageHost));
  }),

  unary(method.prove, 'long', session, async (call, { proof }, caller) => {
    await call.chat.secondFactors.prove(caller, proof.case ? { [proof.case]: proof.value } : {});
    return {};
  }),

  unary(method.startCodes, 'read', session, async (call, { pageHost }, caller) => {
    return { setup: await call.chat.secondFactors.startCodes(caller, pageHost) };
  }),

  unary(method.confirmCodes, 'change', session, async (call, request, caller) => {
    const { recoveryCodes } = await call.chat.secondFactors.confirmCodes(caller, request);
    return { recoveryCodes };
  }),

  unary(method.removeCodes, 'change', session, async (call, _, caller) => {
    await call.chat.secondFactors.removeCodes(caller);
    return {};
  }),

  unary(method.renewRecoveryCodes, 'change', session, async (call, _, caller) => {
    const { recoveryCodes } = await call.chat.secondFactors.renewRecoveryCodes(caller);
    return { recoveryCodes };
  }),

  unary(method.startPasskey, 'read', session, async (call, { pageHost }, caller) => {
    return { options: await call.chat.secondFactors.startPasskey(caller, passkeySite(call, pageHost)) };
  }),

  unary(method.addPasskey, 'change', session, async (call, request, caller) => {
    const { id, recoveryCodes } = await call.chat.secondFactors.addPasskey(caller, request);
    return { id, recoveryCodes };
  }),

  unary(method.renamePasskey, 'change', session, async (call, request, caller) => {
    await call.chat.secondFactors.renamePasskey(caller, request);
    return {};
  }),

  unary(method.removePasskey, 'change', session, async (call, { id }, caller) => {
    await call.chat.secondFactors.removePasskey(caller, id);
    return {};
  }),

  unary(method.forgetDevices, 'change', session, async (call, _, caller) => {
    await call.chat.secondFactors.forgetDevices(caller);
    return {};
  }),

  unary(method.dismissReset, 'change', session, async (call, _, caller) => {
    await call.chat.secondFactors.dismissReset(caller);
    return {};
  }),

  unary(method.startPasskeyLogin, 'read', anybody, async (call, { pageHost }) => ({
    options: await call.chat.secondFactors.startPasskeyLogin(passkeySite(call, pageHost)),
  })),
];
