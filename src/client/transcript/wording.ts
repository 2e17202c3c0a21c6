import { groupEventText } from '../display-text/group-event-text.js';
import { senderText } from '../display-text/people-text.js';
import type { GroupEvent, Message } from '../types.js';

/** The texts of a transcript that a caller can replace. */
export type TranscriptWording = {
  readonly completeness: string;
  readonly olderRoot: string;
  readonly deletedMeanwhile: string;
  readonly sender: (message: Message) => string;
  readonly event: (message: Message, event: GroupEvent) => string;
};

export const defaultWording: TranscriptWording = {
  completeness: 'A complete transcript ends with a count of its messages.',
  olderRoot: 'This message is from before the period. Its thread continues below.',
  deletedMeanwhile: 'This message was deleted while the transcript was being created.',
  sender: senderText,
  event: groupEventText,
};
