import { Option, type Command } from 'commander';
import { withServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import type { LostMessagesFlags } from './run-lost-messages.js';

export function addLostMessages(node: Command): void {
  withServerOptions(node.command('lost-messages'))
    .description('show messages that the cluster lost in a data conflict, from a copy preserved on this node')
    .option('--out <folder>', "also save the messages' attachments in this folder")
    .addOption(
      new Option(
        '--export <file>',
        'export all of the preserved data to this file, instead of listing messages',
      ).conflicts('out'),
    )
    .addOption(new Option('--discard', 'delete the preserved copies').conflicts(['out', 'export']))
    .option('--copy <name>', 'the preserved copy to use, if there are several')
    .option('-y, --yes', 'with --discard: skip the confirmation')
    .addHelpText(
      'after',
      examples(
        'holdfast node lost-messages',
        'holdfast --json node lost-messages --out attachments > lost.jsonl',
        'holdfast node lost-messages --export preserved.jsonl',
        'holdfast node lost-messages --discard',
      ),
    )
    .action(
      act<LostMessagesFlags>(async (session, _, flags) =>
        (await import('./run-lost-messages.js')).runLostMessages(session, flags),
      ),
    );
}
