import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { withServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { onThisMachine } from './on-this-machine.js';

export function addSupportBundleCommand(program: Command): void {
  withServerOptions(program.command('support-bundle'))
    .argument('[file]', 'the file to create (default: holdfast-support-TIME.json)')
    .description("save this server's status, settings and logs in one file, without messages or secrets")
    .addHelpText(
      'after',
      `
This command also works while the server is stopped or has no majority. It
doesn't send the file anywhere.
` + examples('holdfast support-bundle', 'holdfast support-bundle support.json --config config.json'),
    )
    .action(
      onThisMachine(async (request, output, [file]) => {
        const { writeSupportBundle } = await import('../../../operations/support/support-bundle.js');
        const { path, missing } = await writeSupportBundle(request, file);
        const lines = [
          `Saved the support bundle to ${path}.`,
          ...missing.map(({ part, reason }) => `  Not included: ${part} (${reason})`),
          'It has no messages or secrets, but it does name hosts, addresses and paths. Review it before you share it.',
        ];
        output.print(lines.map((line) => printable(line)).join('\n'), { path, missing });
      }),
    );
}
