import {
  BotAdminService,
  BotCredentialSchema,
  ManagedBotSchema,
  type BotCredential as ApiCredential,
} from '../../api/holdfast/v1/bot_admin_pb.js';
import type { BotCredential, BotRevocation, MakerChoice, ManagedBot } from '../../model/managed-bots.js';
import { decodePlain, ifSet } from '../../wire/decode-plain.js';
import type { ExtensibleClient } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type { BotCredential, BotMaker, BotRevocation, ManagedBot } from '../../model/managed-bots.js';

const rpc = BotAdminService.method;

/** The bots of the whole service, for administrators. Methods throw as those of `ChatClient`. */
export class BotAdminClient extends ServiceClient {
  static of(client: ExtensibleClient): BotAdminClient {
    return client.extend((failover) => new BotAdminClient(failover));
  }

  async list(): Promise<readonly ManagedBot[]> {
    const { bots } = await this.repeat(rpc.listManagedBots, {});
    return bots.map((bot) =>
      decodePlain(ManagedBotSchema, bot, {
        useTime: null,
        credentials: (all) => all.map(decodeCredential),
      }),
    );
  }

  /** Ends all tokens and hooks that a person has made. */
  async revoke(choice: MakerChoice): Promise<BotRevocation> {
    const maker =
      'accountId' in choice
        ? { case: 'accountId' as const, value: choice.accountId }
        : { case: 'username' as const, value: choice.username };
    const { revoked, unknown } = await this.once(rpc.revokeBotCredentials, { maker });
    return { revoked: revoked.map(decodeCredential), unknown: unknown.map(decodeCredential) };
  }
}

function decodeCredential(credential: ApiCredential): BotCredential {
  return decodePlain(BotCredentialSchema, credential, { creatorGone: ifSet });
}
