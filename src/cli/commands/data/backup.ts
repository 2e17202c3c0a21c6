import { Option, type Command } from 'commander';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { SourceOptions } from '../../files/backup-source.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

type BackupOptions = SourceOptions & {
  readonly recipient?: readonly string[];
  readonly salvage?: boolean;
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
    .argument(
      '[file]',
      'the file to create, or "-" for standard output; with "--list" or "--verify": the existing backup to read',
    )
    .argument('[config]', "the server's configuration file, if this machine runs several servers")
    .option('--node-id <id>', 'the ID of the cluster node on this machine')
    .addOption(
      new Option(
        '--recipient <key>',
        'encrypt the backup with this public key from age-keygen; can be repeated',
      )
        .argParser(collect)
        .conflicts(['now', 'list', 'verify']),
    )
    .addOption(
      new Option('--now', 'back up to the configured folder or bucket now, instead of to a file').conflicts([
        'list',
        'verify',
      ]),
    )
    .addOption(
      new Option('--salvage', 'also copy damaged records, whose values may be wrong').conflicts([
        'now',
        'list',
        'verify',
      ]),
    )
    .addOption(new Option('--list', 'list the snapshots in a folder or bucket').conflicts('verify'))
    .option('--verify', 'check that an existing backup is complete')
    .option('--deep', 'with --verify: also restore into a temporary folder and compare the data')
    .description("back up all of a server's data, even while it is running");
  withSourceOptions(backup)
    .addHelpText(
      'after',
      `
The backup is written under a temporary name, checked, and then renamed. Only
the file's owner can read it. Without "--recipient", it contains every message
unencrypted.` +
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
    .argument('<file>', 'the backup to restore')
    .argument('[config]', "the new server's configuration file (default: the installed one, if any)")
    .option('--node-id <id>', 'the ID of the cluster node on this machine')
    .option('--no-sessions', "don't restore sessions or bot tokens, so everyone has to sign in again")
    .description('restore a backup to a new server or cluster');
  withSourceOptions(restore)
    .addHelpText(
      'after',
      `
To restore a single server, stop it first. Its data folder must be empty.

To restore a cluster, set up a new one, and run this command before you start it
for the first time. You can also run it after "holdfast init --await-restore".

The whole backup is checked before anything changes. If a restore is
interrupted, run the same command again to continue.

Invitations, password links, the SCIM token, calendar links and maintenance
windows are ended, because they may have been revoked since the backup was made.
A backup from 0.4.0 or earlier keeps them.

Sessions and bot tokens are restored, including those that have been revoked
since. To prevent this, add "--no-sessions". If you have already restored
without that option, run the restore again with it.` +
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
    .option(
      '--identity <file>',
      'the age-keygen private key file that decrypts the backup, or "-" for standard input',
      collect,
    )
    .option('--snapshot <name>', 'the snapshot to use (default: the newest)')
    .option('--s3-endpoint <url>', 'the URL of the S3 server')
    .option('--s3-region <region>', "the bucket's region")
    .option('--s3-virtual-host', 'put the bucket name in the host name instead of the path')
    .addHelpText(
      'after',
      `
A backup can be read from a file, from standard input (-), or from a folder or
s3://BUCKET/PREFIX that holds scheduled backups. For a bucket that is not in the
configuration, pass "--s3-endpoint" and set AWS_ACCESS_KEY_ID and
AWS_SECRET_ACCESS_KEY.`,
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
      throw usage('--now writes to the configured folder or bucket, so it takes no file name');
    return (await import('./create-backup.js')).createSnapshot(session, { configPath: file, nodeId });
  }
  if (!list && !verify) {
    if (!file) throw usage('specify a file to create (- for standard output), or use --now');
    return (await import('./create-backup.js')).createBackup(
      session,
      file,
      { configPath, nodeId },
      recipient,
      options.salvage === true,
    );
  }
  const flag = list ? '--list' : '--verify';
  if (!file) throw usage(`${flag} needs ${list ? '' : 'a file, '}a folder or s3://BUCKET/PREFIX`);
  if ((configPath ?? nodeId) !== undefined && !file.startsWith('s3://'))
    throw usage(`${flag} only reads the backup, so it takes no configuration file`);
  const { listBackups, verifyBackup } = await import('./inspect-backup.js');
  return list ? listBackups(session, file, options) : verifyBackup(session, file, options, deep === true);
}

function usage(message: string): CliError {
  return new CliError(exitStatus.usage, message);
}
