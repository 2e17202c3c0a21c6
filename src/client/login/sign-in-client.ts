import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import {
  FinishSignInResponse_State as State,
  PasswordLogins,
  SignInService,
} from '../../api/holdfast/v1/sign_in_pb.js';
import { clientKinds } from '../../wire/names.js';
import type { ChatClient, DeviceInfo, Login } from '../chat-client.js';
import { decodeTime } from '../codec/decode-time.js';
import type { Failover, RequestOptions, ServerRequest } from '../transport/failover.js';

export type SignInWay = { readonly id: string; readonly name: string };

export type SignInWays = {
  readonly providers: readonly SignInWay[];
  /** Whether only owners of the service can sign in with a password. */
  readonly passwordsForOwners: boolean;
  /** A provider is down, and people with break-glass access can log in with a passkey. Missing: no. */
  readonly breakGlass?: true;
};

/** How somebody who is new to the provider goes on: with this username, or with an account that the person has. */
export type Newcomer =
  | { readonly username: string }
  | { readonly existing: { readonly username: string; readonly password: string } };

/** 'waiting': the person is not done in the browser. 'taken': somebody else has the username. */
export type SignInResult =
  | ({ readonly state: 'done' } & Login)
  | { readonly state: 'waiting' }
  | { readonly state: 'taken'; readonly username: string };

export type SignInLink = {
  readonly id: string;
  readonly providerName: string;
  readonly label: string;
  readonly createTime: number;
};

/** Rechecking a password, and a provider that is slow. */
const deadline = 30_000;

/** The API's methods for signing in through an organisation's provider. They throw the same errors as `ChatClient`. */
export class SignInClient {
  /** Private at run time too, because it can contain a token. */
  readonly #calls: Failover;
  readonly #client: Pick<ChatClient, 'loginOf'>;

  private constructor(calls: Failover, client: Pick<ChatClient, 'loginOf'>) {
    this.#calls = calls;
    this.#client = client;
  }

  static of(client: Pick<ChatClient, 'extend' | 'loginOf'>): SignInClient {
    return client.extend((calls) => new SignInClient(calls, client));
  }

  async ways(options: RequestOptions = {}): Promise<SignInWays> {
    const { providers, passwords, breakGlass } = await this.#calls.repeat(
      through((service, call) => service.listSignInWays({}, call)),
      options,
    );
    const ways = providers.map(({ id, name }) => ({ id, name }));
    return {
      providers: ways,
      passwordsForOwners: passwords === PasswordLogins.OWNERS,
      ...(breakGlass && { breakGlass }),
    };
  }

  /** `pageOrigin`: '' for a program. */
  async begin(
    request: { readonly provider: string; readonly deviceName: string; readonly pageOrigin: string },
    options: RequestOptions = {},
  ) {
    const rules = { ...options, deadline };
    const reply = await this.#calls.repeat(
      through((service, call) => service.beginSignIn(request, call)),
      rules,
    );
    const { ticket, url, typedCode, urlWithCode } = reply;
    return { ticket, url, typedCode, urlWithCode };
  }

  async finish(
    proof: { readonly ticket: string; readonly code: string },
    { client, deviceId = '', deviceName }: DeviceInfo,
    newcomer: Newcomer = { username: '' },
    options: RequestOptions = {},
  ): Promise<SignInResult> {
    const device = { deviceId, ...(client && { client: clientKinds.valueOf(client) }) };
    const who = 'existing' in newcomer ? { existing: { ...newcomer.existing, deviceName } } : newcomer;
    const reply = await this.#calls.once(
      through((service, call) => service.finishSignIn({ ...proof, ...device, ...who }, call)),
      { ...options, deadline },
    );
    if (reply.state === State.DONE && reply.login)
      return { state: 'done', ...this.#client.loginOf(reply.login) };
    if (reply.state === State.USERNAME_TAKEN) return { state: 'taken', username: reply.username };
    return { state: 'waiting' };
  }

  async beginLink(provider: string, pageOrigin: string, options: RequestOptions = {}) {
    const { ticket, url } = await this.#calls.repeat(
      through((service, call) => service.beginLink({ provider, pageOrigin }, call)),
      { ...options, deadline },
    );
    return { ticket, url };
  }

  async finishLink(
    proof: { readonly ticket: string; readonly code: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.#calls.once(
      through((service, call) => service.finishLink(proof, call)),
      options,
    );
  }

  async links(options: RequestOptions = {}) {
    const { links, hasPassword, mayUsePassword } = await this.#calls.repeat(
      through((service, call) => service.listLinks({}, call)),
      options,
    );
    const shown = links.map(({ id, providerName, label, createTime }): SignInLink => ({
      ...{ id, providerName, label, createTime: decodeTime(createTime) },
    }));
    return { links: shown, hasPassword, mayUsePassword };
  }

  async removeLink(id: string, options: RequestOptions = {}): Promise<void> {
    await this.#calls.repeat(
      through((service, call) => service.removeLink({ id }, call)),
      options,
    );
  }

  async setFirstPassword(password: string, options: RequestOptions = {}): Promise<void> {
    await this.#calls.once(
      through((service, call) => service.setFirstPassword({ password }, call)),
      { ...options, deadline },
    );
  }

  /** `passkey`: the browser's answer to the options of `SecurityClient.startPasskeyLogin`. */
  async removePassword(passkey: string, options: RequestOptions = {}): Promise<void> {
    await this.#calls.once(
      through((service, call) => service.removePassword({ passkey }, call)),
      { ...options, deadline },
    );
  }
}

function through<T>(
  call: (service: Client<typeof SignInService>, options: RpcOptions) => Promise<T>,
): ServerRequest<T> {
  return async ({ transport }, options) => call(createClient(SignInService, transport), options);
}
