import { amount } from '../../../platform/text/amount.js';
import { endedByRestore, deletedByRotation } from '../../secrets/secret.js';
import type { Secret } from '../../secrets/secret.js';
import { onCallTables } from './tables.js';

export const calendarSecrets: readonly Secret[] = [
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
];
