import type { Mutant } from './mutant.js';

/** Servers that lose keys, or have them sent to the wrong devices. */
export const encryptionMutants: readonly Mutant[] = [
  {
    name: 'ignore-members-version',
    does: 'stores a ciphertext although somebody was added after its key was shared',
    breaks: ['G18'],
    faults: ['slow', 'hold'],
    edits: [
      {
        file: 'chat/commits/groups/group-commit-builder.js',
        find: 'this.requireMembersVersion(operation.membersVersion);',
        replace: '',
      },
    ],
  },
  {
    name: 'dehydrated-gets-nothing',
    does: 'drops the keys for dehydrated devices',
    breaks: ['G18'],
    faults: ['restart', 'kill'],
    edits: [
      {
        file: 'features/identity/encryption-keys/inboxes.js',
        find: 'if (isShared || isDevice)',
        replace: 'if (inbox === spare?.record.deviceId) continue; if (isShared || isDevice)',
      },
    ],
  },
  {
    name: 'list-ended-devices',
    does: 'still lists devices whose sessions have ended, so senders keep their keys',
    breaks: ['G18'],
    faults: ['restart', 'kill'],
    edits: [
      {
        file: 'features/identity/encryption-keys/account-keys.js',
        find: '(sessions[i]?.[k]?.record.expireTime ?? 0) > now()',
        replace: 'true',
      },
    ],
  },
];
