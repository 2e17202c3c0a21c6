import {
  importLimits,
  type ChangesOutcome,
  type ImportChanges,
  type ImportPlace,
  type ImportTarget,
  type ImportedAccount,
  type ImportedExtras,
  type ImportedMessage,
  type MessagesOutcome,
} from '../../model/imports.js';
import { countOf, someOf, type Changed, type Part, type Reaction } from './message-parts.js';
import { SeqTable } from './seq-table.js';

type Extras = Pick<ImportedExtras, 'reactions' | 'files' | 'pinned'> & {
  readonly editSeconds: number;
};

const maxReactions = 0xffffff;

/** What this program knows of a conversation on the server, and appends to it. */
export class RemoteLog {
  readonly table = new SeqTable();
  /** The first answer stands in for the first message of a thread that the export does not have. */
  private readonly standIns = new SeqTable();
  private readonly extras = new ExtrasTable();
  closed = false;
  /** See `ImportedPart`. */
  finished = false;
  open = false;
  merged = false;
  archived = false;
  headSeq = 0;
  ownSeq = 0;
  lastTime = 0;
  /** The first imported message. */
  firstSeq = 0;
  /** The last imported message. */
  importedSeq = 0;
  /** Of the newest imported message that has its original time. */
  importedTime = 0;

  constructor(
    private readonly target: ImportTarget,
    readonly place: ImportPlace,
  ) {}

  get isGroup(): boolean {
    return this.place.key !== '';
  }

  /** Reads what has come since the last time. */
  async refresh(): Promise<this> {
    for (let isBehind = true; isBehind;) {
      const part = await this.target.get({ place: this.place, afterSeq: this.headSeq, handles: [] });
      const ids = Buffer.from(part.ids);
      for (const [i, seq] of part.seqs.entries()) this.table.set(ids, i * importLimits.idBytes, seq);
      ({
        closed: this.closed,
        finished: this.finished,
        open: this.open,
        merged: this.merged = false,
        archived: this.archived = false,
        lastTime: this.lastTime,
        throughSeq: this.headSeq,
      } = part);
      for (const one of part.extras) this.extras.set(one);
      this.ownSeq = Math.max(this.ownSeq, part.ownSeq);
      this.importedTime = Math.max(this.importedTime, part.importedTime);
      this.firstSeq ||= part.seqs[0] ?? 0;
      this.importedSeq = part.seqs.at(-1) ?? this.importedSeq;
      isBehind = part.throughSeq < part.headSeq;
    }
    return this;
  }

  /** Notes an answer that is stored as this message. */
  noteAnswer(root: Buffer, seq: number): void {
    if (this.isGroup && this.rootOf(root) === 0) this.standIns.set(root, 0, seq);
  }

  /** `late`: how many come after newer messages. Without `stored`, call `refresh`. */
  async append(parts: readonly Part[]): Promise<MessagesOutcome & { readonly late: number }> {
    const { place, headSeq: afterSeq, lastTime } = this;
    const people = new People();
    const fresh = new SeqTable();
    const messages = parts.map((part, i): ImportedMessage => {
      const { id, root, createTime, text } = part;
      const threadSeq = root ? this.rootOf(root) || fresh.get(root) : 0;
      fresh.set(id, 0, afterSeq + 1 + i);
      if (root && threadSeq === 0 && this.isGroup) fresh.set(root, 0, afterSeq + 1 + i);
      const isLate = createTime < lastTime && (text !== '' || part.fileIds.length > 0);
      return {
        id,
        createTime,
        threadSeq,
        author: people.of(part.author),
        editTime: part.editTime,
        text: isLate ? withTime(text, createTime) : text,
        alsoToGroup: part.alsoToGroup && threadSeq > 0,
        pinned: part.pinned,
        reactions: people.inReactions(part.reactions),
        fileIds: part.fileIds,
        mentions: part.mentions.map((one) => people.of(one)),
      };
    });
    const outcome = await this.target.messages({ place, afterSeq, people: people.all, messages });
    if (outcome.stored) {
      for (const [i, { id }] of parts.entries()) this.table.set(id, 0, afterSeq + 1 + i);
      this.importedSeq = this.headSeq = afterSeq + parts.length;
      this.lastTime = Math.max(lastTime, parts.at(-1)?.createTime ?? 0);
    }
    return { ...outcome, late: parts.filter(({ createTime }) => createTime < lastTime).length };
  }

