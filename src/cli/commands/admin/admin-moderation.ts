import { Argument, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { managedAccountJson } from '../../json/admin-json.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'];

/** Adds the commands against abuse, and for finding out what a server does, to `admin`. */
export function addModerationCommands(admin: Command): void {
  const command = commandsOf(admin);

  command('silence', 'make an account read-only', 'silence eve', 'silence eve --undo')
    .argument('<username>', "the account's username")
    .option('--undo', 'let the account send messages again')
    .action(
      administrate<{ readonly undo?: boolean }>(
        async ({ admin: calls, session }, [username = ''], { undo = false }) => {
          const account = await calls.silence(username, !undo);
          const line = `${printable(account.username)} can ${undo ? 'send again' : 'read messages but no longer send them'}.`;
          session.output.print(line, managedAccountJson(account));
        },
      ),
    );

  command('erase', 'delete reported messages for everyone', 'erase XzZ1bWn0aGVyZSBpcyBubw 12 13')
    .argument('<conversation>', 'the conversation ID, as shown by "admin reports" or in JSON output')
    .argument('<numbers...>', 'the message numbers', (text: string, before: string[] | undefined) => [
      ...(before ?? []),
      String(countFrom1(text)),
    ])
    .action(
      administrate(async ({ admin: calls, session }, [id = '', ...numbers]) => {
        const conversationId = id.replace(/^id:/, '');
        const seqs = numbers.map(Number);
        await calls.eraseMessages({ conversationId, seqs });
        const line = seqs.length === 1 ? 'Deleted the message.' : `Deleted ${seqs.length} messages.`;
        session.output.print(line, { conversation_id: conversationId, erased: seqs });
      }),
    );

  command('log-level', "change a server's log level until it restarts", 'log-level debug')
    .addArgument(new Argument('<level>', 'the lowest level to log').choices(levels))
    .action(
      administrate(async ({ admin: calls, session }, [level = '']) => {
        await calls.setLogLevel(level);
        session.output.print(`The log level is now ${level}.`, { log_level: level });
      }),
    );
}
