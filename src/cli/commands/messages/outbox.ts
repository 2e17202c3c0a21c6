import type { Command } from 'commander';
import { printableLines } from '../../../client/display-text/printable-lines.js';
import type { Outbox } from '../../../client/outbox.js';
import { changeText } from '../../../client/outbox/change-text.js';
import { hasLostUrgency, type ChangeEntry, type OutboxEntry } from '../../../client/outbox/outbox-entry.js';
import { formatTarget, shownName } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { entryJson } from '../../json/chat-json.js';
import { localTime, table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { preview, sendAll, shownKey } from '../../session/outbox-sending.js';
import { handleLost } from './outbox-lost.js';

type OutboxOptions = {
  readonly send?: boolean;
  readonly again?: string;
  readonly drop?: string;
  readonly lost?: boolean;
};

export function addOutboxCommand(program: Command): void {
  program
    .command('outbox')
    .option('--send', 'try to send the waiting messages now')
    .option('--again <key>', 'resend a rejected message as a new message')
    .option('--drop <key>', "discard this message; use 'all' to discard every message")
    .option(
      '--lost',
      'list messages you sent that were lost when the workspace was restored; add "--send" to resend them, or "--drop all" to discard them',
    )
    .description('list messages that are waiting to be sent or were rejected')
    .addHelpText('after', examples('holdfast outbox', 'holdfast outbox --send', 'holdfast outbox --drop all'))
    .action(
      act<OutboxOptions>(async (session, _args, { send, again, drop, lost }) => {
        if (lost) {
          await handleLost(session, { send, again, drop });
          return;
        }
        const { client, saved } = await session.loggedIn();
        const outbox = await session.outbox(client, saved);
        if (drop !== undefined) {
          const dropped = drop === 'all' ? allIn(outbox) : [find(outbox, drop)];
          for (const { key } of dropped) await outbox.drop(key);
          const maybe = dropped.some((one) => ('change' in one ? one.state !== 'refused' : one.tried))
            ? ' Some may already have been sent.'
            : '';
          const told =
            dropped.length === 0 ? 'The outbox is empty.' : `Messages discarded: ${dropped.length}.${maybe}`;
          session.output.print(told, { dropped: dropped.map(({ key }) => key) });
          return;
        }
        if (again !== undefined) {
          const entry = find(outbox, again);
          if (entry.state !== 'refused')
            throw new CliError(
              exitStatus.refused,
              `--again only resends rejected messages, and ${again} was not rejected. To send waiting messages, use --send.`,
            );
          if (!('change' in entry) && hasLostUrgency(entry)) {
            const remove = session.output.commandLine(`outbox --drop ${again}`);
            throw new CliError(
              exitStatus.refused,
              `${again} was already sent, but not as an urgent message. To clear its entry from the outbox: ${remove}`,
            );
          }
          await ('change' in entry ? outbox.retry(entry) : outbox.edit(entry.key, entry.text));
        }
        if (send || again !== undefined) await sendAll(session, outbox);
        for (const entry of outbox.entries) session.output.print(line(entry), entryJson(entry));
        for (const entry of outbox.changes) session.output.print(changeLine(entry), changeJson(entry));
        const waits = allIn(outbox).some(({ state }) => state !== 'refused');
        if (allIn(outbox).length === 0) session.output.note('The outbox is empty.');
        if (!send && waits)
          session.output.note(`To send now: ${session.output.commandLine('outbox --send')}`);
        if (send && waits) {
          throw new CliError(
            exitStatus.unreachable,
            'Some messages could not be sent. They are still in the outbox.',
          );
        }
      }),
    );
}

function allIn({ entries, changes }: Outbox): readonly (OutboxEntry | ChangeEntry)[] {
  return [...entries, ...changes];
}

function find(outbox: Outbox, start: string): OutboxEntry | ChangeEntry {
  const found = allIn(outbox).filter(({ key }) => key.startsWith(start));
  const [one] = found;
  if (!one) throw new CliError(exitStatus.refused, `No message in the outbox has the key ${start}.`);
  if (found.length > 1)
    throw new CliError(exitStatus.usage, `More than one key starts with ${start}. Type more characters.`);
  return one;
}

function line(entry: OutboxEntry): string {
  return table([[...heading(entry), `${shownName(formatTarget(entry.target))}: ${preview(entry)}`]]);
}

/** With the whole text of an edit, which nothing else shows once the user has left its group. */
function changeLine(entry: ChangeEntry): string {
  return [...heading(entry), printableLines(changeText(entry.change))].join('  ');
}

function changeJson({ key, addTime, state, problem, change }: ChangeEntry): Record<string, unknown> {
  const details =
    change.kind === 'edit'
      ? { seq: change.seq, text: change.text }
      : change.kind === 'react'
        ? { seq: change.seq, emoji: change.emoji, remove: change.remove }
        : change.kind === 'vote'
          ? { seq: change.seq, option_id: change.optionId, remove: change.remove }
          : { seqs: change.seqs, for_everyone: change.forEveryone };
  return {
    key,
    add_time: new Date(addTime).toISOString(),
    state: state === 'refused' ? 'refused' : 'waiting',
    reason: problem?.reason ?? null,
    change: change.kind,
    conversation_id: change.conversationId,
    ...details,
  };
}

function heading({ key, addTime, state, problem }: OutboxEntry | ChangeEntry): readonly string[] {
  const why = problem ? ` (${problem.reason})` : '';
  const status = state === 'refused' ? 'rejected' : 'waiting';
  return [key.slice(0, shownKey), localTime(addTime), `${status}${why}`];
}
