import { EncryptionService, type GetEncryptionResponse } from '../../api/holdfast/v1/encryption_pb.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Time } from '../types.js';
import { ServiceClient } from '../rpc/service-client.js';

/** A session of the user that has encryption keys, or has asked for them. */
export type EncryptionDevice = {
  readonly sessionId: string;
  readonly deviceId: string;
  readonly isCurrent: boolean;
  readonly isApproved: boolean;
  /** Set while it waits for approval. */
  readonly requestTime?: Time;
};

/** What the servers say about the user's encryption. */
export type EncryptionOverview = {
  /** People can set up encryption and create encrypted conversations. */
  readonly isAllowed: boolean;
  readonly isSetUp: boolean;
  readonly devices: readonly EncryptionDevice[];
  /** The oldest reset from a device without the keys, while the previous recovery key still opens the earlier messages. */
  readonly keylessReset?: { readonly time: Time; readonly expireTime: Time };
};

const rpc = EncryptionService.method;
/** The most people in one GetKeys request. */
const maxPeople = 100;

/** The requests about encryption that need no keys, and so load none of the rest of this folder. */
export class EncryptionClient extends ServiceClient {
  static of(client: ExtensibleClient): EncryptionClient {
    return client.extend((failover) => new EncryptionClient(failover));
  }

  async overview(options: RequestOptions = {}): Promise<EncryptionOverview> {
    return decodeOverview(await this.repeat(rpc.getEncryption, {}, options));
  }

  /** The usernames of the people who haven't set up encryption. Throws ACCOUNT_NOT_FOUND for an unknown username. */
  async withoutKeys(usernames: readonly string[], options: RequestOptions = {}): Promise<readonly string[]> {
    const missing = new Set<string>();
    for (let at = 0; at < usernames.length; at += maxPeople) {
      const request = { usernames: usernames.slice(at, at + maxPeople) };
      const { people } = await this.repeat(rpc.getKeys, request, options);
      for (const { username, identity } of people) if (identity === '') missing.add(username.toLowerCase());
    }
    return usernames.filter((username) => missing.has(username.toLowerCase()));
  }

  /** For admins. Existing encrypted conversations keep working either way. */
  async allow(allowed: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setEncryptionPolicy, { allowed }, options);
  }
}

export function decodeOverview(reply: GetEncryptionResponse): EncryptionOverview {
  const { replaceTime, expireTime } = reply.replaced[0] ?? {};
  return {
    ...(replaceTime &&
      expireTime && { keylessReset: { time: decodeTime(replaceTime), expireTime: decodeTime(expireTime) } }),
    isAllowed: reply.allowed,
    isSetUp: reply.identityId !== '',
    devices: reply.devices.map(({ sessionId, device, approved, requestTime }) => ({
      sessionId,
      deviceId: device?.deviceId ?? '',
      isCurrent: sessionId === reply.sessionId,
      isApproved: approved,
      ...(requestTime && { requestTime: decodeTime(requestTime) }),
    })),
  };
}
