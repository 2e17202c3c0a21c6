import type { EncryptionState } from '../../model/content/encryption.js';
import type { Message } from '../types.js';

const messageStates: Readonly<Record<EncryptionState, string>> = {
  confirmed: '',
  historical: "from history: this device can't check who sent messages from before it had the current keys",
  unconfirmed:
    "sender not confirmed: its key didn't come from one of their approved devices, so it may be forged",
  untrusted: 'sender not trusted: their keys have changed, or no member added them',
  diverged:
    'member lists differ: the server showed its sender other members, so compare them outside Holdfast',
  outdated: 'outdated: this device has seen a later edit',
  locked: "can't decrypt: this device doesn't have your encryption keys",
  pending: 'decrypting…',
  missingKey: "can't decrypt: its key wasn't shared with you, or you've reset encryption since",
  replayed: 'not shown: it is a copy of an earlier message',
  invalid: "can't decrypt: it is damaged or was tampered with",
  unavailable: "can't decrypt: something failed on this device",
};

/** Empty if there is nothing to warn of. */
export function messageStateText({ encryption }: Pick<Message, 'encryption'>): string {
  return encryption ? messageStates[encryption] : '';
}

/** A short form, for after the sender's name in a list. */
export function messageStateNote(message: Pick<Message, 'encryption'> = {}): string {
  const [short = ''] = messageStateText(message).split(':');
  return short === '' ? '' : ` (${short})`;
}
