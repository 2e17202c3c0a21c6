import { readWholeLog, surelyLogged } from '../../../chat/message-log/change-log.js';
import { readMessages, type StoredMessage } from '../../../chat/message-log/message-log.js';
import { corrupt, type MomentReader } from '../../store-io/moment-reader.js';
import type { LineOf } from '../../../export-format/export-line.js';

/**
 * Reads all messages of a conversation, page by page. Throws CORRUPT if one is missing. `last`: number of the
 * last message.
 */
export async function* messagesIn(
  reader: MomentReader,
  id: string,
  last: number,
): AsyncGenerator<readonly StoredMessage[]> {
  for (let from = 1; from <= last; from += reader.pageSize) {
    const to = Math.min(from + reader.pageSize, last + 1);
    const [page = []] = (await readMessages(reader, [{ id, from, to }])).messages;
    const missing = page.findIndex(({ seq }, i) => seq !== from + i);
    if (page.length !== to - from || missing >= 0) {
      const seq = from + (missing < 0 ? page.length : missing);
      throw corrupt(`message ${seq} of conversation ${id} is missing`);
    }
    yield page;
  }
}

/**
 * Exports the deletions in a change log and numbers them without gaps. Other changes are left out: they only
 * matter to clients that continue with the same store. `last`: number of the log's last entry. Returns the
 * number of the last deletion, or 0.
 */
export async function* deletionLines(
  reader: MomentReader,
  id: string,
  last: number,
): AsyncGenerator<LineOf<'deletion'>, number> {
  let number = 0;
  for (const { seqs, changed, number: stored } of await readWholeLog(reader, id, last)) {
    if (changed) continue;
    // The log may have lost its beginning. Its deletions then get higher numbers than those of any complete
    // log.
    const first = last > surelyLogged ? Math.max(stored, surelyLogged + 1) : stored;
    number = number === 0 ? first : number + 1;
    yield { type: 'deletion', conversation_id: id, number, seqs: [...seqs] };
  }
  return number;
}
