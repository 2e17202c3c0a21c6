import { stat } from 'node:fs/promises';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { fileSize } from '../../../client/files/file-name.js';
import { plainFileName } from '../../../client/files/plain-file-name.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { partOf, withListOptions, type ListOptions } from '../../arguments/list-options.js';
import { collect } from '../../arguments/pages.js';
import { findReadableTarget } from '../../arguments/readable-target.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { filesToSave, printFile, saveAll } from '../../files/download.js';
import { fileJson, sentFilesJson } from '../../json/files-json.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';

type DownloadOptions = { readonly to?: string; readonly force?: boolean };

export function addFileCommands(program: Command): void {
  withListOptions(
    program.command('files').argument('<who>', whoHelp),
    50,
    'maximum number of messages to list files from',
  )
    .description('list the files in a conversation, newest first')
    .addHelpText('after', examples('holdfast files bob', "holdfast files '#ops' --all"))
    .action(
      act<ListOptions>(async (session, [who = ''], options) => {
        const { client } = await session.loggedIn();
        const conversationId = await conversationOf(client, who);
        const calls = session.files(client);
        const { items, nextPageToken } = await collect(partOf(options), async (page) =>
          calls.list({ conversationId, ...page }),
        );
        if (session.options.json) {
          for (const one of items) session.output.print('', sentFilesJson(conversationId, one));
        } else if (items.length > 0) {
          const rows = items.flatMap(({ seq, sender, createTime, files }) =>
            files.map((file) => [
              String(seq).padStart(5),
              localTime(createTime),
              sender === '' ? '(deleted account)' : printable(sender),
              fileSize(file.size),
              printable(plainFileName(file)),
            ]),
          );
          session.output.print(table(rows), {});
        } else if (options.page === undefined) session.output.note('This conversation has no files.');
        session.output.more(`files ${shellWord(who)} --limit ${options.limit}`, nextPageToken);
      }),
    );

  program
    .command('download')
    .argument('<who>', whoHelp)
    .argument('<number>', 'the message number, as shown by "read" or "files"', countFrom1)
    .argument('[name]', 'the name of the file to download (default: all files)')
    .option('--to <path>', 'a folder, a file name, or - for standard output (default: the current folder)')
    .option('--force', 'overwrite existing files')
    .description("download a message's files")
    .addHelpText(
      'after',
      examples(
        'holdfast download bob 7',
        'holdfast download bob 7 report.pdf --to ~/reports',
        'holdfast download bob 7 --to - | tar tz',
      ),
    )
    .action(
      act<DownloadOptions>(async (session, [who = '', number, name], { to, force = false }) => {
        const { client } = await session.loggedIn();
        const found = await findReadableTarget(client, who);
        const conversationId = found.target.conversationId ?? (await conversationOf(client, who));
        const message = { conversationId, seq: Number(number) };
        const files = await filesToSave(client, message, name);
        const source = { calls: session.files(client), message };
        if (to === '-') {
          await printFile(session, source, files);
          return;
        }
        const isFolder = to === undefined || to.endsWith('/') || (await isFolderAt(to));
        const target = isFolder ? { folder: to ?? '.' } : { path: to };
        for (const { file, path } of await saveAll(session, source, files, { ...target, force }))
          session.output.print(`Saved ${printable(path)}, ${fileSize(file.size)}.`, {
            ...fileJson(file),
            path,
          });
      }),
    );
}

async function isFolderAt(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}
