import type {
  IndexResponse,
  IndexedMessage,
  IndexedPart,
  IndexQuery,
  IndexWrite,
} from '../../features/messaging/search/search-index.js';
import { IndexFinder } from './index-finder.js';
import { IndexRows, endOfLog, placeOf, type KnownConversation } from './index-rows.js';
import { wordsOf } from './index-words.js';

/** Written pages of the index per step of `merge`. */
const pagesPerStep = 200;

/** Their words take many times as much memory. */
const lettersPerStatement = 100_000;

type NewRow = { readonly place: number; readonly message: IndexedMessage };

function* statementsOf(rows: readonly NewRow[]): Generator<readonly NewRow[]> {
  let [start, letters] = [0, 0];
  for (const [i, { message }] of rows.entries()) {
    for (const text of message.texts) letters += text.length;
    if (letters < lettersPerStatement && i + 1 < rows.length) continue;
    yield rows.slice(start, i + 1);
    [start, letters] = [i + 1, 0];
  }
}

/** The search index in a file. */
export class IndexDatabase {
  private readonly rows: IndexRows;
  private readonly finder: IndexFinder;

  /** Throws an error if the file is damaged or has another format. */
  constructor(path: string) {
    this.rows = new IndexRows(path);
    this.finder = new IndexFinder(this.rows);
  }

  /** The file was empty when it was opened. */
  get isNew(): boolean {
    return this.rows.isNew;
  }

  close(): void {
    this.rows.close();
  }

  parts(ids: readonly string[]): (IndexedPart | undefined)[] {
    return ids.map((id) => {
      const found = this.rows.conversation(id);
      if (!found) return undefined;
      const { first, last, changes, revision } = found;
      return { first, last, changes, revision };
    });
  }

  known(after: string): string[] {
    const rows = this.rows.all('SELECT id FROM conversation WHERE id > ? ORDER BY id LIMIT 1000', after);
    return rows.map(({ id }) => String(id));
  }

  find(query: IndexQuery, isPatient: boolean): IndexResponse {
    return this.finder.find(query, isPatient);
  }

  write(writes: readonly IndexWrite[]): void {
    this.rows.together(() => {
      const prepared = writes.flatMap((write) => {
        const before = this.clear(write);
        const number = this.note(write, before);
        return number === undefined ? [] : [{ number, write, before }];
      });
      // In the order of their rows, because each step backwards makes SQLite begin a new part of the index.
      prepared.sort((a, b) => a.number - b.number);
      const rows = prepared.flatMap(({ number, write, before }) => this.makeRoom(number, write, before));
      for (const some of statementsOf(rows)) this.insert(some);
    });
  }

  /** Removes the conversation's messages if necessary, and returns what the index then has of it. */
  private clear({ id, part, anew }: IndexWrite): KnownConversation | undefined {
    const found = this.rows.conversation(id);
    if (!found || (part && !anew)) return found;
    const range = [placeOf(found.number, endOfLog), placeOf(found.number, 0)] as const;
    const within = 'place BETWEEN CAST(? AS INTEGER) AND CAST(? AS INTEGER)';
    this.rows.run(`DELETE FROM words WHERE rowid IN (SELECT place FROM message WHERE ${within})`, ...range);
    this.rows.run(`DELETE FROM message WHERE ${within}`, ...range);
    return { ...found, first: 1, last: 0 };
  }

  /** Stores what the index has of the conversation from now on. Returns its number; undefined: it is gone. */
  private note({ id, part }: IndexWrite, before: KnownConversation | undefined): number | undefined {
    if (!part) {
      this.rows.run('DELETE FROM conversation WHERE id = ?', id);
      return undefined;
    }
    const values = [part.first, part.last, part.changes, part.revision, id];
    if (before) {
      const sql = 'UPDATE conversation SET first = ?, last = ?, changes = ?, revision = ? WHERE id = ?';
      this.rows.run(sql, ...values);
      return before.number;
    }
    this.rows.run(
      'INSERT INTO conversation (first, last, changes, revision, id) VALUES (?, ?, ?, ?, ?)',
      ...values,
    );
    return this.rows.conversation(id)?.number;
  }

  /** One statement for all, because a call of libsql costs more than a row. */
  private insert(rows: readonly NewRow[]): void {
    const from = 'SELECT CAST(key AS INTEGER), value FROM json_each(?)';
    const json = (valueOf: (message: IndexedMessage) => string | number) =>
      `{${rows.map(({ place, message }) => `"${place}":${JSON.stringify(valueOf(message))}`).join()}}`;
    this.rows.run(`INSERT INTO words (rowid, parts) ${from}`, json(wordsOf));
    this.rows.run(
      `INSERT INTO message ${from}`,
      json(({ time }) => time),
    );
  }

  /** Deletes the rows that a write replaces or removes, and returns the new ones. */
  private makeRoom(
    number: number,
    { put, remove }: IndexWrite,
    before: KnownConversation | undefined,
  ): NewRow[] {
    const added: NewRow[] = [];
    const changes = [
      ...remove.map((seq) => ({ seq, message: undefined })),
      ...put.map((message) => ({ seq: message.seq, message })),
    ];
    for (const { seq, message } of changes.sort((a, b) => b.seq - a.seq)) {
      if (seq > endOfLog) continue;
      const place = placeOf(number, seq);
      if (before && seq >= before.first && seq <= before.last) {
        this.rows.run('DELETE FROM words WHERE rowid = CAST(? AS INTEGER)', place);
        this.rows.run('DELETE FROM message WHERE place = CAST(? AS INTEGER)', place);
      }
      if (message) added.push({ place, message });
    }
    return added;
  }

  /**
   * Writes the parts of the index as one, without what was deleted. Queries are faster then. Works in short steps.
   * Returns whether it is done.
   */
  merge(isFirst: boolean): boolean {
    const changes = () => Number(this.rows.one('SELECT total_changes() AS count')?.count);
    const before = changes();
    const pages = isFirst ? -pagesPerStep : pagesPerStep;
    this.rows.run("INSERT INTO words (words, rank) VALUES ('merge', CAST(? AS INTEGER))", pages);
    if (changes() - before >= 2) return false;
    this.rows.one('PRAGMA wal_checkpoint(TRUNCATE)');
    return true;
  }
}
