import { BreakGlassService, ListBreakGlassResponseSchema } from '../../api/holdfast/v1/break_glass_pb.js';
import type { BreakGlassPerson } from '../../model/break-glass.js';
import { decodePlain } from '../../wire/decode-plain.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type BreakGlassList = { readonly people: readonly BreakGlassPerson[]; readonly hasProvider: boolean };

const rpc = BreakGlassService.method;

/** Who may log in while the identity provider is down. The methods throw the same errors as those of `ChatClient`. */
export class BreakGlassClient extends ServiceClient {
  static of(client: ExtensibleClient): BreakGlassClient {
    return client.extend((failover) => new BreakGlassClient(failover));
  }

  /** For administrators. */
  async list(options: RequestOptions = {}): Promise<BreakGlassList> {
    const reply = await this.repeat(rpc.listBreakGlass, {}, options);
    return decodePlain(ListBreakGlassResponseSchema, reply);
  }

  /** For owners. */
  async set(username: string, named: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setBreakGlass, { username, named }, options);
  }

  /** `passkey`: the browser's answer to `SecurityClient.startPasskeyLogin`. */
  async testPasskey(passkey: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.testPasskey, { passkey }, options);
  }
}

/** What the person still lacks, the most serious first. */
export function readinessOf(person: BreakGlassPerson): 'ineligible' | 'noPasskey' | 'untested' | 'ready' {
  if (!person.eligible) return 'ineligible';
  if (!person.hasPasskey) return 'noPasskey';
  return person.passkeyTested ? 'ready' : 'untested';
}
