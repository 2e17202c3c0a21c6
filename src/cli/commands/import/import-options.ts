import { InvalidArgumentError, type Command } from 'commander';
import type { ServerOptions } from '../../session/admin-session.js';

export type ImportOptions = ServerOptions & {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly same?: readonly string[];
  readonly separate?: readonly string[];
  readonly renamed?: readonly string[];
  readonly merge?: readonly string[];
  readonly renameChannel?: readonly string[];
  readonly closed?: boolean;
  readonly download?: boolean;
  readonly downloadFrom?: string;
  readonly source?: string;
  readonly newLinks?: boolean;
};

/** Adds the options for what other programs have written. */
export function withImportOptions(command: Command): Command {
  return command
    .option(
      '--dry-run',
      'show what would be imported from Slack, Mattermost or a CSV file, without importing it',
    )
    .option('--yes', 'skip the dry run and the confirmation when importing from Slack or Mattermost')
    .option(
      '--same <names>',
      "people who already have a Holdfast account, separated by commas; ben=benjamin matches ben in the export to the account benjamin; '*' matches everyone by username",
      names,
    )
    .option(
      '--separate <names>',
      'people who need a new account because their username belongs to someone else in Holdfast; use \'*\' for everyone not listed in "--same"',
      names,
    )
    .option(
      '--renamed <names>',
      'people who were renamed in Mattermost since an earlier import, each written as OLD=NEW',
      renames,
    )
    .option(
      '--merge <channels>',
      "channels to merge into the existing channels with the same names, separated by commas; random=chat merges random into #chat; '*' merges all public channels whose names are taken",
      channelNames(/^[^=]+(?:=[^=]+)?$/, 'Separate channel names with commas, as in general,random=chat.'),
    )
    .option(
      '--rename-channel <channels>',
      'channels to import under a different name, each written as OLD=NEW',
      channelNames(/^[^=]+=[^=]+$/, 'Use old=new for each channel, as in general=old-general.'),
    )
    .option('--closed', 'import public channels as private channels')
    .option('--download', 'download the files that a Slack export links to')
    .option(
      '--download-from <address>',
      "the server to download files from, if the export's file links don't point to Slack",
      origin,
    )
    .option(
      '--source <name>',
      'a name that distinguishes this Slack workspace or Mattermost server from one imported earlier',
      sourceName,
    )
    .option('--new-links', 'print a link to set a password for each person who does not have one yet');
}

function names(value: string, before: readonly string[] = []): readonly string[] {
  const all = value.split(',').map((one) => one.trim());
  if (all.every((one) => /^(?:\*|[\w.-]+(?:=[\w.-]+)?)$/.test(one))) return [...before, ...all];
  throw new InvalidArgumentError('Separate usernames with commas, as in ann,ben=benjamin.');
}

function renames(value: string, before: readonly string[] = []): readonly string[] {
  const all = value.split(',').map((one) => one.trim());
  if (all.every((one) => /^[^\s=]+=[^\s=]+$/.test(one))) return [...before, ...all];
  throw new InvalidArgumentError('Use old=new for each username, as in ann=anna,ben=benjamin.');
}

function channelNames(pattern: RegExp, hint: string) {
  return (value: string, before: readonly string[] = []): readonly string[] => {
    const all = value.split(',').map((one) => one.trim());
    if (all.every((one) => pattern.test(one))) return [...before, ...all];
    throw new InvalidArgumentError(hint);
  };
}

function origin(value: string): string {
  if (/^https?:\/\//.test(value) && URL.canParse(value)) return new URL(value).origin;
  throw new InvalidArgumentError('Use a URL such as https://files.example.com.');
}

function sourceName(value: string): string {
  if (/^[\w.-]{1,32}$/.test(value)) return value.toLowerCase();
  throw new InvalidArgumentError("Use up to 32 characters: letters a to z, digits, '.', '_' and '-'.");
}
