import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { BreakGlassService } from '../../api/holdfast/v1/break_glass_pb.js';
import type { BreakGlassPerson } from '../../model/break-glass.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export type BreakGlassList = { readonly people: readonly BreakGlassPerson[]; readonly hasProvider: boolean };

/** Who may log in while the identity provider is down. The methods throw the same errors as those of `ChatClient`. */
export class BreakGlassClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): BreakGlassClient {
    return client.extend((calls) => new BreakGlassClient(calls));
  }

  /** For administrators. */
  async list(options: RequestOptions = {}): Promise<BreakGlassList> {
    const reply = await this.repeat((service, call) => service.listBreakGlass({}, call), options);
    const people = reply.people.map(({ username, hasPasskey, passkeyTested, eligible }) => ({
      username,
      hasPasskey,
      passkeyTested,
      eligible,
    }));
    return { people, hasProvider: reply.hasProvider };
  }

  /** For owners. */
  async set(username: string, named: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.setBreakGlass({ username, named }, call), options);
  }

  /** `passkey`: the browser's answer to `SecurityClient.startPasskeyLogin`. */
  async testPasskey(passkey: string, options: RequestOptions = {}): Promise<void> {
    await this.#calls.once(
      ({ transport }, call) => createClient(BreakGlassService, transport).testPasskey({ passkey }, call),
      options,
    );
  }

  private async repeat<T>(
    call: (service: Client<typeof BreakGlassService>, options: RpcOptions) => Promise<T>,
    rules: RequestOptions,
  ): Promise<T> {
    return this.#calls.repeat(
      ({ transport }, options) => call(createClient(BreakGlassService, transport), options),
      rules,
    );
  }
}

/** What the person still lacks, the most serious first. */
export function readinessOf(person: BreakGlassPerson): 'ineligible' | 'noPasskey' | 'untested' | 'ready' {
  if (!person.eligible) return 'ineligible';
  if (!person.hasPasskey) return 'noPasskey';
  return person.passkeyTested ? 'ready' : 'untested';
}
