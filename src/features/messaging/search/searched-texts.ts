import type { Member } from '../../../chat/context/types.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { textsOf } from '../../../model/search/message-matcher.js';

const anybody: Member = { accountId: '', username: '', deleted: false };

/** `textsOf` for a stored message. */
export function searchedTexts(record: MessageRecord): readonly string[] {
  return textsOf(toMessage('', 0, record, () => anybody));
}
