import type { LoginRequest, LoginResponseSchema } from '../../api/holdfast/v1/session_pb.js';
import { SecondStepNeeded } from '../../chat/auth/second-factor/second-step.js';
import type { OpenedSession } from '../../chat/auth/sessions/session-opening.js';
import type { ResponseFields } from '../codec/encode-response.js';
import { encodeAccount } from '../codec/encode.js';
import type { RequestContext } from '../request-context.js';
import { passkeySite } from './passkey-site.js';

/** What a request says about the second factor, for every way of logging in. */
export function secondFactorOf(
  call: RequestContext,
  { code, passkey, remember, remembered, setup, pageHost }: LoginRequest,
) {
  return { code, passkey, remember, device: remembered, setup, site: passkeySite(call, pageHost) };
}

/** Answers with the session, or with the step that is missing if the program knows steps. */
export async function loginResponse(
  { addresses }: Pick<RequestContext, 'addresses'>,
  { knowsSteps }: Pick<LoginRequest, 'knowsSteps'>,
  open: () => Promise<OpenedSession>,
): Promise<ResponseFields<typeof LoginResponseSchema>> {
  try {
    const { token, account, expireTime, remembered, recoveryCodes } = await open();
    return {
      token,
      remembered,
      recoveryCodes,
      expireTime,
      account: encodeAccount(account),
      servers: addresses.servers,
      webServers: addresses.webServers,
    };
  } catch (error) {
    if (!knowsSteps || !(error instanceof SecondStepNeeded)) throw error;
    return { step: error.step };
  }
}
