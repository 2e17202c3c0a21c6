import { keptByRestore, removeSecret, type Secret } from '../../secrets/secret.js';
import { breakGlassTables } from './break-glass/break-glass-tables.js';
import { signInTables } from './tables.js';

export const signInSecrets: readonly Secret[] = [
  {
    id: 'refresh_token_key',
    rotation: {
      isKey: true,
      // Refresh tokens are useless without it, so it goes only together with the sessions.
      replace: {
        run: async ({ context }, { replacesKeys }) =>
          replacesKeys && removeSecret(context.store, signInTables.sealSecret.at()),
        text: () => 'Replaced the key that encrypts refresh tokens from sign-in providers.',
      },
    },
  },
  {
    id: 'break_glass',
    restore: keptByRestore(breakGlassTables.grant, {
      noun: 'emergency access grant',
      isInForce: ({ withdrawn }) => !withdrawn,
    }),
  },
];
