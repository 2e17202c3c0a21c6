import type { Command } from 'commander';
import type { TransferOptions } from '../../../operations/backup/export-import.js';
import { readFile, runOnFile, sizeOf } from '../../files/data-file-task.js';
import { describeCounts, loadTransfer, runExport } from '../../files/run-export.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { withImportOptions, type ImportOptions } from '../import/import-options.js';
import { importHistory } from '../import/import-history.js';

type NodeOption = { readonly nodeId?: string };

/** The server whose data it is. */
type Server = Pick<TransferOptions, 'configPath' | 'nodeId'>;

export function addTransferCommands(program: Command): void {
  program
    .command('export')
    .argument('<file>', 'the file to create, or - for standard output')
    .argument('[config]', "the server's configuration file, if this machine runs several servers")
    .option('--node-id <id>', 'the ID of the cluster node on this machine')
    .description("export a server's data to a file, without sessions")
    .addHelpText(
      'after',
      `
The server can be running or stopped. If a node is stopped or can't reach a
majority of the cluster, its export may lack the latest changes. The file
contains every message unencrypted.` +
        `\n${examples('holdfast export backup.jsonl', 'holdfast export - config.json | gzip > backup.jsonl.gz')}`,
    )
    .action(
      act<NodeOption>(async (session, [file = '', configPath], { nodeId }) =>
        runExport(session, file, { configPath, nodeId }),
      ),
    );

  const command = program
    .command('import')
    .argument('<file>', 'a Holdfast, Slack or Mattermost export, or a CSV file of people')
    .argument('[config]', "the server's configuration file (default: the installed one, if any)")
    .option('--node-id <id>', 'the ID of the cluster node on this machine')
    .description('import a Holdfast, Slack or Mattermost export, or a CSV file of people');
  withImportOptions(command)
    .addHelpText(
      'after',
      `
A Holdfast export can only be imported into an empty server. If you run a single
server, stop it first. In a cluster, the node on this machine must be running.
Afterward, everyone signs in again with their existing password.

Imports from Slack, Mattermost or a CSV file add to the existing data of a
running server. Slack and Mattermost exports can be zipped or unpacked, and you
see a preview first. If you run the import again, only new data is added.

If an import is interrupted, run the same command again to continue.` +
        `\n${examples(
          'holdfast import backup.jsonl config.json',
          'holdfast import backup.jsonl config.json --node-id node1',
          'holdfast import slack.zip --dry-run',
          'holdfast import slack.zip --same ann,ben=benjamin --download --new-links',
          'holdfast import people.csv',
        )}`,
    )
    .action(
      act<NodeOption & ImportOptions>(async (session, [file = '', configPath], options) => {
        if (await importHistory(session, file, { ...options, config: configPath })) return;
        const { targetConfig } = await import('./target-config.js');
        await runImport(session, file, {
          configPath: targetConfig(session, configPath),
          nodeId: options.nodeId,
        });
      }),
    );
}

async function runImport(session: CliSession, path: string, server: Server): Promise<void> {
  const size = await sizeOf(path);
  const outcome = await runOnFile(session, path, loadTransfer, async ({ importData }, signal, progress) => {
    let label = 'checking';
    const open = () => readFile(path, signal, (read) => progress.update(label, read / size));
    const onChecked = () => (label = 'importing');
    return importData({ ...server, env: process.env, signal, open, onChecked });
  });
  const { already, resumed, trailer } = outcome;
  const { counts, sha256 } = trailer;
  const sentence = already
    ? `${path} was already imported. Nothing was changed.`
    : `Imported ${describeCounts(counts)}. Everyone has to sign in again.`;
  session.output.print(sentence, { imported: path, already, resumed, ...counts, sha256 });
}
