import { PushService } from '../../api/holdfast/v1/push_pb.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

/** Where a browser or an app receives notifications while it is closed. */
export type PushSubscription = {
  readonly endpoint: string;
  readonly p256dh: Uint8Array<ArrayBuffer>;
  readonly auth: Uint8Array<ArrayBuffer>;
  /** Notifications contain the texts of messages. */
  readonly withText: boolean;
};

const rpc = PushService.method;

/**
 * The API's methods for notifications on devices. All are idempotent. They throw the same errors as the methods of
 * `ChatClient`.
 */
export class PushClient extends ServiceClient {
  static of(client: ExtensibleClient): PushClient {
    return client.extend((failover) => new PushClient(failover));
  }

  /** The key with which browsers subscribe, and this session's subscription. Undefined if the servers send none. */
  async get(options: RequestOptions = {}) {
    const { publicKey, subscription } = await this.repeat(rpc.getPush, {}, options);
    return publicKey.length === 0 ? undefined : { publicKey: new Uint8Array(publicKey), subscription };
  }

  /** Replaces the subscription of this session. */
  async subscribe(subscription: PushSubscription, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setPushSubscription, { subscription }, options);
  }

  async unsubscribe(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removePushSubscription, {}, options);
  }
}
