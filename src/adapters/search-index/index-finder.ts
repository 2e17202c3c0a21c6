import { readableUpTo } from '../../chat/tables/readable-ranges.js';
import {
  byPlace,
  type IndexResponse,
  type IndexQuery,
  type IndexedPart,
  type Place,
  type SearchedConversation,
} from '../../features/messaging/search/search-index.js';
import { numbersAt, placeOf, type IndexRows, type KnownConversation } from './index-rows.js';
import { matchOf, withSenders } from './index-words.js';

/** Milliseconds that a search can take. */
const patience = 1_000;
/** With fewer matches in all conversations, looking through all of them is much faster than each conversation by itself. */
const few = 1_000;
const fewStretches = 24;
/** Number of conversations per query. */
const together = 500;
/** Number of results that a conversation gives at first. Most have only few of the best. */
const firstHits = 4;

/** Messages of a conversation that the reader may see, from the latest to the first. */
type Stretch = {
  readonly conversation: SearchedConversation & { readonly number: number };
  readonly top: number;
  readonly bottom: number;
  /** The query in SQLite's language; empty: all messages match. */
  readonly match: string;
};

/** Answers queries. See `SearchIndex.find`. */
export class IndexFinder {
  constructor(private readonly rows: IndexRows) {}

  find(query: IndexQuery, isPatient: boolean): IndexResponse {
    const end = performance.now() + patience;
    const found = query.conversations.map((wanted) => ({ wanted, known: this.rows.conversation(wanted.id) }));
    const missing = found.filter(({ wanted, known }) => !known || isBehind(known, wanted));
    const behind = missing.map(({ wanted }) => wanted.id);
    if (isPatient && behind.length > 0) return { places: [], behind, isCut: false, missingBefore: 0 };
    const missingBefore = missing.reduce(
      (latest, { wanted, known }) => Math.max(latest, this.missingBefore(wanted, known)),
      0,
    );
    const match = matchOf(query);
    const stretches = found.flatMap(({ wanted, known }) =>
      known && wanted.lastTime >= (query.since ?? 0) ? stretchesOf(wanted, known.number, match) : [],
    );
    const best = new BestPlaces(query.limit);
    if (this.findFew(query, stretches, match, best))
      return { places: best.all, behind, isCut: false, missingBefore };
    // The stretches with the latest matches first: most others can be left out.
    const latest = this.latestIn(stretches).sort((a, b) => b.time - a.time);
    let isCut = false;
    for (const { stretch, time, seq } of latest) {
      if (!best.takes(time)) break;
      isCut = performance.now() > end;
      if (isCut) break;
      const isAllowed = isWithin(query, { id: stretch.conversation.id, seq, time });
      this.findIn(
        query,
        { ...stretch, top: isAllowed ? seq : this.lastWithin(query, { ...stretch, top: seq }) },
        best,
      );
    }
    return { places: best.all, behind, isCut, missingBefore };
  }

  /** The time of the oldest message that is there with all that follow it. */
  private missingBefore(
    { last, lastTime, changes }: SearchedConversation,
    known: KnownConversation | undefined,
  ): number {
    // Any message may have changed.
    if (!known || known.last < last || known.last < known.first || known.changes < changes)
      return lastTime + 1;
    const oldest = this.rows.one(
      'SELECT time FROM message WHERE place BETWEEN CAST(? AS INTEGER) AND CAST(? AS INTEGER) ORDER BY place DESC LIMIT 1',
      placeOf(known.number, known.last),
      placeOf(known.number, known.first),
    );
    return Number(oldest?.time ?? lastTime + 1);
  }

  /** Adds all matches if there are only few in the whole index. Returns whether that is so. */
  private findFew(
    query: IndexQuery,
    stretches: readonly Stretch[],
    match: string,
    best: BestPlaces,
  ): boolean {
    if (
      stretches.length < fewStretches ||
      match === '' ||
      stretches.some((stretch) => stretch.match !== match)
    )
      return false;
    // A query for each conversation pays for every alternative each time.
    const limit = few * Math.max(1, query.anyOf?.flat().length ?? 0);
    const rows = this.rows.all(matchingAnywhere, match, limit);
    if (rows.length === limit) return false;
    const byNumber = new Map<number, Stretch[]>();
    for (const stretch of stretches) {
      const { number } = stretch.conversation;
      byNumber.set(number, [...(byNumber.get(number) ?? []), stretch]);
    }
    for (const { place } of rows) {
      const [number, seq] = numbersAt(Number(place));
      const stretch = byNumber.get(number)?.find(({ top, bottom }) => seq <= top && seq >= bottom);
      if (!stretch) continue;
      const found = { id: stretch.conversation.id, seq, time: this.rows.timeAt(Number(place)) };
      // The further rows of this conversation are no later.
      if (!best.takes(found.time)) byNumber.delete(number);
      else if (isWithin(query, found)) best.add(found);
    }
    return true;
  }

