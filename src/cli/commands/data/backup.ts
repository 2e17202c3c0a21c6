import { Option } from 'commander';
import type { Command } from 'commander';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { SourceOptions } from '../../files/backup-source.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

type BackupOptions = SourceOptions & {
  readonly recipient?: readonly string[];
  readonly now?: boolean;
  readonly list?: boolean;
  readonly verify?: boolean;
  readonly deep?: boolean;
};

const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, value];

/** The commands load their code on demand, because others need no store. */
export function addBackupCommands(program: Command): void {
  const backup = program
    .command('backup')
    .argument('[file]', 'the file to create, or - for standard output; with --list or --verify: the source')
    .argument('[config]', 'the configuration of the server, if there are several here')
    .option('--node-id <id>', 'in a cluster: the node on this machine')
    .addOption(
      new Option('--recipient <key>', 'encrypt to this public age key; can be repeated')
        .argParser(collect)
        .conflicts(['now', 'list', 'verify']),
    )
    .addOption(
      new Option('--now', 'add a snapshot to the scheduled backups; takes no file').conflicts([
        'list',
        'verify',
      ]),
    )
    .addOption(new Option('--list', 'list the snapshots in a folder or bucket').conflicts('verify'))
    .option('--verify', 'only check that a backup is complete')
    .option('--deep', 'with --verify: restore into a scratch folder, and compare')
    .description('copy all data of a server to a file, also while it runs');
  withSourceOptions(backup)
    .addHelpText(
      'after',
      '\nThe file is checked before it gets its final name, and only its owner can read it. Without --recipient, it' +
        '\ncontains every message in readable form.' +
        `\n${examples(
          'holdfast backup monday.backup config.json --node-id node1',
          'holdfast backup - | gzip > monday.backup.gz',
          'holdfast backup --verify monday.backup',
          'holdfast backup --now config.json',
          'holdfast backup --list /backups',
          'holdfast backup --verify /backups --deep --identity key.txt',
        )}`,
    )
    .action(
      act<BackupOptions>(async (session, [file, configPath], options) =>
        runBackup(session, file, { ...options, configPath }),
      ),
    );

  const restore = program
    .command('restore')
    .argument('<file>', 'the source')
    .argument('[config]', 'the configuration of the new server; without it, the defaults apply')
    .option('--node-id <id>', 'in a cluster: the node on this machine')
    .option('--no-sessions', 'do not restore sessions: everyone has to log in again')
    .description('create a new server or cluster from a backup');
  withSourceOptions(restore)
    .addHelpText(
      'after',
      '\nA single server has to be stopped, and its data folder has to be empty. A cluster has to be new: restore before' +
        '\nits first start, or after "holdfast init --await-restore". The whole backup is checked before anything changes.' +
        '\nIf a restore is interrupted, run the same command again to continue it.' +
        '\nEveryone who was logged in when the backup was made is logged in again, even after a logout since then.' +
        '\n--no-sessions prevents this, and ends these sessions if a second run uses it.' +
        `\n${examples(
          'holdfast restore monday.backup config.json --node-id node1',
          'holdfast restore /backups config.json --identity key.txt',
          'holdfast restore s3://backups/chat config.json --identity key.txt --s3-endpoint https://s3.example.org',
        )}`,
    )
    .action(
      act<SourceOptions & { readonly sessions: boolean }>(
        async (session, [source = '', configPath], options) => {
          const { restoreBackup } = await import('./restore-backup.js');
          await restoreBackup(session, source, { ...options, configPath }, !options.sessions);
        },
      ),
    );
}

function withSourceOptions(command: Command): Command {
  return command
    .option('--identity <file>', 'the private age key of an encrypted source; - is standard input', collect)
    .option('--snapshot <name>', 'another snapshot than the newest')
    .option('--s3-endpoint <url>', 'the server of the bucket')
    .option('--s3-region <region>', 'the region of the bucket')
    .option('--s3-virtual-host', "put the bucket's name into the host name instead of the path")
    .addHelpText(
      'after',
      '\nA source is a backup file, - for standard input, or scheduled backups in a folder or at s3://BUCKET/PREFIX.' +
        '\nA bucket that is not in the configuration needs --s3-endpoint, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.',
    );
}

async function runBackup(
  session: CliSession,
  file: string | undefined,
  options: BackupOptions,
): Promise<void> {
  const { now, list, verify, deep, configPath, nodeId, recipient = [] } = options;
  if (!verify && (deep ?? options.identity ?? options.snapshot))
    throw usage('--deep, --identity and --snapshot need --verify');
  if (!verify && !list && (options.s3Endpoint ?? options.s3Region ?? options.s3VirtualHost))
    throw usage('the --s3 options need --list or --verify');
  if (now) {
    if (configPath !== undefined)
      throw usage('--now writes to the configured folder or bucket: give no file');
    return (await import('./create-backup.js')).createSnapshot(session, { configPath: file, nodeId });
  }
  if (!list && !verify) {
    if (!file) throw usage('give the file to create, - for standard output, or --now');
    return (await import('./create-backup.js')).createBackup(
      session,
      file,
      { configPath, nodeId },
      recipient,
    );
  }
  const flag = list ? '--list' : '--verify';
  if (!file) throw usage(`${flag} needs ${list ? '' : 'a file, '}a folder or s3://BUCKET/PREFIX`);
  if ((configPath ?? nodeId) !== undefined && !file.startsWith('s3://'))
    throw usage(`${flag} reads only the backup: give no configuration`);
  const { listBackups, verifyBackup } = await import('./inspect-backup.js');
  return list ? listBackups(session, file, options) : verifyBackup(session, file, options, deep === true);
}

function usage(message: string): CliError {
  return new CliError(exitStatus.usage, message);
}
