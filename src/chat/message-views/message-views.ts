import type { Entry, ReadRequest, Store } from '../../storage/kv/store.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { Message } from '../context/types.js';
import type { Access, Accesses, AccessOptions } from '../membership/access.js';
import { isBlocking } from '../membership/direct-heads.js';
import type { Annotations } from '../message-log/annotations.js';
import { withAnnotation, toAnnotations } from '../message-log/annotations.js';
import { decodeMessage } from '../message-log/message-log.js';
import type { StoredMessage } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { withReactions } from '../message-log/votes.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import { reactedRange } from '../tables/key-ranges.js';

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
      const about = await this.accesses.requests(accountId, id, options);
      const { results } = await this.store.read([
        ...about,
        ...part.flatMap((seq): ReadRequest[] => [
          { key: tables.message.key(id, seq) },
          { key: tables.annotation.key(id, seq) },
          { key: tables.hidden.key(accountId, id, seq) },
          reactedRange(id, accountId, seq, seq + 1),
        ]),
      ]);
      const access = this.accesses.decode(accountId, id, results, options);
      if (!access) return undefined;
      const found: StoredMessage[] = [];
      const [annotations, own]: [Entry[], Entry[]] = [[], []];
      part.forEach((seq, i) => {
        const [message, annotation = [], hidden, reacted = []] = results.slice(about.length + 4 * i);
        const entry = message?.[0];
        if (!entry || hidden?.[0] || !isReadable(access.readable, seq)) return;
        found.push(decodeMessage(entry));
        annotations.push(...annotation);
        own.push(...reacted);
      });
      shown.push(...(await this.show(access, found, toAnnotations(annotations, own))));
    }
    return shown;
  }
}
