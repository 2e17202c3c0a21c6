import { Argument, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { asAdministrator, withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import type { ImportOptions } from './run-import.js';

const help = `
The read-only API key comes from --key-file, OPSGENIE_API_KEY or PAGERDUTY_API_KEY, or a prompt.
The command compares the next 90 days of shifts with the service's own, and exits with status 6
if any differ or couldn't be compared. It changes nothing until you apply the file.`;

export function addOnCallImportCommand(oncall: Command): void {
  withServerOptions(oncall.command('import'))
    .description('write an on-call file from Opsgenie or PagerDuty, and compare the shifts')
    .addArgument(new Argument('<service>', 'where to read from').choices(['opsgenie', 'pagerduty']))
    .option('--url <url>', "the API's URL, such as https://api.eu.opsgenie.com (default: the US region)")
    .option('--key-file <file>', 'a file with the API key')
    .option(
      '--people <file>',
      "a file with lines such as 'ann@example.org ann', for people whose address doesn't match",
    )
    .option('--output <file>', 'the file to write', 'oncall.yaml')
    .option('--force', 'replace the file if it exists')
    .addHelpText('after', help)
    .addHelpText(
      'after',
      examples(
        'holdfast oncall import opsgenie',
        'holdfast oncall import pagerduty --url https://api.eu.pagerduty.com --people people.txt',
      ),
    )
    .action(
      act<ImportOptions & ServerOptions>(
        async (session, args, options) => {
          // Loaded on demand, because its libraries would slow down the start of every command.
          const { runImport } = await import('./run-import.js');
          const run = async ({ client }: { client: ChatClient }) =>
            runImport(session, client, args[0] ?? '', options);
          if (options.config === undefined && options.nodeId === undefined)
            await run(await session.loggedIn());
          else await asAdministrator(run)(session, args, options);
        },
        () => undefined,
      ),
    );
}