  /** The latest match of each stretch that has any. One query for many stretches takes a fifth of the time of many. */
  private latestIn(stretches: readonly Stretch[]) {
    const found: { readonly stretch: Stretch; readonly seq: number; readonly time: number }[] = [];
    for (let at = 0; at < stretches.length; at += together) {
      const some = stretches.slice(at, at + together);
      const ranges = some.map(({ conversation: { number }, top, bottom, match }) => [
        placeOf(number, top),
        placeOf(number, bottom),
        match,
      ]);
      const table = some[0]?.match === '' ? allMessages : matchingMessages;
      for (const { place, time, i } of this.rows.all(latestQuery(table), JSON.stringify(ranges))) {
        const stretch = some[Number(i)];
        if (stretch) found.push({ stretch, seq: numbersAt(Number(place))[1], time: Number(time) });
      }
    }
    return found;
  }

  /** Adds the latest matches of a stretch, as long as they are among the best. */
  private findIn(query: IndexQuery, stretch: Stretch, best: BestPlaces): void {
    const { conversation, bottom, match } = stretch;
    const { id, number } = conversation;
    let limit = firstHits;
    for (let { top } = stretch; top >= bottom; limit = query.limit) {
      const values = [placeOf(number, top), placeOf(number, bottom), ...(match === '' ? [] : [match]), limit];
      const rows = this.rows.all(match === '' ? someMessages : someMatching, ...values);
      for (const { place } of rows) {
        const [seq, time] = [numbersAt(Number(place))[1], this.rows.timeAt(Number(place))];
        if (time < (query.since ?? 0) || !best.takes(time)) return;
        best.add({ id, seq, time });
        top = seq - 1;
      }
      if (rows.length < limit) return;
    }
  }

  /** Number of the last message of a stretch that the query's times allow. The times of messages never decrease. */
  private lastWithin(query: IndexQuery, { conversation: { id, number }, top, bottom }: Stretch): number {
    let [allowed, refused] = [bottom - 1, top + 1];
    while (allowed + 1 < refused) {
      const middle = Math.floor((allowed + refused) / 2);
      // Deleted messages have no row.
      const row = this.rows.one(
        'SELECT place, time FROM message WHERE place BETWEEN CAST(? AS INTEGER) AND CAST(? AS INTEGER) ORDER BY place LIMIT 1',
        placeOf(number, middle),
        placeOf(number, allowed + 1),
      );
      if (!row) {
        allowed = middle;
        continue;
      }
      const seq = numbersAt(Number(row.place))[1];
      if (isWithin({ ...query, since: 0 }, { id, seq, time: Number(row.time) })) allowed = middle;
      else refused = seq;
    }
    return allowed;
  }
}

const range = 'BETWEEN CAST(?1 AS INTEGER) AND CAST(?2 AS INTEGER)';
const someMessages = `SELECT place FROM message WHERE place ${range} ORDER BY place LIMIT CAST(?3 AS INTEGER)`;
const someMatching = `SELECT rowid AS place FROM words WHERE rowid ${range} AND words MATCH ?3 LIMIT CAST(?4 AS INTEGER)`;

const matchingAnywhere =
  'SELECT rowid AS place FROM words WHERE words MATCH ?1 ORDER BY rowid LIMIT CAST(?2 AS INTEGER)';

const ofStretch = 'BETWEEN stretch.value ->> 0 AND stretch.value ->> 1';
const allMessages = `SELECT place FROM message WHERE place ${ofStretch} ORDER BY place LIMIT 1`;
const matchingMessages = `SELECT rowid FROM words WHERE rowid ${ofStretch} AND words MATCH stretch.value ->> 2 LIMIT 1`;

/** `source`: a query for the first place of a stretch. */
function latestQuery(source: string): string {
  return `SELECT i, place, time FROM (SELECT stretch.key AS i, (${source}) AS first FROM json_each(?) AS stretch)
    JOIN message ON place = first`;
}

function stretchesOf(conversation: SearchedConversation, number: number, match: string): readonly Stretch[] {
  const { readable, last } = conversation;
  const stretches: Stretch[] = [];
  for (let top = readableUpTo(readable, last); top >= 1;) {
    const bottom = readable.findLast((bound, i) => i % 2 === 0 && bound <= top) ?? 1;
    const numbered = { ...conversation, number };
    stretches.push({ conversation: numbered, top, bottom, match: withSenders(match, conversation) });
    top = readableUpTo(readable, bottom - 1);
  }
  return stretches;
}

function isWithin({ since = 0, until = Infinity, after }: IndexQuery, place: Place): boolean {
  return place.time >= since && place.time < until && (!after || byPlace(after, place) < 0);
}

/** Whether messages that the reader may see are missing, or changes to them. */
function isBehind(known: IndexedPart, { last, changes, readable }: SearchedConversation): boolean {
  const oldest = readable[0] ?? Infinity;
  return known.last < last || known.changes < changes || (known.first > oldest && known.first > 1);
}

/** The first of the places that are added. */
class BestPlaces {
  readonly all: Place[] = [];

  constructor(private readonly limit: number) {}

  /** Whether a message of this time could be among them. */
  takes(time: number): boolean {
    const last = this.all[this.limit - 1];
    return !last || time >= last.time;
  }

  add(place: Place): void {
    const at = this.all.findLastIndex((other) => byPlace(other, place) < 0) + 1;
    this.all.splice(at, 0, place);
    if (this.all.length > this.limit) this.all.pop();
  }
}
