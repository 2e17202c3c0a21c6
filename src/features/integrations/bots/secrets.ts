import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';
import { keptByRestore, keptByRotation, type Secret } from '../../secrets/secret.js';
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
];
