import type { Command } from 'commander';
import { programName } from '../../platform/text/program-name.js';
import type { GlobalOptions } from '../arguments/global-options.js';
import { demandEncrypted } from '../arguments/target.js';
import { argumentsOf } from '../arguments/typed-people.js';
import { explain } from './error-hints.js';
import { mindLost, mindOutbox } from './outbox-sending.js';
import { CliSession } from './session.js';

/** The work of a command. Receives its session, arguments and own options. */
export type Action<Options extends object> = (
  session: CliSession,
  args: readonly string[],
  options: Options,
) => Promise<void>;

/** The name of a person or a group that a refusal with this reason concerns. */
type NameIn<Options> = (args: readonly string[], options: Options, reason: string) => string | undefined;

/** Runs an action with a session, and closes the session afterwards. `nameIn`: by default the first argument. */
export function act<Options extends object>(
  action: Action<Options>,
  nameIn: NameIn<Options> = ([first]) => first,
) {
  return async (...received: unknown[]): Promise<void> => {
    const command = received.at(-1) as Command;
    const session = new CliSession(command.optsWithGlobals<GlobalOptions>(), process.env);
    const isDemanded =
      command.getOptionValue('encrypted') === true && command.registeredArguments[0]?.name() === 'who';
    const args = argumentsOf(command).map((one, at) =>
      isDemanded && at === 0 && one ? demandEncrypted(one) : one,
    );
    session.hasNumbers = command.registeredArguments.some(
      (one, at) => /^numbers?$/.test(one.name()) && at < args.length,
    );
    try {
      await action(session, args, command.opts<Options>());
      await mindOutbox(session, command.name() === 'login');
      if (!command.getOptionValue('lost')) await mindLost(session);
      await Promise.all([session.learnServers(), session.refreshSent()]);
    } catch (error) {
      throw await explain(error, session, (reason) => nameIn(args, command.opts<Options>(), reason));
    } finally {
      await session.close();
    }
  };
}

/** Whether the output of a command is for programs. */
export function wantsJson(command: Command): boolean {
  return command.optsWithGlobals<GlobalOptions>().json === true;
}

/** Formats examples for `--help`. Each line begins with `holdfast`, or with a command that is piped into it. */
export function examples(...lines: readonly string[]): string {
  const named = (_: string, before: string) => `${before}${programName()} `;
  const shown = lines.map((line) => `  ${line.replace(/(^|[|'(] ?)holdfast /g, named)}`);
  return `\nExample${lines.length === 1 ? '' : 's'}:\n${shown.join('\n')}`;
}
