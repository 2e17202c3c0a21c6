import { maxCallMembers } from '../../../model/calls.js';
import { fallbackText } from '../../../model/content/fallback.js';
import { editableFor } from '../../../model/limits.js';
import type { Amendment, AmendmentRule } from '../../../chat/commits/messages/amendment.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { contentIn, maxCallSeconds } from '../../../chat/message-log/message-content.js';
import type { StoredCall } from '../../../chat/tables/stored-content.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';

/** Milliseconds for which an ended call can go on. The device that ended it may have lost sight of the others. */
const endedGrace = 120_000;

/** The change to a call's message after a participant's report; undefined: none. Throws NOT_A_CALL. */
export function recordedCall(
  record: MessageRecord,
  { person, details, now }: Amendment,
): ReturnType<AmendmentRule> {
  const call = contentIn(record);
  if (call?.type !== 'call') throw new ChatError('NOT_A_CALL');
  const ended = details.ended === true;
  const { outcome, people = [], seconds: before = 0 } = call;
  const elapsed = now - record.createTime;
  if (elapsed - before * 1_000 > (outcome ? endedGrace : editableFor)) return undefined;
  const seconds = Math.min(maxCallSeconds, Math.max(before, Math.floor(elapsed / 1_000)));
  const isNew = !people.includes(person) && people.length < maxCallMembers;
  // Several participants report the same end.
  if (!isNew && (ended ? outcome !== undefined : seconds === before)) return undefined;
  const content: StoredCall = {
    type: 'call',
    video: call.video,
    ...((ended || outcome) && { outcome: 'completed' }),
    seconds,
    people: isNew ? [...people, person] : people,
  };
  const text = fallbackText(content);
  // A new text makes the store erase the old one.
  return text === record.text ? { content } : { content, text };
}
