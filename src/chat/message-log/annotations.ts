import { decodeKey, keyAfter } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, ReadRange, Store } from '../../storage/kv/store.js';
import type { Message, Reaction } from '../context/types.js';
import type { AnnotationRecord } from '../tables/change-tables.js';
import { tables } from '../tables/tables.js';
import { readRange } from '../store-access/read-all.js';
import { reactedRange, annotationRange } from '../tables/key-ranges.js';
import { emojiOfKey, keyOfEmoji, withReactions } from './votes.js';

/** The annotations of some messages, as one reader sees them. */
export type Annotations = {
  readonly bySeq: ReadonlyMap<number, AnnotationRecord>;
  /** The reader's own reactions, as `SEQ EMOJI`. */
  readonly own: ReadonlySet<string>;
};

/**
 * Two read requests for the annotations of messages with from <= seq < to. Pass their results to `decodeAnnotations`.
 */
export function annotationRequests(
  id: string,
  accountId: string,
  from: number,
  to: number,
): readonly [ReadRange, ReadRange] {
  return [annotationRange(id, from, to), reactedRange(id, accountId, from, to)];
}

/** Takes the requests that `annotationRequests` returned, and their results. */
export async function decodeAnnotations(
  store: Pick<Store, 'read'>,
  [, reactions]: readonly [ReadRange, ReadRange],
  [annotations = [], reacted = []]: readonly (readonly Entry[])[],
): Promise<Annotations> {
  const last = reacted.at(-1);
  if (!last || reacted.length < limits.readEntries) return toAnnotations(annotations, reacted);
  // Only a reader with more than 1,000 reactions on these messages needs a further read.
  const more = await readRange(store, { ...reactions, start: keyAfter(last.key) });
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

export function toAnnotations(annotations: readonly Entry[], own: readonly Entry[]): Annotations {
  return {
    bySeq: new Map(
      annotations.map(({ key, value }) => [decodeKey(key)[3] as number, tables.annotation.decode(value)]),
    ),
    own: new Set(
      own.map(({ key }) => {
        const [, , , , seq, emoji] = decodeKey(key);
        return `${String(seq)} ${String(emoji)}`;
      }),
    ),
  };
}
