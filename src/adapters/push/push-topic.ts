import { createHmac } from 'node:crypto';
import type { PushSubscription } from '../../features/messaging/notifications/push/push-service.js';

/**
 * Names a subject to one device's push service, which must not learn which devices hear of the same one. 32 characters are
 * the maximum, and Apple's service refuses lengths that no Base64 has.
 */
export function topicOf({ secret }: Pick<PushSubscription, 'secret'>, subject: string): string {
  return createHmac('sha256', secret).update(subject).digest('base64url').slice(0, 32);
}

/** Google delivers 20 messages with topics to a device, and then one every three minutes. It keeps only four topics. */
export function takesTopics(host: string): boolean {
  return !/\.google(apis)?\.com$/.test(host);
}
