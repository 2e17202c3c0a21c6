import type { EscalationRecord } from '../../tables/urgent-tables.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { ReadRequest, Revision, Store } from '../../../storage/kv/store.js';
import { decodeMessage, type StoredMessage } from '../../message-log/message-log.js';
import { isVoteKey } from '../../message-log/votes.js';
import type { PinsRecord, AnnotationRecord } from '../../tables/change-tables.js';
import { tables } from '../../tables/tables.js';
import { readAll } from '../../store-access/read-all.js';
import type { PageRecord } from '../../tables/alert-tables.js';
import { changesUrgent, type LogOperation } from './message-operations.js';

/** The stored messages that the operations of a commit refer to, and their changes. */
export type ReferencedMessages = {
  readonly messages: ReadonlyMap<number, StoredMessage>;
  readonly annotations: ReadonlyMap<number, AnnotationRecord>;
  /** The reactions of the people who make the changes, by `reactionName`, with their order. */
  readonly reacted: ReadonlyMap<string, number>;
  readonly pins: PinsRecord;
  /** All of the conversation, if an operation opens another one. */
  readonly escalations: ReadonlyMap<number, EscalationRecord>;
  readonly alerts: ReadonlyMap<number, PageRecord>;
  /** Numbers of the messages with a `firing` row. */
  readonly firing: ReadonlySet<number>;
  /** The earlier acknowledgements of the people who acknowledge, by `acknowledgementName`. */
  readonly acknowledged: ReadonlySet<string>;
  /** Numbers of the messages to delete that have a copy for a legal hold. */
  readonly copied: ReadonlySet<number>;
};

const noPins: PinsRecord = { seqs: [], people: [], times: [] };

export const nothingReferenced: ReferencedMessages = {
  messages: new Map(),
  annotations: new Map(),
  reacted: new Map(),
  pins: noPins,
  escalations: new Map(),
  alerts: new Map(),
  firing: new Set(),
  acknowledged: new Set(),
  copied: new Set(),
};

export function acknowledgementName(seq: number, number: number): string {
  return `${seq} ${number}`;
}

export function reactionName(accountId: string, seq: number, emoji: string): string {
  return `${accountId} ${seq} ${emoji}`;
}

/**
 * Reads the messages that these operations refer to. Every change to a message also changes the
 * conversation's head, so the result is valid if the commit finds the same head. `atLeast`: revision of the
 * known head, which permits a cheaper read. Without it, the result is current.
 */
