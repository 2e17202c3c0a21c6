import type { ActivityItem, ActivityKind } from '../../../model/activity.js';
import type { Entry, Store } from '../../../storage/kv/store.js';
import type { Blocked } from '../../../chat/blocking/ignored-senders.js';
import type { Core } from '../../../chat/chat-host.js';
import type { KeywordMatcher } from '../../../chat/keywords/keyword-matcher.js';
import { accountIdOf } from '../../../chat/membership/access.js';
import type { OwnGroup } from '../../../chat/membership/own-groups.js';
import { countedAfter } from '../../../chat/membership/unread-marks.js';
import { decodeMessage, type StoredMessage } from '../../../chat/message-log/message-log.js';
import { toMessage } from '../../../chat/message-log/to-message.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { shouldNotify } from '../notifications/content/reply-alerts.js';
import { readIn } from '../../../chat/tables/group-tables.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import { isReadable } from '../../../chat/tables/readable-ranges.js';
import type { MessageRecord } from '../../../chat/tables/message-record.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Place } from '../search/search-index.js';
import type { ThreadReader, ThreadScope } from '../../../chat/threads/thread-reader.js';
import { forGroups } from '../../../chat/threads/thread-readers.js';

/** Number of messages that a call keeps in memory. */
const maxCached = 2_000;

/** A message that may concern the person. */
export type Candidate = Pick<Place, 'id' | 'seq'>;

/** `kind` undefined: the message does not concern the person. */
export type Examined = Place & {
  readonly own: ThreadScope;
  readonly record: MessageRecord;
  readonly revision: number;
  readonly keyword: string;
  kind: ActivityKind | undefined;
  alerted: boolean;
};

/** Reads messages, and decides whether they concern one person. Serves one call. */
export class ActivityReader {
  /** Several cursors and the page need the same messages. */
  private readonly messages = new Map<string, StoredMessage>();

  constructor(
    readonly core: Pick<Core, 'context' | 'accesses' | 'people' | 'threadReaders'>,
    readonly groups: ReadonlyMap<string, OwnGroup>,
    /** The groups, and the direct conversations that have threads. Of those, only the replies are listed. */
    readonly conversations: ReadonlyMap<string, ThreadScope>,
    readonly keywords: KeywordMatcher,
    private readonly blocked: Blocked,
  ) {}

  get store(): Store {
    return this.core.context.store;
  }

  threadsIn(own: ThreadScope): ThreadReader {
    return this.core.threadReaders.of(own, this.blocked);
  }

  /** In the same order. Includes messages that the person may not see. */
  async read(candidates: readonly Candidate[]): Promise<readonly (StoredMessage | undefined)[]> {
    const known = candidates.map(({ id, seq }) => this.messages.get(`${id} ${seq}`));
    const missing = candidates.filter((_, i) => !known[i]);
    const rows = await read(
      this.store,
      missing.map(({ id, seq }) => tables.message.at(id, seq)),
    );
    if (this.messages.size > maxCached) this.messages.clear();
    missing.forEach(({ id, seq }, i) => {
      const row = rows[i];
      if (row) this.messages.set(`${id} ${seq}`, decodeMessage(row));
    });
    return candidates.map(({ id, seq }, i) => known[i] ?? this.messages.get(`${id} ${seq}`));
  }

  /** In the same order, without missing messages. Ignores blocks, so that the result can be cached. */
  async examine(candidates: readonly Candidate[]): Promise<readonly Examined[]> {
    const messages = await this.read(candidates);
    const replies: Examined[] = [];
    const urgent: Examined[] = [];
    const examined = candidates.flatMap(({ id, seq }, i) => {
      const [own, message] = [this.conversations.get(id), messages[i]];
      if (!own || !message) return [];
      const { record, revision } = message;
      const { self, readable } = own.access;
      const counts =
        record.text !== null && record.event === '' && record.sender !== self && isReadable(readable, seq);
      const isInGroup = counts && own.access.kind === 'group';
      const keyword = isInGroup ? (this.keywords.find(id, record) ?? '') : '';
      const isDirectReply = counts && !isInGroup && record.thread > 0;
      const kind = isInGroup ? kindOf(record, self, keyword) : isDirectReply ? 'thread' : undefined;
      const one: Examined = {
        id,
        seq,
        time: record.createTime,
        own,
        record,
        revision,
        keyword,
        kind,
        alerted: false,
      };
      if (isInGroup && record.content?.type === 'urgent') urgent.push(one);
      if (isInGroup && !kind && record.thread > 0) replies.push(one);
      return [one];
    });
    const follows = await read(
      this.store,
      replies.map(({ id, own, record }) => tables.follow.at(id, own.access.self, record.thread)),
    );
    replies.forEach((reply, i) => {
      const row = follows[i];
      if (row && reply.seq > row.record.since) reply.kind = 'thread';
    });
    await this.markAlerted(urgent);
    return examined;
  }

