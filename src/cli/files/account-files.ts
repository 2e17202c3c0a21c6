import { mkdir } from 'node:fs/promises';
import { saveFile } from '../../client-node/save-file.js';
import { savePaths } from '../../client-node/save-paths.js';
import type { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { fileSize } from '../../client/files/file-name.js';
import type { FileInfo } from '../../client/types.js';
import { amount } from '../../platform/text/amount.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import type { CliSession } from '../session/session.js';
import { untilInterrupted, type MessageName } from './download.js';

type Found = Pick<FileInfo, 'id' | 'name' | 'size'> & { readonly message: MessageName };
type Line = {
  readonly conversation_id?: string;
  readonly seq?: number;
  readonly files?: readonly Pick<FileInfo, 'id' | 'name' | 'size'>[];
};

/** The files of all messages in an account file (docs/api/account-file.md). */
export class AccountFiles {
  private readonly found = new Map<string, Found>();
  private rest = '';

  /** Throws CliError if the folder can't be created, or exists. */
  static async into(folder: string): Promise<AccountFiles> {
    try {
      await mkdir(folder, { mode: 0o700 });
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      const why =
        code === 'EEXIST' ? 'already exists. Choose another name.' : `cannot be created: ${message}`;
      throw new CliError(exitStatus.refused, `${folder} ${why}`, { cause });
    }
    return new AccountFiles(folder);
  }

  private constructor(private readonly folder: string) {}

  /** Looks for files in the next part of the text. */
  add(text: string): void {
    const lines = (this.rest + text).split('\n');
    this.rest = lines.pop() ?? '';
    for (const line of lines) {
      const { files = [], conversation_id: conversationId = '', seq = 0 } = JSON.parse(line) as Line;
      for (const file of files) this.found.set(file.id, { ...file, message: { conversationId, seq } });
    }
  }

  /** Downloads all of them, except those that were deleted in the meantime. */
  async save(session: CliSession, client: ChatClient): Promise<void> {
    const all = [...this.found.values()];
    const paths = savePaths(this.folder, all);
    let [count, bytes] = [0, 0];
    await untilInterrupted(session, session.files(client), async (read) => {
      for (const [i, file] of all.entries()) {
        try {
          await saveFile(paths[i] ?? '', read(file, file.message), file);
        } catch (error) {
          if (!(error instanceof ClientError) || !error.reason.endsWith('_NOT_FOUND')) throw error;
          session.output.note(`Skipped ${printable(file.name)}, which has been deleted.`);
          continue;
        }
        count += 1;
        bytes += file.size;
      }
    });
    const line = `Saved ${amount(count, 'file')} in ${printable(this.folder)}, ${fileSize(bytes)}.`;
    session.output.print(line, { saved: this.folder, files: count, bytes });
  }
}
