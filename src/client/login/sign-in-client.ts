import {
  FinishSignInResponse_State as State,
  ListLinksResponseSchema,
  PasswordLogins,
  SignInService,
} from '../../api/holdfast/v1/sign_in_pb.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { clientKinds } from '../../wire/names.js';
import type { ChatClient, DeviceInfo, Login } from '../chat-client.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { ServiceClient } from '../rpc/service-client.js';
import type { Failover, RequestOptions } from '../transport/failover.js';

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

const rpc = SignInService.method;

/** The API's methods for signing in through an organisation's provider. They throw the same errors as `ChatClient`. */
export class SignInClient extends ServiceClient {
  readonly #client: Pick<ChatClient, 'loginOf'>;

  private constructor(failover: Failover, client: Pick<ChatClient, 'loginOf'>) {
    super(failover);
    this.#client = client;
  }

  static of(client: Pick<ChatClient, 'extend' | 'loginOf'>): SignInClient {
    return client.extend((failover) => new SignInClient(failover, client));
  }

  async ways(options: RequestOptions = {}): Promise<SignInWays> {
    const reply = await this.repeat(rpc.listSignInWays, {}, options);
    return {
      providers: reply.providers.map((provider) => pick(provider, 'id', 'name')),
      passwordsForOwners: reply.passwords === PasswordLogins.OWNERS,
      ...pickIfSet(reply, 'breakGlass'),
    };
  }

  /** `pageOrigin`: '' for a program. */
  async begin(
    request: { readonly provider: string; readonly deviceName: string; readonly pageOrigin: string },
    options: RequestOptions = {},
  ) {
    const reply = await this.repeat(rpc.beginSignIn, request, { ...options, deadline });
    return pick(reply, 'ticket', 'url', 'typedCode', 'urlWithCode');
  }

  async finish(
    proof: { readonly ticket: string; readonly code: string; readonly invitation?: string | undefined },
    { client, deviceId = '', deviceName }: DeviceInfo,
    newcomer: Newcomer = { username: '' },
    options: RequestOptions = {},
  ): Promise<SignInResult> {
    const device = { deviceId, ...(client && { client: clientKinds.valueOf(client) }) };
    const who = 'existing' in newcomer ? { existing: { ...newcomer.existing, deviceName } } : newcomer;
    // A ticket works only once, so a repeat is safe. With a password, it could count as a second wrong attempt.
    const rule = 'existing' in newcomer ? 'once' : 'repeat';
    const reply = await this[rule](
      rpc.finishSignIn,
      { ...proof, ...device, ...who },
      { ...options, deadline },
    );
    if (reply.state === State.DONE && reply.login)
      return { state: 'done', ...this.#client.loginOf(reply.login) };
    if (reply.state === State.USERNAME_TAKEN) return { state: 'taken', username: reply.username };
    return { state: 'waiting' };
  }

  async beginLink(provider: string, pageOrigin: string, options: RequestOptions = {}) {
    const reply = await this.repeat(rpc.beginLink, { provider, pageOrigin }, { ...options, deadline });
    return pick(reply, 'ticket', 'url');
  }

  async finishLink(
    proof: { readonly ticket: string; readonly code: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.once(rpc.finishLink, proof, options);
  }

  async links(options: RequestOptions = {}): Promise<{
    readonly links: readonly SignInLink[];
    readonly hasPassword: boolean;
    readonly mayUsePassword: boolean;
  }> {
    const reply = await this.repeat(rpc.listLinks, {}, options);
    return decodePlain(ListLinksResponseSchema, reply, { links: { createTime: 0 } });
  }

  async removeLink(id: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeLink, { id }, options);
  }

  async setFirstPassword(password: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.setFirstPassword, { password }, { ...options, deadline });
  }

  /** `passkey`: the browser's answer to the options of `SecurityClient.startPasskeyLogin`. */
  async removePassword(passkey: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.removePassword, { passkey }, { ...options, deadline });
  }
}
