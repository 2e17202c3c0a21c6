import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';
import { keptByRestore, keptByRotation, type Secret } from '../../secrets/secret.js';
import { monitorTables } from './tables.js';

const { heartbeat } = monitorTables;

export const monitorSecrets: readonly Secret[] = [
  {
    id: 'heartbeat_urls',
    restore: keptByRestore(heartbeat, {
      noun: 'heartbeat URL',
      isInForce: ({ state }) => state !== 'deleted',
    }),
    rotation: keptByRotation(
      heartbeat,
      (count) =>
        `Kept the URLs of ${amount(count, 'heartbeat monitor')}, because only their hashes are stored. If the machine was compromised while it was running, have channel owners run "${programName()} heartbeat replace-url".`,
    ),
  },
  {
    id: 'paused_monitors',
    restore: keptByRestore(heartbeat, {
      noun: 'paused monitor',
      isInForce: ({ state }) => state === 'paused',
    }),
  },
];
