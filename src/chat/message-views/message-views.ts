import type { Store } from '../../storage/kv/store.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { Message } from '../context/types.js';
import type { Access, Accesses, AccessOptions } from '../membership/access.js';
import { isBlocking } from '../membership/direct-heads.js';
import { withAnnotation, toAnnotations, type Annotations } from '../message-log/annotations.js';
import { decodeMessage, type StoredMessage } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { withReactions } from '../message-log/votes.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';

/** Number of messages per read. Each needs four requests. */
const together = 100;

/** Without the reactions of the other person, whom the reader blocks. */
function withOwnReactions(message: Message): Message {
  const { reactions = [] } = message;
  const own = reactions.flatMap((one) => (one.own ? [{ ...one, count: 1 }] : []));
  return withReactions(message, own);
}

/** Builds the `Message`s that clients see. */
export class MessageViews {
  constructor(
    private readonly store: Pick<Store, 'read'>,
    private readonly accesses: Accesses,
    private readonly ignored: IgnoredReactions,
  ) {}

  /** `messages`: only those that the member may see. */
  async show(
    access: Access,
    messages: readonly StoredMessage[],
    { bySeq, own }: Annotations,
  ): Promise<Message[]> {
    const people = await this.accesses.membersIn(
      access,
      messages.map(({ record }) => record),
    );
    const shown = messages.map(({ seq, record }) =>
      withAnnotation(toMessage(access.id, seq, record, people), bySeq.get(seq), own),
    );
    if (access.kind === 'group') return this.ignored.without(access.member.accountId, access.id, shown);
    return isBlocking(access.readable) ? shown.map(withOwnReactions) : shown;
  }

  /**
   * The current messages with these numbers, in the same order. Leaves out missing ones, those that the
   * account may not see, and those it has deleted for itself. Undefined if the account is not a member.
   */
  async read(
    accountId: string,
    id: string,
    seqs: readonly number[],
    options?: AccessOptions,
  ): Promise<Message[] | undefined> {
    const shown: Message[] = [];
    for (let at = 0; at === 0 || at < seqs.length; at += together) {
      const part = seqs.slice(at, at + together);
      const queries = part.map(
        (seq) =>
          [
            tables.message.at(id, seq),
            tables.annotation.at(id, seq),
            tables.hidden.at(accountId, id, seq),
            tables.reacted.between([id, accountId, seq], [id, accountId, seq + 1]),
          ] as const,
      );
      const { access, rows } = await this.accesses.find(accountId, id, queries, options);
      if (!access) return undefined;
      const visible = rows.filter(([, , hidden], i) => !hidden && isReadable(access.readable, part[i] ?? 0));
      const found = visible.flatMap(([message]) => (message ? decodeMessage(message) : []));
      const annotations = toAnnotations(
        visible.flatMap(([, annotation]) => annotation ?? []),
        visible.flatMap(([, , , reacted]) => reacted),
      );
      shown.push(...(await this.show(access, found, annotations)));
    }
    return shown;
  }
}
