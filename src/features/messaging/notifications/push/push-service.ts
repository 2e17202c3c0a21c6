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

/** A message to a device, which its push service keeps until the device can be reached. */
export type PushMessage = {
  /** At most 3,993 bytes. */
  readonly text: string;
  /** Replaces a message about the same subject that the device has not received yet. Services do not learn it. */
  readonly subject: string;
  /** Whether the device should be woken for it. */
  readonly urgent: boolean;
  /** Is attempted whatever has failed before, unless the service has asked this device to wait (G14). */
  readonly skipsBackoff?: boolean;
  /** Seconds for which it is worth something. */
  readonly lifetime: number;
};

/** The keys with which the nodes identify themselves to push services (RFC 8292). Browsers subscribe to them. */
export type PushKeyPair = {
  /** An uncompressed point of the curve P-256: 65 bytes. */
  readonly publicKey: Uint8Array;
  readonly privateKey: Uint8Array;
};

/**
 * 'gone': the device takes no more messages. 'refused': the service will not take this message. 'tooLarge': a shorter one
 * may pass. A number: milliseconds after which the service can be tried again.
 */
export type PushOutcome = 'accepted' | 'gone' | 'refused' | 'tooLarge' | number;

/** Hands messages over to push services. */
export interface PushServices {
  /** Whether an endpoint may be called, as far as its URL tells. */
  accepts(endpoint: string): boolean;
  newKeyPair(): PushKeyPair;
  /** Whether these can be the keys of a device. */
  isValid(subscription: Pick<PushSubscription, 'key' | 'secret'>): boolean;
  /** Whether a device may get messages that only take notifications away. */
  mayWithdraw(endpoint: string): boolean;
  /** Milliseconds until the endpoint's service can be tried again; 0: now. */
  pause(endpoint: string): number;
  /** Never throws, and never takes longer than some seconds. */
  send(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushOutcome>;
  close(): void;
}
