import { addTeamCommands } from './commands/groups/team.js';
import { addEmojiCommands } from './commands/messages/emoji.js';
import { addTranscriptCommand } from './commands/messages/transcript.js';
import { addEscalationCommand } from './commands/groups/escalation.js';
import { addUrgentCommands } from './commands/messages/urgent.js';
import { addInteractionCommands } from './commands/bots/interactions.js';
import { addPollCommands } from './commands/messages/poll.js';
import { Command, type ParseOptionsResult } from 'commander';
import { versionText } from '../client/display-text/version-text.js';
import { build, version } from '../process/version.js';
import { KnownOptions } from './arguments/known-options.js';
import { quotesHint } from './arguments/target.js';
import { addAccountCommands } from './commands/account/account.js';
import { addBlockCommands } from './commands/account/block.js';
import { addSessionCommands } from './commands/account/login.js';
import { addAdminCommand } from './commands/admin/admin.js';
import { addBotCommands } from './commands/bots/bot.js';
import { addCompletionCommand } from './commands/completion/completion.js';
import { addBackupCommands } from './commands/data/backup.js';
import { addTransferCommands } from './commands/data/export-import.js';
import { addEncryptionCommands } from './commands/encryption/encryption.js';
import { addGroupCommands } from './commands/groups/group.js';
import { addReportCommand } from './commands/groups/report.js';
import { addSharedPolicyCommands } from './commands/groups/shared-policies.js';
import { addChatCommand } from './commands/live/chat.js';
import { addWatchCommand } from './commands/live/watch.js';
import { addConversationCommands } from './commands/messages/conversation.js';
import { addPersonalCommands } from './commands/messages/drafts-saved.js';
import { addChangeCommands } from './commands/messages/edit-react-pin.js';
import { addFileCommands } from './commands/messages/files.js';
import { addFolderCommands } from './commands/messages/folder.js';
import { addOutboxCommand } from './commands/messages/outbox.js';
import { addReadCommand } from './commands/messages/read.js';
import { addReminderCommands } from './commands/messages/remind.js';
import { addScheduledCommands } from './commands/messages/scheduled.js';
import { addSearchCommand } from './commands/messages/search.js';
import { addMessageCommands } from './commands/messages/send-delete.js';
import { addThreadCommands } from './commands/messages/thread.js';
import { addIncidentCommands } from './commands/incidents/incident.js';
import { addIntegrationCommands } from './commands/integrations/integration.js';
import { addHeartbeatCommands } from './commands/monitors/heartbeat.js';
import { addMaintenanceCommands } from './commands/monitors/maintenance.js';
import { addActivityCommands } from './commands/notifications/activity.js';
import { addContactCommands } from './commands/notifications/contact.js';
import { addDrillCommand } from './commands/notifications/drill.js';
import { addMuteCommands } from './commands/notifications/mute.js';
import { addOnCallFileCommands } from './commands/on-call-file/on-call-file.js';
import { addOnCallImportCommand } from './commands/on-call-import/import-command.js';
import { addOnCallCommands } from './commands/on-call/on-call.js';
import { addNoticesCommand } from './commands/notifications/notices.js';
import { addQuietCommand } from './commands/notifications/quiet.js';
import { addCertsCommand } from './commands/servers/certs.js';
import { addClusterCommand } from './commands/servers/cluster.js';
import { addDoctorCommand } from './commands/servers/doctor.js';
import { addSetupCommands } from './commands/servers/init-join.js';
import { addNodeCommands } from './commands/servers/node.js';
import { addRecoverCommand } from './commands/servers/recover.js';
import { addServeCommand } from './commands/servers/serve.js';
import { addStatusCommand } from './commands/servers/status.js';
import { addSupportBundleCommand } from './commands/servers/support-bundle.js';
import { addUpgradeCommands } from './commands/servers/upgrade.js';
import { plainUsage } from './errors/report-error.js';
import { addHelp, commandHelp } from './help.js';

function append(value: string, previous: readonly string[] | undefined): readonly string[] {
  return [...(previous ?? []), value];
}

/**
 * Creates the command line with all commands. `json`: the caller prints errors as JSON. It is read when an error
 * occurs.
 */
