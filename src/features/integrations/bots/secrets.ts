import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';
import { endedByRestore, keptByRestore, keptByRotation } from '../../secrets/secret.js';
import type { Secret } from '../../secrets/secret.js';
import { webhookTables } from './incoming-webhooks/webhook-tables.js';
import { botTables } from './tables.js';

export const botSecrets: readonly Secret[] = [
  {
    id: 'hooks',
    restore: keptByRestore(botTables.hook, { noun: 'outgoing webhook' }),
    rotation: keptByRotation(
      botTables.hook,
      (count) =>
        `The signing secrets of ${amount(count, 'outgoing webhook')} are unchanged, because new secrets would make the receiving services reject requests. Have channel owners recreate the webhooks and give the new secrets to those services. To list the webhooks, run "${programName()} admin bots".`,
    ),
  },
  {
    // A window that was ended after the backup would keep an alert from paging.
    id: 'maintenance_windows',
    restore: endedByRestore(webhookTables.window, {
      noun: 'maintenance window',
      advice: 'Alerts page again. Start any window that you still need.',
      isInForce: ({ endTime }, time) => endTime > time,
      // As if it was ended early, so that the alerts that it has held back or snoozed page.
      end: (record) => ({ ...record, endTime: 0, reason: '' }),
    }),
  },
];
