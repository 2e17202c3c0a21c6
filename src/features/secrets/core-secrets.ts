import { works } from '../../chat/commits/groups/invitation-use.js';
import { tables } from '../../chat/tables/tables.js';
import { amount } from '../../platform/text/amount.js';
import { revokeGroupInvitations } from './revoke-group-invitations.js';
import { endedByRestore, type Secret } from './secret.js';

/** The links of the core. Its keys and sessions are steps of `SecretRotation`. */
export const coreSecrets: readonly Secret[] = [
  {
    id: 'workspace_invitations',
    restore: endedByRestore(tables.serviceInvitation, {
      noun: 'workspace invitation',
      advice: 'Create new links under Admin.',
      isInForce: works,
    }),
  },
  {
    id: 'channel_invitations',
    restore: endedByRestore(tables.invitation, {
      noun: 'channel invitation',
      advice: "Create new links in each channel's settings.",
      isInForce: works,
    }),
    rotation: {
      replace: {
        run: async ({ context, writers }, { signal }) => revokeGroupInvitations(context, writers, signal),
        text: (count) => `Revoked ${amount(count, 'channel invite link')}. Members can create new ones.`,
      },
    },
  },
  {
    id: 'password_links',
    restore: endedByRestore(tables.reset, {
      noun: 'password link',
      advice: 'Create new links with "holdfast admin reset NAME".',
      isInForce: ({ expireTime }, time) => expireTime > time,
    }),
  },
];
