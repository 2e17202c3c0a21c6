import type { Core } from '../../../chat/chat-host.js';
import { readRowPages } from '../../../chat/store-access/read-rows.js';
import { amount } from '../../../platform/text/amount.js';
import { keptByRotation, removeSecret, rotationConcurrency, type Secret } from '../../secrets/secret.js';
import { mailTables } from './email/mail-tables.js';
import { rotateMailSecrets } from './email/rotate-mail-secrets.js';
import type { PushStore } from './push/push-store.js';
import { pushTables } from './push/push-tables.js';

type Parts = Core & { readonly push: PushStore };

export const notificationSecrets: readonly Secret<Parts>[] = [
  {
    id: 'unsubscribe_links',
    rotation: {
      isKey: true,
      replace: {
        run: async ({ context }, { signal }) => rotateMailSecrets(context, signal),
        text: (count) =>
          `Replaced the unsubscribe links for ${amount(count, 'email address', 'email addresses')}. Links in earlier emails no longer work.`,
      },
    },
  },
  {
    // Subscriptions are useless without it, so it goes only together with the sessions.
    id: 'push_key',
    rotation: {
      isKey: true,
      replace: {
        run: async (parts, { replacesKeys, signal }) => replacesKeys && removePushKey(parts, signal),
        text: () =>
          'Replaced the key for push notifications. Notifications resume in each browser after the next sign-in.',
      },
      remaining: {
        run: async ({ context }, { replacesKeys }) =>
          replacesKeys ? 0 : context.store.count(pushTables.subscription.range()),
        text: (count) =>
          `The key for push notifications is unchanged, so a thief can send fake notifications to ${amount(count, 'device')}. To replace the key, make sure all nodes are on the current version, then run this command with --end-sessions.`,
      },
    },
  },
  {
    id: 'mail_password',
    rotation: keptByRotation(
      mailTables.serverPassword,
      () =>
        "Change the mail server's password or OAuth2 secrets at your provider, then enter the new ones under Admin → Email.",
    ),
  },
];

/** The subscriptions go first: after an interruption, nobody must count as reachable on a device that refuses the key. */
async function removePushKey(
  { context: { store }, push }: Parts,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  for await (const page of readRowPages(store, pushTables.subscription.range(), rotationConcurrency)) {
    signal?.throwIfAborted();
    await Promise.all(
      page.map(async ({ parts: [accountId, sessionId] }) => push.unsubscribe({ accountId, sessionId })),
    );
  }
  return removeSecret(store, pushTables.keys.at());
}
