import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { SecurityService } from '../../api/holdfast/v1/security_pb.js';
import type * as api from '../../api/holdfast/v1/security_pb.js';
import type { CodeSetup } from '../../api/holdfast/v1/session_pb.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover, RequestOptions, ServerRequest } from '../transport/failover.js';
import type { Time } from '../types.js';

export type { CodeSetup };

export type Passkey = {
  readonly id: string;
  readonly name: string;
  /** Browsers offer the passkey on pages of this domain. */
  readonly domain: string;
  readonly createTime: Time;
  readonly useTime: Time;
  readonly synced: boolean;
};

export type Security = {
  /** When the authenticator app was set up. Missing: there is none. */
  readonly codesTime?: Time;
  readonly passkeys: readonly Passkey[];
  /** Number of recovery codes that are left. */
  readonly recoveryCodes: number;
  /** The service requires a second factor for logins from this time on. Missing: it is optional. */
  readonly requiredTime?: Time;
  /** When an administrator has removed the second factor. Missing: never, or the person has read it. */
  readonly resetTime?: Time;
  /** When this break-glass session ends at the latest. Missing: an ordinary session. */
  readonly breakGlassEndTime?: Time;
  /** The user is named for break-glass access, and has yet to test a passkey. Missing: no. */
  readonly passkeyTestNeeded?: true;
};

/** How the user can prove who they are. */
export type ProofWays = Pick<api.StartProofResponse, 'password' | 'codes' | 'passkey' | 'loginOnly'>;

export type Proof = { readonly password: string } | { readonly code: string } | { readonly passkey: string };

/** Milliseconds for calls that check a password. */
const longDeadline = 15_000;

/**
 * The API's methods for second factors. They throw the same errors as the methods of `ChatClient`. After PROOF_NEEDED, the call
 * succeeds once `prove` has. `host`: the host name in the page's address; '' for programs without a page.
 */
export class SecurityClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): SecurityClient {
    return client.extend((calls) => new SecurityClient(calls));
  }

  async get(options: RequestOptions = {}): Promise<Security> {
    const reply = await this.repeat((service, call) => service.getSecurity({}, call), options);
    const { codesTime, requiredTime, resetTime, recoveryCodes } = reply;
    return {
      recoveryCodes,
      passkeys: reply.passkeys.map(({ id, name, domain, createTime, useTime, synced }) => {
        return { id, name, domain, synced, createTime: decodeTime(createTime), useTime: decodeTime(useTime) };
      }),
      ...(codesTime && { codesTime: decodeTime(codesTime) }),
      ...(requiredTime && { requiredTime: decodeTime(requiredTime) }),
      ...(reply.breakGlassEndTime && { breakGlassEndTime: decodeTime(reply.breakGlassEndTime) }),
      ...(reply.passkeyTestNeeded && { passkeyTestNeeded: true }),
      ...(resetTime && { resetTime: decodeTime(resetTime) }),
    };
  }

  async startProof(host: string, options: RequestOptions = {}): Promise<ProofWays> {
    return this.repeat((service, call) => service.startProof({ pageHost: host }, call), options);
  }

  async prove(proof: Proof, options: RequestOptions = {}): Promise<void> {
    const request = { proof: proofOf(proof) };
    const rules = { ...options, deadline: longDeadline };
    await this.repeat((service, call) => service.prove(request, call), rules);
  }

  async startCodes(host: string, options: RequestOptions = {}): Promise<CodeSetup> {
    const { setup } = await this.repeat(
      (service, call) => service.startCodes({ pageHost: host }, call),
      options,
    );
    if (!setup) throw new Error('the server has sent no secret');
    return setup;
  }

  /** Returns new recovery codes, or none if there are some already. */
  async confirmCodes(
    answer: { readonly setup: string; readonly code: string },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    return (await this.once((service, call) => service.confirmCodes(answer, call), options)).recoveryCodes;
  }

  async removeCodes(options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.removeCodes({}, call), options);
  }

  /** Voids the earlier ones. */
  async renewRecoveryCodes(options: RequestOptions = {}): Promise<readonly string[]> {
    return (await this.repeat((service, call) => service.renewRecoveryCodes({}, call), options))
      .recoveryCodes;
  }

  /** Options for the browser, as JSON. */
  async startPasskey(host: string, options: RequestOptions = {}): Promise<string> {
    const request = { pageHost: host };
    return (await this.repeat((service, call) => service.startPasskey(request, call), options)).options;
  }

  /** Returns new recovery codes, or none if there are some already. */
  async addPasskey(
    answer: { readonly passkey: string; readonly name: string },
    options: RequestOptions = {},
  ): Promise<readonly string[]> {
    return (await this.once((service, call) => service.addPasskey(answer, call), options)).recoveryCodes;
  }

  async renamePasskey(
    passkey: { readonly id: string; readonly name: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat((service, call) => service.renamePasskey(passkey, call), options);
  }

  async removePasskey(id: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.removePasskey({ id }, call), options);
  }

  async forgetDevices(options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.forgetDevices({}, call), options);
  }

  async dismissReset(options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.dismissReset({}, call), options);
  }

  /** Options for a login with nothing but a passkey. Works without a login. */
  async startPasskeyLogin(host: string, options: RequestOptions = {}): Promise<string> {
    const request = { pageHost: host };
    return (await this.repeat((service, call) => service.startPasskeyLogin(request, call), options)).options;
  }

  private async repeat<T>(call: SecurityCall<T>, options: RequestOptions & { readonly deadline?: number }) {
    return this.#calls.repeat(through(call), options);
  }

  private async once<T>(call: SecurityCall<T>, options: RequestOptions) {
    return this.#calls.once(through(call), options);
  }
}

function proofOf(proof: Proof) {
  if ('password' in proof) return { case: 'password' as const, value: proof.password };
  if ('code' in proof) return { case: 'code' as const, value: proof.code };
  return { case: 'passkey' as const, value: proof.passkey };
}

type SecurityCall<T> = (service: Client<typeof SecurityService>, options: RpcOptions) => Promise<T>;

function through<T>(call: SecurityCall<T>): ServerRequest<T> {
  return async ({ transport }, options) => call(createClient(SecurityService, transport), options);
}
