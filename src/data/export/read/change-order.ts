import type { ChangeLine, ConversationPart } from '../../../export-format/export-line.js';

/** Checks the order of the lines about changes to a conversation's messages. */
export class ChangeOrder {
  private seq = 0;
  /** The `changed_message` lines have ended, and `held_message` lines have begun. */
  private held = false;
  /** Number of `version` lines that are still missing. */
  private versions = 0;
  private readonly reactions = new Map<string, number>();
  /** The last reaction, as emoji, order and account. */
  private last = '';
  /** The last step and the last member's number in these lines of the message. */
  private urgent = { recipients: -1, acknowledgement: -1 };

  /** Whether all lines that belong to the last message have come. */
  get complete(): boolean {
    return this.versions === 0 && this.reactions.size === 0;
  }

  /**
   * Undefined if the line may come here, otherwise the problem. `lastSeq`: number of the conversation's last
   * message.
   */
  accept(line: ChangeLine, lastSeq: number): string | undefined {
    if (line.type === 'changed_message' || line.type === 'held_message') {
      const held = line.type === 'held_message';
      const after = held === this.held ? this.seq : 0;
      if (!this.complete || line.seq <= after || (this.held && !held)) return 'is a change out of order';
      if (line.seq > lastSeq) return 'changes a message that does not exist';
      this.held = held;
      this.seq = line.seq;
      this.versions = line.versions;
      this.urgent = { recipients: -1, acknowledgement: -1 };
      if (held) return undefined;
      for (const { emoji, count } of line.reactions) this.reactions.set(emoji, count);
      return this.reactions.size === line.reactions.length ? undefined : 'lists the same emoji twice';
    }
    if (line.seq !== this.seq) return 'belongs to a different message';
    if (line.type === 'version') {
      this.versions -= 1;
      return this.versions < 0 ? "exceeds the message's number of earlier versions" : undefined;
    }
    if (line.type === 'recipients' || line.type === 'acknowledgement') {
      const position = line.type === 'recipients' ? line.step : line.number;
      if (!this.complete || position <= this.urgent[line.type]) return 'is out of order';
      this.urgent[line.type] = position;
      return undefined;
    }
    const left = this.reactions.get(line.emoji) ?? 0;
    const place = `${this.seq} ${line.emoji} ${String(line.order).padStart(16, '0')} ${line.account_id}`;
    if (this.versions > 0 || left === 0 || place === this.last) return 'is a reaction out of order';
    this.last = place;
    if (left === 1) this.reactions.delete(line.emoji);
    else this.reactions.set(line.emoji, left - 1);
    return undefined;
  }
}

/** The numbers of the people whom a line names in connection with an urgent message or a call. */
export function contentNumbersIn(line: ConversationPart): readonly number[] {
  if (line.type === 'recipients') return line.numbers;
  if (line.type === 'acknowledgement') return [line.number];
  const content = line.type === 'message' || line.type === 'group_message' ? line.content : undefined;
  if (content?.type === 'call') return content.participants ?? [];
  return content?.type === 'urgent' ? [content.ended_by ?? [], content.acknowledged_by ?? []].flat() : [];
}
