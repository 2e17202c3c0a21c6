import type { Time } from '../types.js';

export const copyLimits = {
  /** Of all conversations together, as JSON in UTF-8. */
  bytes: 20_000_000,
  conversations: 2_000,
  /** The newest messages of one conversation: their number and their size. Pins do not count. */
  messages: 50,
  messageBytes: 200_000,
} as const;

export const copyParts = ['conversation', 'pins', 'messages'] as const;
export type CopyPart = (typeof copyParts)[number];

export type PartState = {
  /** `stale`: it is stored, and has to be fetched again. */
  readonly state: 'missing' | 'stale' | 'stored';
  /** An evicted part keeps its size, so that it is not fetched before it fits. */
  readonly bytes: number;
};

/** What is stored of a conversation, without its content. Higher ranks come first. */
export type IndexEntry = Readonly<Record<CopyPart, PartState>> & { readonly id: string; readonly rank: Time };

export type PartName = { readonly id: string; readonly part: CopyPart };

/** Number of conversations whose newest messages are fetched before the pins of all others. */
const fetchedFirst = 20;
/** Share of the budget up to which missing parts are fetched. The rest keeps parts at the limit from coming and going. */
const fillRatio = 0.9;

export function sizeOf(value: unknown): number {
  return new TextEncoder().encode(JSON.stringify(value)).length;
}

export function storedBytes(entries: Iterable<IndexEntry>): number {
  const parts = [...entries].flatMap((entry) => copyParts.map((part) => entry[part]));
  return parts.reduce((sum, { state, bytes }) => sum + (state === 'missing' ? 0 : bytes), 0);
}

/**
 * Divides a budget in bytes: first among all conversations with their pins, then among their newest messages. `postponed`:
 * ids of conversations that are not to be fetched now.
 */
export function allocate(
  entries: Iterable<IndexEntry>,
  budget: number,
  postponed?: ReadonlySet<string>,
): { readonly evict: readonly PartName[]; readonly next: PartName | undefined } {
  const ranked = [...entries].sort((a, b) => b.rank - a.rank);
  const evict: PartName[] = [];
  let next: PartName | undefined;
  let total = 0;
  let nextAt = Infinity;
  for (const parts of [['conversation', 'pins'], ['messages']] as const) {
    for (const [at, entry] of ranked.entries()) {
      for (const part of parts) {
        const { state, bytes } = entry[part];
        total += bytes;
        if (total > budget && state !== 'missing') evict.push({ id: entry.id, part });
        const isDue = state === 'missing' ? total < budget * fillRatio : state === 'stale';
        if (!isDue || postponed?.has(entry.id) || (next && !(at < fetchedFirst && nextAt >= fetchedFirst)))
          continue;
        next = { id: entry.id, part };
        nextAt = at;
      }
    }
  }
  return { evict, next };
}

/** Ids of the conversations beyond the maximum number: the quietest ones without pins. */
export function surplus(entries: ReadonlyMap<string, IndexEntry>): readonly string[] {
  if (entries.size <= copyLimits.conversations) return [];
  const hasPins = ({ pins }: IndexEntry): number => Number(pins.bytes > '[]'.length);
  const ranked = [...entries.values()].sort((a, b) => hasPins(b) - hasPins(a) || b.rank - a.rank);
  return ranked.slice(copyLimits.conversations).map(({ id }) => id);
}
