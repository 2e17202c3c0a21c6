import { followsDrillLine, isDrillLine } from '../format/drill-line.js';
import type { DrillLine } from '../format/drill-line.js';
import type { FormatVersion, Line, LineOf } from '../format/export-line.js';
import { hasType, isCoreLine } from '../format/export-line.js';
import { partOf, versionOf } from '../parts/all-parts.js';
import { AccountOrder } from './account-order.js';
import { ConversationOrder } from './conversation-order.js';
import { GroupOrder } from './group-order.js';

/**
 * Checks the order of an export's lines. Detects duplicate and missing lines, and lines of another account or
 * conversation. Since everything is sorted, this needs little memory.
 */
export class LineOrder {
  private version: FormatVersion | undefined;
  private account: AccountOrder | undefined;
  private conversation: Pick<ConversationOrder, 'id' | 'closed' | 'accept'> | undefined;
  private accountsDone = false;
  private serviceDone = false;
  private drill: DrillLine | undefined;
  /** The last `imported_person`; '': none has come. */
  private person = '';
  /** The name of the last `emoji`; '': none has come. */
  private emoji = '';
  /** The last file, and how many bytes of its content have not come yet. */
  private file: { readonly id: string; left: number } | undefined;
  /** Folded handles of groups. */
  private readonly handles = new Set<string>();

  /** Undefined if the line may come here. Otherwise a problem that completes "line 12 …". */
  accept(line: Line): string | undefined {
    if (hasType(line, 'header')) {
      if (this.version) return 'is a second header';
      this.version = line.version;
      return undefined;
    }
    if (!this.version) return 'is no header';
    if (versionOf(line) > this.version) return 'is not a line of this format';
    if (this.serviceDone && line.type !== 'trailer') return 'follows the line about the service';
    if (!isCoreLine(line)) {
      const part = partOf(line);
      const own = !this.accountsDone && 'account_id' in line && this.account?.id === line.account_id;
      if (this.drill) return 'follows the drills';
      if (this.person !== '') return 'follows the people of other chats';
      if (this.emoji !== '') return 'follows the emoji';
      if (this.file) return 'follows the files';
      return own && part.kind === 'accountLines'
        ? this.account?.acceptPart(part, line)
        : 'is of another account';
    }
    if (line.type === 'header') return 'is a second header';
    if (line.type === 'service') {
      this.serviceDone = true;
      return this.endConversation() ?? this.endFile();
    }
    if (isDrillLine(line)) {
      if (!followsDrillLine(line, this.drill)) return 'is out of order';
      this.drill = line;
      return this.endConversation() ?? this.endFile();
    }
    if (this.drill && line.type !== 'trailer') return 'follows the drills';
    if (line.type === 'imported_person') {
      if (line.hash <= this.person) return 'is a person out of order';
      this.person = line.hash;
      return this.endConversation() ?? this.endFile();
    }
    if (this.person !== '' && line.type !== 'trailer') return 'follows the people of other chats';
    if (line.type === 'emoji') {
      if (line.name <= this.emoji) return 'is an emoji out of order';
      this.emoji = line.name;
      return this.endConversation() ?? this.endFile();
    }
    if (this.emoji !== '' && line.type !== 'trailer') return 'follows the emoji';
    if (line.type === 'file') return this.acceptFile(line);
    if (line.type === 'content') return this.acceptContent(line);
    if (this.file && line.type !== 'trailer') return 'follows the files';
    if (line.type === 'account') return this.acceptAccount(line);
    if (
      line.type === 'entry' ||
      line.type === 'hidden' ||
      line.type === 'group_entry' ||
      line.type === 'thread_positions' ||
      line.type === 'blocked' ||
      line.type === 'personal' ||
      line.type === 'draft' ||
      line.type === 'scheduled' ||
      line.type === 'stickers' ||
      line.type === 'sticker'
    ) {
      const { account } = this;
      const own = !this.accountsDone && account?.id === line.account_id;
      return own ? account.accept(line) : 'is of another account';
    }
    if ('id' in line && line.type !== 'invitation') return this.acceptConversation(line);
    if (line.type === 'ended' || line.type === 'trailer') return this.endConversation() ?? this.endFile();
    if (this.conversation?.id !== line.conversation_id) return 'belongs to another conversation';
    return this.conversation.accept(line);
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
    if (!file || file.id !== id || file.left === 0) return 'is content of no file';
    file.left = data === null ? 0 : file.left - Buffer.byteLength(data, 'base64');
    return file.left < 0 ? 'is more than the content of its file' : undefined;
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
      this.conversation = { id: line.id, closed: true, accept: () => 'belongs to what has no messages' };
      return undefined;
    }
    this.conversation = new GroupOrder(line);
    // The handle of a deleted group may belong to another group now.
    const handle = line.deleted ? '' : line.handle.toLowerCase();
    if (this.handles.has(handle)) return 'is a group with the handle of another one';
    if (handle !== '') this.handles.add(handle);
    return undefined;
  }
}
