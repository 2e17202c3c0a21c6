import { importLimits, rowsOf } from '../../model/imports.js';
import type { Part } from './message-parts.js';

/** The parts of one message. They share a commit, because a later run looks only for the first part. */
export type WholeMessage = readonly Part[];

/** Bytes beside the texts, in a request or in a commit. */
const overhead = { row: 150, mention: 150, file: 500 };
const tooLarge = new Set<unknown>(['IMPORT_TOO_LARGE', 'REQUEST_TOO_LARGE']);

/** The messages of one commit. */
export class MessageBatch {
  readonly messages: WholeMessage[] = [];
  private rows = 0;
  private bytes = 0;

  /** Returns false if the message does not fit. An empty batch takes any message. */
  add(message: WholeMessage): boolean {
    let { rows, bytes } = this;
    for (const part of message) {
      const own = rowsOf(part, part.root !== undefined);
      rows += own;
      bytes += Buffer.byteLength(part.text) + overhead.row * own;
      bytes += overhead.mention * part.mentions.length + overhead.file * part.fileIds.length;
    }
    if (this.messages.length > 0 && (rows > importLimits.rows || bytes > importLimits.textBytes))
      return false;
    this.messages.push(message);
    [this.rows, this.bytes] = [rows, bytes];
    return true;
  }
}

/** Sends the messages in their order, and halves every batch that the server refuses for its size. */
export async function sendSplitting(
  messages: readonly WholeMessage[],
  send: (parts: readonly Part[]) => Promise<void>,
): Promise<void> {
  try {
    await send(messages.flat());
  } catch (error) {
    const isTooLarge = error instanceof Error && 'reason' in error && tooLarge.has(error.reason);
    if (!isTooLarge || messages.length < 2) throw error;
    const middle = Math.ceil(messages.length / 2);
    await sendSplitting(messages.slice(0, middle), send);
    await sendSplitting(messages.slice(middle), send);
  }
}
