import { Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { TranscriptFormat } from '../../../client/transcript/formats.js';
import { bound } from '../../arguments/period-bound.js';
import { findTarget, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { writeParts } from '../../files/write-parts.js';
import { act, examples, wantsJson } from '../../session/command.js';

type Options = {
  readonly since: number;
  readonly until?: number;
  readonly format?: TranscriptFormat;
  readonly style?: 'document' | 'log';
  readonly to?: string;
};

export function addTranscriptCommand(program: Command): void {
  const command = program.command('transcript');
  command
    .argument('<who>', whoHelp)
    .requiredOption(
      '--since <time>',
      "the start time, such as yesterday, 2027-01-04 or '2027-01-04 9:00'; 8h means eight hours ago",
      bound('since'),
    )
    .option('--until <time>', 'the end time; a date includes that whole day (default: now)', bound('until'))
    .addOption(
      new Option(
        '--format <format>',
        'the output format (default: markdown, or html if "--to" names an HTML file)',
      ).choices(['markdown', 'html']),
    )
    .addOption(
      new Option(
        '--style <style>',
        'a document for people, or a log with one entry per message (default: document on a terminal, otherwise log)',
      ).choices(['document', 'log']),
    )
    .option('--to <path>', 'write to this new file instead of standard output')
    .description('export part of a conversation as Markdown or HTML')
    .addHelpText('after', examples("holdfast transcript '#ops' --since 8h --to incident.html"))
    .action(
      act<Options>(async (session, [who = ''], options) => {
        const { since, until = Date.now(), to = '-' } = options;
        const format = options.format ?? (/\.html?$/i.test(to) ? 'html' : 'markdown');
        if (since >= until)
          throw new CliError(exitStatus.usage, '--since must be earlier than --until, which defaults to now');
        if (to === '-' && wantsJson(command))
          throw new CliError(exitStatus.usage, '--json can only be used if --to names a file');
        const { style = process.stdout.isTTY ? 'document' : 'log' } = options;
        const transcript =
          style === 'log'
            ? (await import('../../../client/transcript/transcript.js')).transcript
            : (await import('../../../client/transcript/transcript-document.js')).transcriptDocument;
        const { client, saved } = await session.loggedIn();
        const target = await findTarget(client, who);
        const request = { target, since, until, format, reader: saved.username };
        await writeParts(to, (signal) => transcript(client, request, { signal }));
        if (to !== '-') session.output.print(`Saved ${printable(to)}.`, { path: to, format });
      }),
    );
}
