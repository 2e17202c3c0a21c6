import { defineReasons } from '../../../chat/errors/chat-error.js';

export const encryptionReasons = defineReasons({
  ENCRYPTION_FORBIDDEN: [
    'PERMISSION_DENIED',
    'Encrypted conversations are turned off in this workspace. Ask an admin to allow them.',
  ],
  ENCRYPTION_KEYS_MISSING: [
    'FAILED_PRECONDITION',
    "This person hasn't set up encryption yet. Ask them to set it up, and then try again.",
  ],
  ENCRYPTION_DEVICE_UNAPPROVED: [
    'FAILED_PRECONDITION',
    "This device doesn't have your encryption keys. Approve it from another device, or enter your recovery key.",
  ],
  ENCRYPTION_DEVICES_TOO_MANY: [
    'FAILED_PRECONDITION',
    "You can use encryption on up to 20 devices. Sign out of a device that you don't need.",
  ],
  ENCRYPTION_CONVERSATION_FULL: [
    'FAILED_PRECONDITION',
    'An encrypted conversation can have up to 100 members, with up to 100 devices in total. Remove someone first.',
  ],
  ENCRYPTION_INBOX_FULL: [
    'FAILED_PRECONDITION',
    'Too many keys are waiting for this person. Ask them to open an encrypted conversation, or remove them.',
  ],
  ENCRYPTION_BACKUP_FULL: [
    'FAILED_PRECONDITION',
    "Your key backup is full, so new keys aren't backed up. To make room, delete an encrypted channel that you no longer need.",
  ],
  ENCRYPTION_CONTACTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'You have too many encrypted contacts to share all their keys between your devices. Verify new contacts on each device.',
  ],
  ENCRYPTION_RESETS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'Your encryption was reset 10 times in 30 days without your keys. Enter a recovery key first, or try again in a few days.',
  ],
});
