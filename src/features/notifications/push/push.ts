import type { Caller } from '../../../chat/context/types.js';

/** Where a browser or an app receives notifications (RFC 8030, RFC 8291). */
export type PushSubscription = {
  /** URL of its push service. */
  readonly endpoint: string;
  /** `p256dh`: a public key of 65 bytes. */
  readonly key: Uint8Array;
  /** `auth`: 16 bytes. */
  readonly secret: Uint8Array;
  /** Notifications contain the texts of messages. They are encrypted for the device in any case. */
  readonly withText: boolean;
};

export type PushState = {
  /** With which browsers subscribe. Undefined if the server sends no notifications to devices. */
  readonly publicKey: Uint8Array | undefined;
  readonly subscription: PushSubscription | undefined;
};

/** Notifications on devices on which no client is open. Each session can have one subscription, which ends with it. */
export interface Push {
  state(caller: Caller): Promise<PushState>;
  /** Throws PUSH_OFF, PUSH_ENDPOINT_INVALID, PUSH_KEYS_INVALID or UPGRADE_UNFINISHED. */
  subscribe(caller: Caller, subscription: PushSubscription): Promise<void>;
  /** Idempotent. */
  unsubscribe(caller: Caller): Promise<void>;
}
