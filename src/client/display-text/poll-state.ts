import type { Poll } from '../../model/content/content.js';

/** What the command line and the terminal client say about a poll besides its options. */
export function pollState({ closed, single }: Poll): string {
  return closed ? 'closed poll' : single ? 'poll, one choice' : 'poll, several choices';
}
