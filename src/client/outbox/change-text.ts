import type { MessageChange } from './outbox-change.js';

/** A change in a few words, with the whole text of an edit. */
export function changeText(change: MessageChange): string {
  if (change.kind === 'edit') return `edit: ${change.text}`;
  if (change.kind === 'react') return `${change.remove ? 'removal of the ' : ''}reaction ${change.emoji}`;
  if (change.kind === 'vote') return `${change.remove ? 'removal of a ' : ''}vote in poll ${change.seq}`;
  const what = change.seqs.length === 1 ? 'a message' : `${change.seqs.length} messages`;
  return `deletion of ${what} for ${change.forEveryone ? 'everyone' : 'you'}`;
}
