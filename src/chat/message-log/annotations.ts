import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import type { Message, Reaction } from '../context/types.js';
import { readRows, type Results } from '../store-access/read-rows.js';
import type { AnnotationRecord } from '../tables/change-tables.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { emojiOfKey, keyOfEmoji, withReactions } from './votes.js';

/** The annotations of some messages, as one reader sees them. */
export type Annotations = {
  readonly bySeq: ReadonlyMap<number, AnnotationRecord>;
  /** The reader's own reactions, as `SEQ EMOJI`. */
  readonly own: ReadonlySet<string>;
};

type AnnotationQueries = readonly [
  ReturnType<typeof tables.annotation.range>,
  ReturnType<typeof tables.reacted.range>,
];

/** For the annotations of messages with from <= seq < to. Pass their results to `decodeAnnotations`. */
export function annotationQueries(
  id: string,
  accountId: string,
  from: number,
  to: number,
): AnnotationQueries {
  return [
    tables.annotation.between([id, from], [id, to]),
    tables.reacted.between([id, accountId, from], [id, accountId, to]),
  ];
}

export async function decodeAnnotations(
  store: Pick<Store, 'read'>,
  [, reactions]: AnnotationQueries,
  [annotations, reacted]: Results<AnnotationQueries>,
): Promise<Annotations> {
  if (reacted.length < limits.readEntries) return toAnnotations(annotations, reacted);
  // Only a reader with more than 1,000 reactions on these messages needs a further read.
  const more = await readRows(store, reactions.after(reacted.at(-1)));
  return toAnnotations(annotations, [...reacted, ...more]);
}

/** Adds reactions, votes and pins to a message. */
export function withAnnotation(
  message: Message,
  annotation: AnnotationRecord | undefined,
  own: Annotations['own'],
): Message {
  if (!annotation || message.deleted || (annotation.emojis.length === 0 && !annotation.pinned))
    return message;
  const reactions = reactionsOf(annotation).map(({ emoji, count }): Reaction => ({
    emoji,
    count,
    own: own.has(`${message.seq} ${keyOfEmoji(emoji, annotation.optionIds)}`),
  }));
  return {
    ...withReactions(message, reactions),
    ...(annotation.pinned && { pinned: true as const }),
  };
}

export function reactionsOf({
  emojis,
  counts,
  optionIds,
}: AnnotationRecord): readonly Omit<Reaction, 'own'>[] {
  return emojis.flatMap((key, i) => {
    const emoji = emojiOfKey(key, optionIds);
    return emoji === undefined ? [] : [{ emoji, count: counts[i] ?? 0 }];
  });
}

export function toAnnotations(
  annotations: readonly RowOf<typeof tables.annotation>[],
  own: readonly RowOf<typeof tables.reacted>[],
): Annotations {
  return {
    bySeq: new Map(annotations.map(({ parts: [, seq], record }) => [seq, record])),
    own: new Set(own.map(({ parts: [, , seq, emoji] }) => `${seq} ${emoji}`)),
  };
}