export function createProgram(output: { readonly json: boolean }): Command {
  const program = new ProgramCommand('holdfast')
    .usage('[options] <command>')
    .option(
      '--server <host:port>',
      'the server to connect to; prefix it with https:// to use TLS; can be repeated (env: HOLDFAST_SERVER)',
      append,
    )
    .option(
      '--ca <file>',
      'the certificate authority (CA) to trust; remembered after you sign in (env: HOLDFAST_CA)',
    )
    .option('--as <username>', 'run as this user, who must be signed in on this machine (env: HOLDFAST_AS)')
    .option('--json', 'print results and errors as JSON, one object per line')
    .version(versionText({ version, build }), '-V, --version', 'show the version')
    .helpOption('-h, --help', 'show help')
    .helpCommand('help [command]', 'show help for a command')
    .configureHelp(commandHelp)
    .configureOutput({
      outputError: (text, write) => {
        if (output.json) return;
        // The parser would suggest --topic, which is a channel's description.
        const meant = text
          .replace(/(unknown option '--topics'\n\(Did you mean )--topic/, '$1--titles required')
          .replace(
            /(unknown option '--description')\n(\(Did you mean.*\n)?/,
            '$1\n(Did you mean --topic?)\n',
          );
        write(plainUsage(meant).replace(/^error: /, 'holdfast: '));
        // In a shell, everything after an unquoted # is a comment, so the arguments are missing.
        if (/missing required argument '(who|channel|title)'/.test(text)) write(`${quotesHint}\n`);
      },
      writeErr: (text) => {
        if (!output.json) process.stderr.write(text);
      },
    })
    .showHelpAfterError('(add --help for usage)')
    .exitOverride();
  addChatCommand(program);
  addMessageCommands(program);
  addChangeCommands(program);
  addPollCommands(program);
  addInteractionCommands(program);
  addUrgentCommands(program);
  addReadCommand(program);
  addSearchCommand(program);
  addTranscriptCommand(program);
  addFileCommands(program);
  addConversationCommands(program);
  addPersonalCommands(program);
  addFolderCommands(program);
  addScheduledCommands(program);
  addReminderCommands(program);
  addEmojiCommands(program);
  addActivityCommands(program);
  addNoticesCommand(program);
  addMuteCommands(program);
  addQuietCommand(program);
  addContactCommands(program);
  addDrillCommand(program);
  addReportCommand(program);
  addWatchCommand(program);
  addOutboxCommand(program);
  addGroupCommands(program);
  addTeamCommands(program);
  addEscalationCommand(program);
  const oncall = addOnCallCommands(program);
  addSharedPolicyCommands(oncall);
  addOnCallFileCommands(oncall);
  addOnCallImportCommand(oncall);
  addIncidentCommands(program);
  addBotCommands(program);
  addIntegrationCommands(program);
  addHeartbeatCommands(program);
  addMaintenanceCommands(program);
  addThreadCommands(program);
  addAccountCommands(program);
  addSessionCommands(program);
  addEncryptionCommands(program);
  addBlockCommands(program);
  addAdminCommand(program);
  addStatusCommand(program);
  addDoctorCommand(program);
  addSupportBundleCommand(program);
  addUpgradeCommands(program);
  addSetupCommands(program);
  addServeCommand(program);
  addClusterCommand(program);
  addNodeCommands(program);
  addCertsCommand(program);
  addBackupCommands(program);
  addRecoverCommand(program);
  addTransferCommands(program);
  addCompletionCommand(program);
  addHelp(program);
  return program;
}

/** No argument of a process can have it. */
const mark = '\0';

/** One of 64 ids begins with `-`. Options have another form: `--json` or `-h`. */
function isIdWithDash(word: string): boolean {
  return /^-[\w-]{21}$/.test(word) && !/^--[a-z-]+$/.test(word);
}

/** A command that takes every id as it was printed, also one that begins with `-`. */
class ProgramCommand extends Command {
  override createCommand(name?: string): Command {
    return new ProgramCommand(name);
  }

  override parseOptions(words: string[]): ParseOptionsResult {
    const options = new KnownOptions(this);
    const marked = [...words];
    // The value of an option is skipped: the parser takes it whatever its form is.
    for (let at = options.skip(words, 0); at < words.length; at = options.skip(words, at + 1)) {
      const word = words[at] ?? '';
      if (isIdWithDash(word)) marked[at] = mark + word;
    }
    const { operands, unknown } = super.parseOptions(marked);
    return { operands: operands.map(unmarked), unknown: unknown.map(unmarked) };
  }
}

function unmarked(word: string): string {
  return word.startsWith(mark) ? word.slice(mark.length) : word;
}
