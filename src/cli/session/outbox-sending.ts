import { textWithFiles } from '../../client/display-text/files-text.js';
import { printable } from '../../client/display-text/printable.js';
import type { Outbox } from '../../client/outbox.js';
import { changeText } from '../../client/outbox/change-text.js';
import type { OutboxEvent } from '../../client/outbox/outbox-delivery.js';
import { hasLostUrgency, type OutboxEntry } from '../../client/outbox/outbox-entry.js';
import { lostSummary } from '../../client/rewind/lost-text.js';
import type { Message } from '../../client/types.js';
import { formatTarget } from '../arguments/target.js';
import { asCliError } from '../errors/report-error.js';
import { shortened } from '../output/lines.js';
import type { CliSession } from './session.js';
import { TransferProgress } from './transfer-progress.js';

/** The number of characters of a key that people have to type. */
export const shownKey = 8;

/** Entries that are not refused. */
export function waitingIn(outbox: Outbox): readonly OutboxEntry[] {
  return outbox.entries.filter(({ state }) => state !== 'refused');
}

/** Tells people whether messages of earlier commands were sent. */
export function tellOutcome(session: CliSession, event: OutboxEvent): void {
  if (event.type === 'stored') {
    const to = printable(formatTarget(event.entry.target));
    session.output.note(`Sent message ${event.message.seq} to ${to}: ${preview(event.entry)}`);
  }
  if (event.type === 'changeRefused') {
    const { change, problem } = event.changeEntry;
    session.output.note(
      `Rejected: ${shortened(printable(changeText(change)), 60)}\n  ${printable(problem?.message ?? '')} It is still in the outbox: ${session.output.commandLine('outbox')}`,
    );
  }
  if (event.type === 'refused') {
    const { entry } = event;
    const to = printable(formatTarget(entry.target));
    const why = `${entry.problem?.message ?? ''} (${entry.problem?.reason ?? ''})`;
    session.output.note(
      `${hasLostUrgency(entry) ? 'Sent' : 'Could not send'} to ${to}: ${preview(entry)}\n  ${printable(why)} ${hasLostUrgency(entry) ? 'To review or dismiss this notice' : 'It is still in the outbox'}: ${session.output.commandLine('outbox')}`,
    );
  }
}

export function preview({ text, files }: OutboxEntry): string {
  return shortened(printable(textWithFiles({ text, files }).replace('\n', ' ')), 60);
}

/**
 * Makes one attempt to send each message of the outbox. `own`: the key of the command's own message. Returns this
 * message if it was stored. Throws ClientError if the session is over; waiting messages are kept.
 */
export async function sendAll(
  session: CliSession,
  outbox: Outbox,
  own?: string,
): Promise<Message | undefined> {
  const earlier = waitingIn(outbox).filter(({ key }) => key !== own).length;
  const counted = earlier === 1 ? '1 message' : `${earlier} messages`;
  if (earlier > 0) session.output.note(`Sending ${counted} from the outbox …`);
  let sent: Message | undefined;
  const progress = new TransferProgress(session);
  await new Promise<void>((resolve, reject) => {
    outbox.on((event) => {
      if (event.type !== 'changed') progress.clear();
      else showProgress(outbox, progress);
      if (event.type === 'stopped') reject(event.error);
      else if (event.type === 'stored' && event.entry.key === own) {
        sent = event.message;
        tellUrgentSent(session, outbox, event);
      } else if (event.type !== 'refused' || event.entry.key !== own) tellOutcome(session, event);
      if (outbox.idle) resolve();
    });
    outbox.start();
    if (outbox.idle) resolve();
  }).finally(() => progress.clear());
  for (const { followsUrgent, problem } of waitingIn(outbox)) {
    if (!followsUrgent) continue;
    const why = problem ? ` ${printable(problem.message)} (${problem.reason})` : '';
    session.output.note(
      `An urgent message's files are still in the outbox.${why} To send them: ${session.output.commandLine('outbox --send')}`,
    );
  }
  return sent;
}

/** The command's result comes only after its uploads, which can take long. */
function tellUrgentSent(
  { output }: CliSession,
  outbox: Outbox,
  { entry, message }: OutboxEvent & { readonly type: 'stored' },
): void {
  if (message.content?.type !== 'urgent') return;
  const sent = `Sent urgent message ${message.seq}.`;
  if (entry.files && !message.files?.length) output.note(`${sent} Its files will be sent in a reply.`);
  else if (!outbox.idle) output.note(`${sent} Other messages are still being sent …`);
  if (entry.threadSeq !== undefined && message.threadSeq === undefined)
    output.note(
      'The thread is unavailable right now, so the urgent message was posted in the main conversation instead.',
    );
}

/**
 * Tells of waiting messages after a command that has succeeded. `sends`: it tries to send them first. A failure here does
 * not change the command's result.
 */
export async function mindOutbox(session: CliSession, sends: boolean): Promise<void> {
  try {
    const outbox = await session.unopenedOutbox();
    if (!outbox) return;
    if (sends) await sendAll(session, outbox);
    if (waitingIn(outbox).length > 0)
      session.output.note(
        `You have unsent messages in the outbox. To send them: ${session.output.commandLine('outbox --send')}`,
      );
  } catch (error) {
    if (!asCliError(error)) throw error;
  }
}

/** Tells of messages that a restore has lost, after a command that has succeeded. */
export async function mindLost(session: CliSession): Promise<void> {
  try {
    const { length = 0 } = (await session.lostMessages()?.check()) ?? {};
    if (length > 0)
      session.output.note(
        `${lostSummary(length)} To see them: ${session.output.commandLine('outbox --lost')}`,
      );
  } catch (error) {
    if (!asCliError(error)) throw error;
  }
}

function showProgress({ entries }: Outbox, progress: TransferProgress): void {
  const sending = entries.find(({ sentBytes }) => sentBytes !== undefined);
  if (!sending) return;
  const { files = [], sentBytes = 0 } = sending;
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const [first] = files;
  progress.update(files.length === 1 ? (first?.name ?? '') : `${files.length} files`, sentBytes, size);
}