  /** What a stored message has. */
  extrasOf(id: Buffer): Extras {
    return this.extras.get(this.table.get(id));
  }

  /** Gives a stored message those of the reactions that it does not have, and the text, unless that is empty. */
  async change(
    id: Buffer,
    { reactions, text, editTime }: Changed,
    validateOnly: boolean,
  ): Promise<Pick<ChangesOutcome, 'added' | 'there' | 'edited'>> {
    const sum = { added: 0, there: 0, edited: false };
    for (let at = 0; at === 0 || at < countOf(reactions); at += importLimits.reactions) {
      const people = new People();
      const some = people.inReactions(someOf(reactions, at, at + importLimits.reactions));
      const { added, there, edited } = await this.target.changes({
        place: this.place,
        seq: this.table.get(id),
        people: people.all,
        reactions: some,
        text: at === 0 ? text : '',
        editTime,
        validateOnly,
      });
      sum.added += added;
      sum.there += there;
      sum.edited ||= edited;
    }
    return sum;
  }

  /** The names of the files that a stored message says were not imported. */
  async missingFiles(id: Buffer): Promise<readonly string[]> {
    return (await this.target.changes({ ...this.unchanged(id), people: [], validateOnly: true }))
      .missingFiles;
  }

  /** Gives a stored message one of its missing files. False: it has this one already, or no longer misses it. */
  async addFile(
    id: Buffer,
    { accountId, username }: ImportedAccount,
    file: ImportChanges['file'],
  ): Promise<boolean> {
    const people = [{ accountId, username }];
    return (await this.target.changes({ ...this.unchanged(id), people, file, validateOnly: false }))
      .fileAdded;
  }

  private unchanged(id: Buffer) {
    return { place: this.place, seq: this.table.get(id), reactions: [], text: '', editTime: 0 };
  }

  private rootOf(root: Buffer): number {
    return this.table.get(root) || this.standIns.get(root);
  }
}

/** The times of a conversation never go backwards, so a message that comes after newer ones has to say its own. */
function withTime(text: string, time: number): string {
  const written = `[${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC]`;
  return text === '' ? written : `${written}\n${text}`;
}

/** The people whom one request names. */
class People {
  readonly all: ImportedAccount[] = [];
  private readonly positions = new Map<string, number>();

  of({ accountId, username }: ImportedAccount): number {
    const position = this.positions.get(accountId) ?? this.all.push({ accountId, username }) - 1;
    this.positions.set(accountId, position);
    return position;
  }

  inReactions(reactions: readonly Reaction[]) {
    return reactions.map(({ emoji, people }) => ({ emoji, people: people.map((one) => this.of(one)) }));
  }
}

/** What the stored messages of a conversation have, by their numbers: 8 to 16 bytes for each. */
class ExtrasTable {
  /** For each message: reactions, files and the pin in one number, and the time of its edit. */
  private words = new Uint32Array(0);

  get(seq: number): Extras {
    const word = this.words[2 * seq] ?? 0;
    return {
      reactions: word >>> 8,
      files: (word & 0xff) >>> 1,
      pinned: (word & 1) === 1,
      editSeconds: this.words[2 * seq + 1] ?? 0,
    };
  }

  set({ seq, reactions, files, pinned, editTime }: ImportedExtras): void {
    if (2 * seq >= this.words.length) {
      const longer = new Uint32Array(4 * seq);
      longer.set(this.words);
      this.words = longer;
    }
    this.words[2 * seq] = (Math.min(reactions, maxReactions) << 8) | (files << 1) | Number(pinned);
    this.words[2 * seq + 1] = editTime / 1_000;
  }
}
