import { createECDH } from 'node:crypto';
import type {
  PushKeyPair,
  PushMessage,
  PushOutcome,
  PushServices,
  PushSubscription,
} from '../../features/messaging/notifications/push/push-service.js';
import { AddressRules } from '../outbound-http/address-rules.js';
import { isPublicContact } from './contact.js';
import type { PushPoster } from './push-post.js';
import { ServicePauses } from './service-pauses.js';

const curve = 'prime256v1';
/** iPhones and Firefox end the subscription of a site that sends several messages which show nothing. */
const alwaysShowing = /(^|\.)push\.(apple|services\.mozilla)\.com$/;
const apple = /(^|\.)push\.apple\.com$/;

export type WebPushOptions = {
  readonly poster: PushPoster;
  /** As for `PushPost`. */
  readonly allowed: readonly string[];
  /** The poster's contact, for warnings about it. */
  readonly contact?: string;
  /** Milliseconds of a monotonic clock. */
  readonly elapsed: () => number;
  readonly logger: { warn(details: object, message: string): void };
};

/** Knows what the answers of push services mean, and when each of them can be called. */
export class WebPush implements PushServices {
  private readonly rules: AddressRules;
  private readonly pauses: ServicePauses;
  private readonly warned = new Set<string>();
  private isContactChecked = false;

  constructor(private readonly options: WebPushOptions) {
    this.rules = new AddressRules(options.allowed);
    this.pauses = new ServicePauses(options.elapsed);
  }

  accepts(endpoint: string): boolean {
    return this.rules.mayCallUrl(endpoint);
  }

  newKeyPair(): PushKeyPair {
    const pair = createECDH(curve);
    const publicKey = pair.generateKeys();
    const key = pair.getPrivateKey();
    // Leading zeros are missing.
    return { publicKey, privateKey: Buffer.concat([Buffer.alloc(32 - key.length), key]) };
  }

  isValid({ key, secret }: Pick<PushSubscription, 'key' | 'secret'>): boolean {
    if (key.length !== 65 || secret.length !== 16) return false;
    try {
      const own = createECDH(curve);
      own.generateKeys();
      // Fails for points that are not on the curve.
      own.computeSecret(key);
      return true;
    } catch {
      return false;
    }
  }

  mayWithdraw(endpoint: string): boolean {
    return !alwaysShowing.test(new URL(endpoint).hostname);
  }

  pause(endpoint: string): number {
    return this.pauses.of(endpoint);
  }

  async send(to: PushSubscription, message: PushMessage, keys: PushKeyPair): Promise<PushOutcome> {
    const { endpoint } = to;
    if (!this.isContactChecked && apple.test(new URL(endpoint).hostname)) this.checkContact();
    const pause = message.skipsBackoff ? this.pauses.requested(endpoint) : this.pauses.begin(endpoint);
    if (pause > 0) return pause;
    const { status, wait, forbidden } = await this.options.poster.post(to, message, keys);
    if (forbidden === undefined && isPassing(status)) return this.pauses.failed(endpoint, wait);
    this.pauses.answered(endpoint);
    if (status >= 200 && status < 300) return 'accepted';
    if (status === 404 || status === 410) return 'gone';
    if (status === 413) return 'tooLarge';
    this.warn(new URL(endpoint).origin, forbidden === undefined ? { status } : { reason: forbidden });
    return 'refused';
  }

  close(): void {
    this.options.poster.close();
  }

  /** Warns once if Apple is likely to refuse the contact. */
  checkContact(): void {
    const { contact, logger } = this.options;
    if (!this.isContactChecked && contact !== undefined && !isPublicContact(contact))
      logger.warn(
        { contact },
        'iPhones and Safari may get no notifications because the push contact has no public domain. Set push.contact to mailto:NAME@DOMAIN.',
      );
    this.isContactChecked = true;
  }

  /** Once for each service. */
  private warn(origin: string, details: object): void {
    if (this.warned.has(origin) || this.warned.size >= 1_000) return;
    this.warned.add(origin);
    this.options.logger.warn({ origin, ...details }, 'a push service is not accepting notifications');
  }
}

/** Whether the same message may be taken later. 406 is what the service of Windows says instead of 429. */
function isPassing(status: number): boolean {
  return status === 0 || status === 406 || status === 429 || status >= 500;
}
