import { Option, type Command } from 'commander';
import type { SavedSession } from '../../../client/types.js';
import { errorMessage } from '../../../platform/text/error-message.js';
import { programName } from '../../../platform/text/program-name.js';
import type { MessageRunner } from '../../../terminal/workspace/message-alerts.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { jsonLine } from '../../errors/json-line.js';
import { eventJson } from '../../json/chat-json.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import { MessageCommand, describeEnding } from './message-command.js';

export function addChatCommand(program: Command): void {
  program
    .command('chat')
    .addOption(
      new Option(
        '--exec <command>',
        'run this command for each message that notifies you, like "watch --mentions --exec"',
      ).env('HOLDFAST_CHAT_EXEC'),
    )
    .description('open the full-screen terminal client')
    .addHelpText(
      'after',
      `${examples('holdfast chat', 'holdfast --server localhost:8889 chat', 'holdfast --as ben chat')}\n\nPress F1 for keyboard shortcuts. See also docs/user/terminal.md.`,
    )
    .action(
      act<{ readonly exec?: string }>(async (session, _, { exec }) => {
        const { stdin, stdout, stderr, env } = process;
        if (!stdin.isTTY || !stdout.isTTY || env.TERM === 'dumb') {
          const instead = `Run "${programName()} --help" for commands that work without a terminal.`;
          throw new CliError(exitStatus.usage, `The chat command needs a terminal. ${instead}`);
        }
        // Loaded on demand, because of its size. In production mode React skips its checks for developers.
        env.NODE_ENV ??= 'production';
        const { runTerminal } = await import('../../../terminal/terminal.js');
        const logins = await session.logins();
        process.exitCode = await runTerminal({
          logins,
          input: stdin,
          output: stdout,
          errorOutput: stderr,
          env,
          runnerFor: exec === undefined || exec === '' ? undefined : (saved) => runner(session, saved, exec),
        });
      }),
    );
}

/** The screen belongs to the client, so what the command prints is lost. */
function runner(session: CliSession, saved: SavedSession, line: string): MessageRunner {
  const { accountId } = saved;
  const env = session.childEnvironment(saved);
  const command = new MessageCommand({ line, env, output: 'nowhere', accountId });
  return async (message, group) => {
    const input = `${jsonLine(eventJson({ type: 'message', message }))}\n`;
    try {
      const ending = await command.run(message, input, group);
      return ending.status === 0 ? undefined : `Your command ${describeEnding(ending)}.`;
    } catch (error) {
      return `Your command could not be started: ${errorMessage(error)}.`;
    }
  };
}
