import { pollState } from '../../client/display-text/poll-state.js';
import { printable } from '../../client/display-text/printable.js';
import type { Poll, PollOption } from '../../model/content/content.js';

/** The question, then a line for each option. */
export function pollLines(poll: Poll): readonly string[] {
  return [`${printable(poll.question)} (${pollState(poll)})`, ...poll.options.map(optionLine)];
}

/** Says nothing of 0 votes, because lists of unread messages come without counts. */
export function optionLine({ text, votes, own }: PollOption, index: number): string {
  const count = `${votes} ${votes === 1 ? 'vote' : 'votes'}${own ? ', your choice' : ''}`;
  return `${index + 1}. ${printable(text)}${votes === 0 ? '' : ` (${count})`}`;
}
