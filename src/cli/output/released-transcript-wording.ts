import { senderText } from '../../client/display-text/people-text.js';
import type { TranscriptWording } from '../../client/transcript/wording.js';
import { eventText } from './event-text.js';

/** The wording of a transcript that a script asks for. See terminal-or.ts. */
export const releasedTranscriptWording: TranscriptWording = {
  completeness: 'The transcript is complete only if its last line counts the messages.',
  olderRoot: 'From before the period: its thread continues below.',
  deletedMeanwhile: 'This message was deleted while the transcript was made.',
  sender: (message) => (message.senderId === '' ? 'an administrator' : senderText(message)),
  event: (message, event) => eventText(message, event, true),
};
