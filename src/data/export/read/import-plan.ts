import { Commits } from '../../store-io/commits.js';
import {
  hasType,
  isCoreLine,
  isEntryLine,
  type CoreLine,
  type Line,
} from '../../../export-format/export-line.js';
import type { NewEntry } from '../../../storage/kv/store.js';
import { derivations, partOf } from '../parts/all-parts.js';
import { accountRows, entryRows } from './import-account.js';
import { ImportedConversation, unopenedRow } from './import-conversation.js';
import { ImportedFiles, type ImportedChunk } from './import-files.js';
import { ImportedGroup, deletedGroupRow } from './import-group.js';

/** A step of an import. Steps that wait at the same time can run in any order. */
export type Operation =
  /** Creates entries in one partition, within the limits of a commit. */
  | { readonly type: 'create'; readonly entries: readonly NewEntry[] }
  | ({ readonly type: 'storePiece' } & ImportedChunk)
  | { readonly type: 'deleteTexts'; readonly conversationId: string; readonly seqs: readonly number[] }
  /** Removes the account if the file contains it. It was deleted while the file was being written. */
  | { readonly type: 'endAccount'; readonly accountId: string };

/** Converts the lines of an export into operations. Skips lines up to `done`, which are already stored. */
export class ImportPlan {
  private commits = new Commits();
  private changes: Operation[] = [];
  private line = 0;
  private conversation: ImportedConversation | ImportedGroup | undefined;
  private readonly files = new ImportedFiles();
  private readonly derivations = derivations.map((part) => part.begin());

  constructor(
    private readonly done: number,
    /** Number of operations that run at the same time. */
    private readonly width: number,
  ) {}

  get full(): boolean {
    const hasPiece = this.changes.at(-1)?.type === 'storePiece';
    return hasPiece || this.commits.all.length + this.changes.length >= this.width || this.commits.full;
  }

  /** Whether all waiting operations must finish before this line is added. */
  needsAllBefore(line: Line): boolean {
    // `deleted` needs the messages whose texts it deletes, and `ended` the accounts.
    return line.type === 'deleted' || line.type === 'ended';
  }

  add(line: Line, number: number): void {
    // Compute the rows even if the line is already stored, because later lines depend on it.
    const content = hasType(line, 'content') ? this.files.add(line) : undefined;
    const rows = content ? [content.row] : this.rowsOf(line);
    if (number <= this.done) return;
    this.line = number;
    for (const row of rows) this.commits.add(row);
    if (content) this.changes.push({ type: 'storePiece', ...content.piece });
    if (hasType(line, 'ended')) {
      for (const accountId of line.account_ids) this.changes.push({ type: 'endAccount', accountId });
    } else if (hasType(line, 'deleted')) {
      const { conversation_id: conversationId, seqs } = line;
      this.changes.push({ type: 'deleteTexts', conversationId, seqs });
    }
  }

  /** The waiting operations, and the number of the last line that is stored once they are done. */
  take(): { readonly operations: readonly Operation[]; readonly line: number } {
    const creates = this.commits.all.map(({ entries }) => ({ type: 'create' as const, entries }));
    const operations = [...creates, ...this.changes];
    this.commits = new Commits();
    this.changes = [];
    return { operations, line: this.line };
  }

  private rowsOf(line: Line): readonly NewEntry[] {
    if (!isCoreLine(line)) return partOf(line).toRows(line);
    return [...this.coreRows(line), ...this.derivations.flatMap((derive) => derive(line))];
  }

  private coreRows(line: CoreLine): readonly NewEntry[] {
    if (isEntryLine(line)) return entryRows(line);
    switch (line.type) {
      case 'account':
        return accountRows(line);
      case 'file':
        return this.files.begin(line);
      case 'conversation':
        this.conversation = new ImportedConversation(line);
        return [];
      case 'group': {
        const group = new ImportedGroup(line);
        this.conversation = group;
        return group.settings();
      }
      case 'unopened':
        return [unopenedRow(line)];
      case 'deleted_group':
        return [deletedGroupRow(line)];
      case 'trailer':
      case 'header':
      case 'ended':
      case 'content':
        return [];
      default:
        return this.conversation?.rows(line) ?? [];
    }
  }
}
