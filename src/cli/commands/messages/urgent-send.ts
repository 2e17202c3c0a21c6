import { findUnreachable, unreachableNote, urgentSummary } from '../../../client-node/urgent-text.js';
import type { ChatClient } from '../../../client/chat-client.js';
import type { UrgentInput } from '../../../client/rpc/urgent-client.js';
import type { Message } from '../../../client/types.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { messageJson } from '../../json/chat-json.js';
import { sentLine } from '../../output/lines.js';
import type { CliSession } from '../../session/session.js';
import { untilAcknowledged } from './urgent-wait.js';

/** `timeout`: in seconds. */
export type UrgentOptions = {
  readonly urgent?: boolean;
  readonly each?: boolean;
  readonly to?: readonly string[];
  readonly wait?: boolean;
  readonly timeout?: number;
};

/** The content that the options of `send` ask for. Throws CliError. */
export function urgentContent(options: UrgentOptions): UrgentInput | undefined {
  if (options.timeout !== undefined && !options.wait)
    throw new CliError(exitStatus.usage, '--timeout needs --wait');
  if (!options.urgent) {
    const stray = (['each', 'to', 'wait'] as const).find((name) => options[name] !== undefined);
    if (stray) throw new CliError(exitStatus.usage, `--${stray} needs --urgent`);
    return undefined;
  }
  const to = options.to && usernamesIn(options.to);
  // An empty variable in a script must not wake the whole group.
  if (to?.length === 0) throw new CliError(exitStatus.usage, '--to needs at least one username or team');
  return { type: 'urgent', mode: options.each ? 'each' : 'any', ...(to && { to }) };
}

/** Prints an urgent message that was just sent, and who cannot be reached. */
export async function printSentUrgent(
  { output }: CliSession,
  client: ChatClient,
  message: Message,
): Promise<void> {
  if (message.content?.type !== 'urgent') {
    const text = `Message ${message.seq} was sent, but not as an urgent message. (NOT_URGENT)`;
    throw new CliError(exitStatus.refused, text, { reason: 'NOT_URGENT' });
  }
  const people = await findUnreachable(client, message);
  const unreachable = people?.map(({ username }) => username) ?? null;
  output.print(sentLine(message), { ...messageJson(message), unreachable });
  const note = unreachableNote(people);
  if (note !== undefined) output.note(note);
  if (message.content.addressedCount === 0)
    output.note("No one has been alerted yet. The message follows the channel's escalation policy.");
}

/** Waits for the acknowledgement, and prints it. Throws CliError if none comes. */
export async function awaitAcknowledgement(
  session: CliSession,
  client: ChatClient,
  sent: Message,
  timeoutSeconds: number | undefined,
): Promise<void> {
  const stop = new AbortController();
  const { signal } = stop;
  if (timeoutSeconds !== undefined)
    void client.clock.wait(timeoutSeconds * 1_000, signal).then(() => stop.abort());
  const read = async () =>
    client.changes.get({ conversationId: sent.conversationId, seqs: [sent.seq] }, { signal });
  try {
    session.output.note('Waiting for an acknowledgment …');
    // Other commands leave this to their end, but the only known server may fail during the wait.
    await session.learnServers();
    printUrgentState(session, await untilAcknowledged(sent, read, client.clock, signal));
  } finally {
    stop.abort();
  }
}

export function printUrgentState({ output }: CliSession, message: Message): void {
  const state = message.content?.type === 'urgent' ? urgentSummary(message.content) : 'not urgent';
  output.print(`Message ${message.seq}: ${state}.`, messageJson(message));
}
