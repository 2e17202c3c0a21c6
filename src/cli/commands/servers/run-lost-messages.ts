import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { withPeriod } from '../../../platform/text/with-period.js';
import { saveFile } from '../../../client-node/save-file.js';
import { unusableFile } from '../../../client-node/unusable-file.js';
import { printable } from '../../../client/display-text/printable.js';
import { requireLost } from '../../../data/store-io/require-lost.js';
import { programName } from '../../../platform/text/program-name.js';
import { serverWords } from '../../../platform/text/server-words.js';
import { readLocalConfig } from '../../../config/local-config.js';
import type { Behind } from '../../../operations/operator/data-source.js';
import {
  PreservedCopies,
  type FoundMessage,
  type LostFile,
} from '../../../operations/recovery/preserved-copies.js';
import { amount } from '../../../platform/text/amount.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { behindJson, behindWarning } from '../../files/behind.js';
import { runOnFile } from '../../files/data-file-task.js';
import { loadTransfer, runExport } from '../../files/run-export.js';
import { iso } from '../../json/iso-time.js';
import type { ServerOptions } from '../../session/admin-session.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';

export type LostMessagesFlags = ServerOptions & {
  readonly out?: string;
  readonly export?: string;
  readonly discard?: boolean;
  readonly copy?: string;
  readonly yes?: boolean;
};

/** `path`: where it was saved; null if its content is lost. */
type ShownFile = Pick<LostFile, 'id' | 'name' | 'size'> & { readonly path?: string | null };

export async function runLostMessages(session: CliSession, flags: LostMessagesFlags): Promise<void> {
  const server = { configPath: flags.config, nodeId: flags.nodeId };
  const run = async <T>(work: (signal: AbortSignal) => Promise<T>) =>
    runOnFile(session, 'the preserved copy', loadTransfer, async (_, signal) => work(signal));
  const copies = await run(async () =>
    PreservedCopies.find(readLocalConfig({ ...server, env: process.env }), flags.copy),
  );
  if (flags.discard) return discard(session, copies, flags);
  if (flags.export === undefined) return run(async (signal) => list(session, copies, flags, signal));
  const [name, ...others] = copies.names;
  if (name === undefined) throw new CliError(exitStatus.refused, 'This node has no preserved copy.');
  if (others.length > 0)
    throw new CliError(exitStatus.usage, `choose a preserved copy with --copy: ${copies.names.join(', ')}`);
  return runExport(session, flags.export, { ...server, folder: copies.folderOf(name) });
}

async function list(
  { output }: CliSession,
  copies: PreservedCopies,
  { out, config, nodeId }: LostMessagesFlags,
  signal: AbortSignal,
): Promise<void> {
  if (copies.names.length === 0) {
    output.note('This node has no preserved copy.');
    return;
  }
  const onWarning = (warning: string) => output.incomplete(`Warning: ${withPeriod(warning)}`, { warning });
  let unreadable = 0;
  for (const copy of copies.names) {
    let messages = 0;
    let behind: Behind | undefined;
    const onBehind = (found: Behind) => {
      behind = found;
      output.note(
        `${behindWarning(found)} This list may include messages that the cluster still has, or that were deleted on purpose.`,
      );
    };
    await copies.compare(copy, { signal, onBehind, onWarning }, async (message) => {
      const files: ShownFile[] = [];
      for (const file of message.files) {
        const { id, name, size } = file;
        files.push({ id, name, size, ...(out !== undefined && { path: await save(file, out) }) });
      }
      unreadable += files.filter(({ path }) => path === null).length;
      messages += 1;
      await output.deliver(describe(message, files), toJson(copy, message, files));
    });
    const folder = copies.folderOf(copy);
    output.incomplete(`${folder} has ${amount(messages, 'message')} that the cluster does not have.`, {
      copy,
      folder,
      messages,
      ...behindJson(behind),
    });
  }
  const command = `${programName()} node lost-messages${serverWords(config, nodeId)}`;
  output.note(
    'Other changes may be lost too, such as new accounts, memberships, edits and deletions. To export the whole copy:\n' +
      `  ${command} --export FILE\n` +
      'When you have saved what you need, delete the copy. This also clears the DATA_CONFLICT alert:\n' +
      `  ${command} --discard`,
  );
  if (unreadable > 0)
    throw new CliError(exitStatus.incomplete, `${amount(unreadable, 'attachment')} could not be read`);
}

async function save({ path: relative, size, content }: LostFile, out: string): Promise<string | null> {
  const path = join(out, relative);
  await mkdir(dirname(path), { recursive: true, mode: 0o700 }).catch((cause: unknown) => {
    throw unusableFile(out, cause);
  });
  try {
    await saveFile(path, content(), { size, replace: true });
    return path;
  } catch (error) {
    requireLost(error);
    return null;
  }
}

/** Every line of the text is indented, so that it can't pass for another message. */
function describe(message: FoundMessage, files: readonly ShownFile[]): string {
  const { conversation, sender, createTime, threadSeq, text } = message;
  const place = threadSeq > 0 ? `${conversation}, in a thread` : conversation;
  const attachments = files.map(({ name, size, path }) => {
    const saved = path === undefined ? '' : path === null ? ', could not be read' : `, saved as ${path}`;
    return printable(`  Attachment: ${name} (${amount(size, 'byte')})${saved}`);
  });
  return [
    printable(`${iso(createTime)}  ${sender || 'a deleted account'} (${place})`),
    ...(text === '' ? [] : printable(text, true).split('\n')).map((line) => `  | ${line}`),
    ...attachments,
  ].join('\n');
}

function toJson(copy: string, message: FoundMessage, files: readonly ShownFile[]): object {
  const { conversationId, conversation, seq, threadSeq, sender, createTime, text } = message;
  return {
    copy,
    conversation_id: conversationId,
    conversation,
    seq,
    thread_seq: threadSeq || null,
    sender: sender || null,
    create_time: iso(createTime),
    text,
    files,
  };
}

async function discard(
  session: CliSession,
  copies: PreservedCopies,
  { yes }: LostMessagesFlags,
): Promise<void> {
  const folders = copies.names.map((name) => copies.folderOf(name));
  if (folders.length > 0)
    await confirm(session, {
      question: `Permanently delete ${folders.join(', ')}, including the lost messages?`,
      effect: 'This permanently deletes the lost messages',
      yes,
    });
  await copies.discard().catch((cause: unknown) => {
    const message = `the preserved copies can't be deleted: ${(cause as Error).message}`;
    throw new CliError(exitStatus.refused, message, { cause });
  });
  const line = folders.length > 0 ? `Deleted ${folders.join(', ')}.` : 'This node has no preserved copy.';
  session.output.print(line, { discarded: folders });
}
