import type { ChatClient } from '../../../client/chat-client.js';
import type { Outbox } from '../../../client/outbox.js';
import type { OutboxEntry } from '../../../client/outbox/outbox-entry.js';
import { isFound } from '../../../client/rules/conversation-names.js';
import type { Message } from '../../../client/types.js';
import { findTarget, formatTarget, shownName } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { sendAll, shownKey, waitingIn } from '../../session/outbox-sending.js';
import type { CliSession } from '../../session/session.js';

/** Maximum of pages to search for a message that another command has just sent. */
const maxPages = 10;
const noStore = "The server can't reach its data right now. Too many nodes may be down.";
const repeated = 'The same message was already in the outbox.';

/**
 * Adds a command's message to the outbox and sends everything that waits there. Errors have `details.kept`: whether a
 * later command will send the message. Without it, people would send the message again and it would arrive twice.
 */
export async function sendOwn(
  session: CliSession,
  client: ChatClient,
  outbox: Outbox,
  message: Parameters<Outbox['add']>[0],
): Promise<Message> {
  const interruption = new Interruption();
  const deliver = async (entry: OutboxEntry) =>
    (await sendAll(session, outbox, entry.key)) ??
    (await sentElsewhere(client, outbox, entry)) ??
    notSent(outbox, entry);
  try {
    const entry = await outbox.add(message);
    // A script may repeat an alert on purpose, so the repetition is sent, and only pointed out.
    const earlier = waitingIn(outbox).find((other) => repeats(entry, other));
    const isRepeated = earlier !== undefined;
    try {
      const sent = await Promise.race([deliver(entry), interruption.comes]);
      // The earlier one is still in the outbox if it was refused.
      if (earlier && outbox.entries.every(({ key }) => key !== earlier.key)) {
        const remove = `delete ${shownName(formatTarget(entry.target))} ${sent.seq} --for-everyone`;
        session.output.note(`${repeated} To delete the duplicate: ${session.output.commandLine(remove)}`);
      }
      return sent;
    } catch (error) {
      throw await withFate(error, session, outbox, { key: entry.key, isRepeated });
    }
  } finally {
    interruption.ignore();
  }
}

/** Entries with the same id are stored as one message, so neither repeats the other. */
function repeats(entry: OutboxEntry, other: OutboxEntry): boolean {
  const content = ({ target, text, threadSeq, replyTo, title, files = [] }: OutboxEntry) =>
    JSON.stringify([
      formatTarget(target).toLowerCase(),
      text,
      threadSeq,
      replyTo,
      title,
      files.map(({ name, size }) => [name, size]),
    ]);
  return entry.clientMessageId !== other.clientMessageId && content(entry) === content(other);
}

/** The message, if another command has sent it at the same time; undefined if it is still in the outbox. */
async function sentElsewhere(
  client: ChatClient,
  outbox: Outbox,
  { key, target, clientMessageId }: OutboxEntry,
): Promise<Message | undefined> {
  if (outbox.entries.some((one) => one.key === key)) return undefined;
  const found = isFound(target) ? target : await findTarget(client, target.group);
  let pageToken = '';
  for (let page = 0; page < maxPages; page += 1) {
    const { items, nextPageToken } = await client.listMessages({ target: found, pageSize: 100, pageToken });
    const sent = items.find((one) => one.clientMessageId === clientMessageId);
    if (sent) return sent;
    pageToken = nextPageToken;
    if (pageToken === '') break;
  }
  throw new CliError(exitStatus.refused, 'Another command already sent or discarded this message.');
}

/** Throws why the message is still in the outbox. */
async function notSent(outbox: Outbox, { key }: OutboxEntry): Promise<never> {
  const entry = outbox.entries.find((one) => one.key === key);
  if (entry?.state === 'refused') {
    const { reason, message } = entry.problem ?? { reason: 'REFUSED', message: 'The message was rejected.' };
    // The person learns of the refusal now, so the message is not kept.
    await outbox.drop(key);
    throw new CliError(exitStatus.refused, `${message} (${reason})`, { reason });
  }
  // The message may wait behind another one that has failed.
  const problem =
    entry?.problem ??
    [...outbox.entries, ...outbox.changes].find((one) => one.problem && one.state !== 'refused')?.problem;
  const why = problem ? `${problem.message} (${problem.reason})` : 'The message was not sent.';
  throw new CliError(exitStatus.unreachable, why, { reason: problem?.reason });
}

/** Adds to an error whether the message is kept. */
async function withFate(
  error: unknown,
  { output }: CliSession,
  outbox: Outbox,
  { key, isRepeated }: { readonly key: string; readonly isRepeated: boolean },
): Promise<unknown> {
  const known = asCliError(error);
  if (!known) return error;
  const entry = outbox.entries.find((one) => one.key === key);
  // Whoever interrupts an upload does not want the file to be sent later.
  if (known.status === exitStatus.interrupted && entry?.files && !entry.tried) await outbox.drop(key);
  // If the outbox cannot be read, its last known state counts.
  await outbox.refresh().catch(() => undefined);
  const kept = outbox.entries.some((one) => one.key === key && one.state !== 'refused');
  const { status, message, reason, hint } = known;
  const details = { ...known.details, kept };
  if (!kept) return new CliError(status, message, { cause: known, reason, hint, details });
  const when =
    status === exitStatus.notLoggedIn
      ? 'when you sign in again'
      : `the next time you run "send", "read", "watch" or "${output.commandLine('outbox --send')}"`;
  const drop = output.commandLine(`outbox --drop ${key.slice(0, shownKey)}`);
  const twice = isRepeated ? ` ${repeated} Both will be delivered unless you discard this one: ${drop}` : '';
  const fate = `The message is saved in your outbox, so don't send it again. It will be sent ${when}.${twice}`;
  // The server's own message advises to try again.
  const problem = reason === 'STORE_UNAVAILABLE' ? `${noStore} (${reason})` : message;
  return new CliError(status, `${problem} ${fate}`, { cause: known, reason, hint, details });
}

/** Ctrl-C while a message is being sent. The person has to learn that the message is kept. */
class Interruption {
  readonly comes: Promise<never>;
  private happened: () => void = () => undefined;

  constructor() {
    this.comes = new Promise((_, reject) => {
      this.happened = () => reject(new CliError(exitStatus.interrupted, 'Interrupted.'));
    });
    this.comes.catch(() => undefined);
    process.once('SIGINT', this.happened).once('SIGTERM', this.happened);
  }

  ignore(): void {
    process.off('SIGINT', this.happened).off('SIGTERM', this.happened);
  }
}