  /** Those of the messages that the list shows now, in the same order. */
  async show(candidates: readonly Candidate[]): Promise<ActivityItem[]> {
    const hits = await this.withoutHidden((await this.examine(candidates)).filter(({ kind }) => kind));
    await this.core.people.load(
      hits.flatMap(({ id, own: { access }, record }) =>
        access.kind === 'group'
          ? [record.sender, ...record.mentions]
              .filter((number) => number > 0)
              .map((number) => ({ groupId: id, number, changes: access.head.changes }))
          : [],
      ),
    );
    const items = new Map<Examined, ActivityItem>();
    await forGroups([...new Set(hits.map(({ own }) => own))], async (own) => {
      const { id, access, entry } = own;
      const some = hits.filter((hit) => hit.own === own);
      const reader = this.threadsIn(own);
      const roots = [...new Set(some.map(({ record }) => record.thread))].filter((root) => root > 0);
      const threads = roots.length > 0 ? await reader.read(roots) : [];
      const people = await this.core.accesses.membersIn(
        access,
        some.map(({ record }) => record),
      );
      // The person may have been removed before a message was written or edited (G11).
      reader.isDoubtful ||= some.some(({ revision }) => revision > access.headRevision);
      if (!(await this.core.threadReaders.isStillIn(reader))) return;
      const readSeq = countedAfter(entry);
      const cursor = {
        level: 'all',
        readSeq: access.kind === 'group' ? readIn({ readSeq }, access.member) : readSeq,
      } as const;
      for (const hit of some) {
        const { seq, record, kind, keyword, alerted } = hit;
        const message = toMessage(id, seq, record, people);
        if (!kind || reader.blocked.has(message.senderId)) continue;
        const thread = threads.find(({ root }) => root === record.thread);
        const heard = {
          seq,
          thread,
          alsoToGroup: record.alsoToGroup,
          isCalled: true,
          // Like a keyword, an urgent message also reaches people who don't follow its thread.
          hasKeyword: keyword !== '' || alerted,
        };
        items.set(hit, {
          kind,
          message,
          keyword,
          alerted,
          unread: !isImported(record) && shouldNotify(heard, cursor),
        });
      }
    });
    return hits.flatMap((hit) => items.get(hit) ?? []);
  }

  /** An alert is listed as a mention. */
  private async markAlerted(urgent: readonly Examined[]): Promise<void> {
    const lists = await read(
      this.store,
      urgent.map(({ id, seq }) => tables.urgentRecipients.range(id, seq)),
    );
    urgent.forEach((one, i) => {
      one.alerted = lists[i]?.some((row) => isAmongRecipients(one.own, row)) ?? false;
      if (one.alerted && one.kind !== 'reply') one.kind = 'mention';
    });
  }

  private async withoutHidden(hits: readonly Examined[]): Promise<readonly Examined[]> {
    const doubtful = hits.filter(({ own, seq }) => this.threadsIn(own).mayHide(seq));
    const marks = await read(
      this.store,
      doubtful.map(({ own, id, seq }) => tables.hidden.at(accountIdOf(own.access), id, seq)),
    );
    const hidden = new Set(doubtful.filter((_, i) => marks[i]));
    return hits.filter((hit) => !hidden.has(hit));
  }
}

/** `row`: the people whom the send or one step of an urgent message has addressed. */
export function isAmongRecipients({ access }: ThreadScope, row: Entry): boolean {
  return tables.urgentRecipients.row(row).record.numbers.includes(access.self);
}

function kindOf(
  { answered, mentions }: MessageRecord,
  self: number,
  keyword: string,
): ActivityKind | undefined {
  if (answered === self) return 'reply';
  if (mentions.includes(self) || mentions.includes(0)) return 'mention';
  return keyword === '' ? undefined : 'keyword';
}