export async function readReferenced(
  store: Pick<Store, 'read'>,
  id: string,
  operations: readonly LogOperation[],
  atLeast?: Revision,
): Promise<ReferencedMessages> {
  const changed = new Set<number>();
  const quoted = new Set<number>();
  const reactions = new Map<string, ReadRequest>();
  // Those of whom all reactions and votes on a message are needed.
  const changers = new Map<string, readonly [string, number]>();
  let pins = false;
  for (const operation of operations) {
    if (operation.type === 'append') {
      if (operation.replyTo > 0) quoted.add(operation.replyTo);
      continue;
    }
    if (operation.type === 'delete') {
      for (const seq of operation.seqs) changed.add(seq);
    } else if (operation.type === 'escalate') {
      changed.add(operation.seq);
    } else {
      const { seq, sender } = operation;
      const { accountId } = sender;
      changed.add(seq);
      if (operation.type === 'react' && !isVoteKey(operation.emoji)) {
        const { emoji } = operation;
        reactions.set(reactionName(accountId, seq, emoji), {
          key: tables.reacted.key(id, accountId, seq, emoji),
        });
      } else if (operation.type !== 'pin') changers.set(`${accountId} ${seq}`, [accountId, seq]);
    }
    if (operation.type === 'delete' || operation.type === 'pin') pins = true;
  }
  const urgent = escalationRequests(id, operations);
  if (changed.size + quoted.size + urgent.length === 0) return nothingReferenced;
  const seqs = [...new Set([...changed, ...quoted])];
  const deletions = operations.filter((one) => one.type === 'delete');
  const deleted = deletions.flatMap((one) => one.seqs);
  const requests: ReadRequest[] = [
    ...deleted.map((seq) => ({ key: tables.kept.key(id, seq) })),
    ...seqs.map((seq) => ({ key: tables.message.key(id, seq) })),
    ...[...changed].map((seq) => ({ key: tables.annotation.key(id, seq) })),
    ...reactions.values(),
    ...(pins ? [{ key: tables.pins.key(id) }] : []),
  ];
  // A copy for a legal hold is written without the head, so the cheaper read could miss it.
  const options = atLeast === undefined || deletions.some(({ kept }) => kept.size > 0) ? {} : { atLeast };
  const all = await readAll(store, requests, options);
  const results = all.slice(deleted.length);
  const messages = results.slice(0, seqs.length).flat().map(decodeMessage);
  const rest = results.slice(seqs.length + changed.size);
  const [stored] = pins ? (rest.pop() ?? []) : [];
  const annotations = new Map(
    results
      .slice(seqs.length, seqs.length + changed.size)
      .flat()
      .map(({ key, value }) => [decodeKey(key)[3] as number, tables.annotation.decode(value)]),
  );
  // Reading a range is the most expensive part, and most edited messages have no reactions.
  const own = [...changers.values()]
    .filter(([, seq]) => (annotations.get(seq)?.emojis.length ?? 0) > 0)
    .map(([accountId, seq]) => tables.reacted.between([id, accountId, seq], [id, accountId, seq + 1]));
  const reacted = [...rest, ...(await readAll(store, own, options))].flat();
  const answers = operations.flatMap((one) =>
    one.type === 'answerUrgent' && one.reader ? [{ seq: one.seq, number: one.reader.number }] : [],
  );
  const earlier = answers.map(({ seq, number }) => ({ key: tables.acknowledgement.key(id, seq, number) }));
  const found = await readAll(store, [...earlier, ...urgent], options);
  const rows = found.slice(earlier.length).flat();
  const escalations = rows.filter(({ key }) => tables.escalation.has(key));
  const alerts = rows.filter(({ key }) => tables.alert.has(key));
  return {
    messages: new Map(messages.map((message) => [message.seq, message])),
    annotations,
    reacted: new Map(
      reacted.map(({ key, value }) => {
        const [, , , accountId, seq, emoji] = decodeKey(key) as [
          string,
          string,
          string,
          string,
          number,
          string,
        ];
        return [reactionName(accountId, seq, emoji), tables.reacted.decode(value).order];
      }),
    ),
    escalations: new Map(
      escalations.map(({ key, value }) => [Number(decodeKey(key)[3]), tables.escalation.decode(value)]),
    ),
    alerts: new Map(alerts.map(({ key, value }) => [Number(decodeKey(key)[3]), tables.alert.decode(value)])),
    firing: new Set(rows.flatMap(({ key }) => (tables.firing.has(key) ? tables.firing.partsOf(key)[1] : []))),
    acknowledged: new Set(
      answers.filter((_, i) => found[i]?.[0]).map(({ seq, number }) => acknowledgementName(seq, number)),
    ),
    copied: new Set(deleted.filter((_, i) => all[i]?.[0])),
    pins: stored ? tables.pins.decode(stored.value) : noPins,
  };
}

function escalationRequests(id: string, operations: readonly LogOperation[]): readonly ReadRequest[] {
  const opens = operations.some((one) => one.type === 'append' && one.escalation);
  const seqs = operations.flatMap((one) => (changesUrgent(one) && 'seq' in one ? one.seq : []));
  return [
    ...(opens ? [tables.escalation.range(id)] : []),
    ...seqs.flatMap((seq) => [{ key: tables.escalation.key(id, seq) }, { key: tables.alert.key(id, seq) }]),
    ...operations.flatMap((one) =>
      one.type === 'answerUrgent' ? { key: tables.firing.key(id, one.seq) } : [],
    ),
  ];
}
