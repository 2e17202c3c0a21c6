import { GetScimStatusResponseSchema, ScimService } from '../../api/holdfast/v1/scim_pb.js';
import { scimTroubles, type ScimStatus } from '../../model/scim.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type ScimOverview = ScimStatus & { readonly url: string };
export type ScimToken = { readonly token: string; readonly url: string };

const rpc = ScimService.method;

/** SCIM provisioning. The methods throw the same errors as those of `ChatClient`. */
export class ScimClient extends ServiceClient {
  static of(client: ExtensibleClient): ScimClient {
    return client.extend((failover) => new ScimClient(failover));
  }

  /** For admins. */
  async status(options: RequestOptions = {}): Promise<ScimOverview> {
    const reply = await this.repeat(rpc.getScimStatus, {}, options);
    return decodePlain(GetScimStatusResponseSchema, reply, {
      tokenTime: 0,
      requestTime: 0,
      errorTime: 0,
      troubles: (troubles) => scimTroubles.filter((one) => troubles.includes(one)),
    });
  }

  /** For owners. Replaces any earlier token. */
  async createToken(options: RequestOptions = {}): Promise<ScimToken> {
    return pick(await this.once(rpc.createScimToken, {}, options), 'token', 'url');
  }

  /** For owners. Returns whether there was a token. */
  async revokeToken(options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.revokeScimToken, {}, options)).revoked;
  }

  /** For owners. Returns whether the account exists already. */
  async match(scimUserName: string, username: string, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.matchScimUser, { scimUserName, username }, options)).existing;
  }
}
