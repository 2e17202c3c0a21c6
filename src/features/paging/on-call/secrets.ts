import { tables } from '../../../chat/tables/tables.js';
import { amount } from '../../../platform/text/amount.js';
import { endedByRestore, deletedByRotation, type Secret } from '../../secrets/secret.js';
import { onCallTables } from './tables.js';

export const onCallSecrets: readonly Secret[] = [
  {
    id: 'calendar_feeds',
    restore: endedByRestore(onCallTables.feed, {
      noun: 'on-call calendar link',
      advice: 'Ask everyone on call to subscribe again, or their calendars will stop updating.',
    }),
    // Only their hashes are stored, but a thief who has signed in could have made one.
    rotation: deletedByRotation(
      onCallTables.feed,
      (count) =>
        `Revoked ${amount(count, 'on-call calendar link')}. Those calendars no longer update, so tell people to create new links.`,
    ),
  },
  {
    // They are sessions, so a rotation ends them with the others.
    id: 'on_call_tokens',
    restore: endedByRestore(tables.session, {
      noun: 'on-call token',
      advice: 'Create new ones for the jobs that apply your on-call file.',
      isInForce: ({ onCallToken = false, expireTime }, time) => onCallToken && expireTime > time,
      end: (session) => (session.onCallToken ? { ...session, expireTime: 0 } : session),
    }),
  },
];
