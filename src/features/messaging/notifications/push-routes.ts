import { PushService } from '../../../api/holdfast/v1/push_pb.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { PushStore } from './push/push-store.js';

const { method } = PushService;

const none = new Uint8Array();

export const pushRoutes: Routes<{ readonly push: PushStore }> = [
  unary(method.getPush, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    const { publicKey, subscription } = await call.chat.push.state(caller);
    if (!subscription) return { publicKey: copyOf(publicKey) };
    const { endpoint, key, secret, withText } = subscription;
    return {
      publicKey: copyOf(publicKey),
      subscription: { endpoint, p256dh: copyOf(key), auth: copyOf(secret), withText },
    };
  }),

  unary(
    method.setPushSubscription,
    'change',
    { ...session, breakGlass: true },
    async (call, { subscription }, caller) => {
      const { endpoint = '', p256dh: key = none, auth: secret = none, withText = false } = subscription ?? {};
      await call.chat.push.subscribe(caller, { endpoint, key, secret, withText });
      return {};
    },
  ),

  unary(
    method.removePushSubscription,
    'change',
    { ...session, breakGlass: true },
    async (call, _, caller) => {
      await call.chat.push.unsubscribe(caller);
      return {};
    },
  ),
];

/** The encoder's types take no bytes that other memory could share. */
function copyOf(bytes: Uint8Array = new Uint8Array()): Uint8Array<ArrayBuffer> {
  return new Uint8Array(bytes);
}
