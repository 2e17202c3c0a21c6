import {
  formatVersion,
  hasType,
  isCoreLine,
  isEntryLine,
  type CoreLine,
  type FormatVersion,
  type Line,
  type LineOf,
} from '../../../export-format/export-line.js';
import type { Section } from '../../../export-format/export-part.js';
import { needsNewestVersion, partOf } from '../parts/all-parts.js';
import { AccountOrder } from './account-order.js';
import { ConversationOrder } from './conversation-order.js';
import { GroupOrder } from './group-order.js';
import { PartLines } from './part-lines.js';

/**
 * Checks the order of an export's lines. Detects duplicate and missing lines, and lines of another account or
 * conversation. Since everything is sorted, this needs little memory.
 */
export class LineOrder {
  private version: FormatVersion | undefined;
  private account: AccountOrder | undefined;
  private conversation: Pick<ConversationOrder, 'id' | 'closed' | 'accept'> | undefined;
  private accountsDone = false;
  /** The last section that has begun. */
  private section: PartLines<Section> | undefined;
  /** The last file, and how many bytes of its content have not come yet. */
  private file: { readonly id: string; left: number } | undefined;
  /** Folded handles of groups. */
  private readonly handles = new Set<string>();

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: Line): string | undefined {
    if (hasType(line, 'header') && !this.version) {
      this.version = line.version;
      return undefined;
    }
    if (!this.version) return 'is not a header';
    // Its rows must not reach a store whose upgrade is held.
    if (this.version < formatVersion && needsNewestVersion(line)) return 'has an invalid format';
    if (isCoreLine(line)) return this.acceptCoreLine(line);
    const part = partOf(line);
    if (part.kind === 'section') return this.acceptSection(part, line);
    return this.acceptOfAccount(line, (account) => account.acceptPart(part, line));
  }

  private acceptCoreLine(line: CoreLine): string | undefined {
    if (line.type === 'header') return 'is a second header';
    if (line.type === 'trailer') return this.endConversation() ?? this.endFile();
    if (line.type === 'file') return this.afterSection() ?? this.acceptFile(line);
    if (line.type === 'content') return this.afterSection() ?? this.acceptContent(line);
    if (isEntryLine(line)) return this.acceptOfAccount(line, (account) => account.acceptEntry(line));
    const late = this.afterConversations();
    if (late !== undefined) return late;
    if (line.type === 'account') return this.acceptAccount(line);
    if ('id' in line && line.type !== 'invitation') return this.acceptConversation(line);
    if (line.type === 'ended') return this.endConversation();
    if (this.conversation?.id !== line.conversation_id) return 'belongs to another conversation';
    return this.conversation.accept(line);
  }

  private acceptOfAccount(
    line: Line,
    accept: (account: AccountOrder) => string | undefined,
  ): string | undefined {
    const { account } = this;
    const isOwn = account && !this.accountsDone && account.id === line.account_id;
    return this.afterConversations() ?? (isOwn ? accept(account) : 'belongs to another account');
  }

  private acceptSection(part: Section, line: Line): string | undefined {
    if (this.section && part.position < this.section.part.position) return this.afterSection();
    if (this.section?.part !== part) this.section = new PartLines(part);
    return this.section.accept(line) ?? this.endConversation() ?? this.endFile();
  }

  /** Returns a problem if a section has begun. */
  private afterSection(): string | undefined {
    return this.section && `comes after ${this.section.part.title}`;
  }

  /** Returns a problem if the files or a section have begun. */
  private afterConversations(): string | undefined {
    return this.afterSection() ?? (this.file && 'comes after the files');
  }

  private acceptFile({ id, size }: LineOf<'file'>): string | undefined {
    const early = this.endConversation() ?? this.endFile();
    if (early !== undefined) return early;
    if (this.file && id <= this.file.id) return 'is a file out of order';
    this.file = { id, left: size };
    return undefined;
  }

  private acceptContent({ file_id: id, data }: LineOf<'content'>): string | undefined {
    const { file } = this;
    if (!file || file.id !== id || file.left === 0) return 'is file content that belongs to no file';
    file.left = data === null ? 0 : file.left - Buffer.byteLength(data, 'base64');
    return file.left < 0 ? "has more content than the file's declared size" : undefined;
  }

  private endFile(): string | undefined {
    return (this.file?.left ?? 0) > 0 ? 'comes before the end of a file' : undefined;
  }

  private acceptAccount(line: LineOf<'account'>): string | undefined {
    if (this.accountsDone) return 'is an account after the conversations';
    const early = this.account?.end();
    if (early !== undefined) return early;
    const account = new AccountOrder(line);
    if (this.account && account.folded <= this.account.folded) return 'is an account out of order';
    this.account = account;
    return undefined;
  }

  /** Returns a problem if a conversation is incomplete. Also ends the part with accounts. */
  private endConversation(): string | undefined {
    const early = this.accountsDone ? undefined : this.account?.end();
    this.accountsDone = true;
    if (this.conversation?.closed === false) return 'comes before the end of a conversation';
    return early;
  }

  private acceptConversation(
    line: LineOf<'conversation' | 'group' | 'deleted_group' | 'unopened'>,
  ): string | undefined {
    const early = this.endConversation();
    if (early !== undefined) return early;
    if (this.conversation && line.id <= this.conversation.id) return 'is a conversation out of order';
    if (line.type === 'conversation') {
      this.conversation = new ConversationOrder(line);
      return undefined;
    }
    if (line.type === 'deleted_group' || line.type === 'unopened') {
      this.conversation = {
        id: line.id,
        closed: true,
        accept: () => 'belongs to a conversation that cannot have messages',
      };
      return undefined;
    }
    this.conversation = new GroupOrder(line);
    // The handle of a deleted group may belong to another group now.
    const handle = line.deleted ? '' : line.handle.toLowerCase();
    if (this.handles.has(handle)) return 'is a channel with a duplicate handle';
    if (handle !== '') this.handles.add(handle);
    return undefined;
  }
}
