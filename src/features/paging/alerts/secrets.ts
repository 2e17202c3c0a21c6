import { endedByRestore, type Secret } from '../../secrets/secret.js';
import { alertTables } from './tables.js';

export const alertSecrets: readonly Secret[] = [
  {
    // A window that was ended after the backup would keep an alert from paging.
    id: 'maintenance_windows',
    restore: endedByRestore(alertTables.window, {
      noun: 'maintenance window',
      advice: 'Alerts page again. Start any window that you still need.',
      isInForce: ({ endTime }, time) => endTime > time,
      // As if it was ended early, so that the alerts that it has held back or snoozed page.
      end: (record) => ({ ...record, endTime: 0, reason: '' }),
    }),
  },
];
