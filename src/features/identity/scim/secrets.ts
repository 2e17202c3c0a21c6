import { programName } from '../../../platform/text/program-name.js';
import { endedByRestore, type Secret } from '../../secrets/secret.js';
import type { ScimAccess } from './scim-access.js';
import { scimTables } from './tables.js';

export const scimSecrets: readonly Secret<{ readonly scim: { readonly access: ScimAccess } }>[] = [
  {
    id: 'scim_token',
    restore: endedByRestore(scimTables.token, {
      noun: 'SCIM token',
      advice: 'Provisioning is stopped until you give your identity provider a new one.',
      isInForce: ({ hash }) => hash !== '',
      // A provider that still sends the former token raises SCIM_FAILING.
      end: (record) => ({ ...record, hash: '', formerHash: record.hash || record.formerHash }),
    }),
    rotation: {
      // Only its hash is stored, but a thief with an owner's session could have replaced it.
      replace: {
        run: async ({ scim }) => scim.access.revokeToken(undefined),
        text: () =>
          `Revoked the SCIM token, so people who leave are no longer deactivated. Run "${programName()} admin scim-token" now, and give the new token to your identity provider.`,
      },
    },
  },
];
