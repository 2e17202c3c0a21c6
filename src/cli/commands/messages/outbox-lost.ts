import { printableLines } from '../../../client/display-text/printable-lines.js';
import { printable } from '../../../client/display-text/printable.js';
import { lostDetails } from '../../../client/rewind/lost-text.js';
import { formatTarget, shownName } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { localTime } from '../../output/lines.js';
import type { CliSession } from '../../session/session.js';

type LostOptions = {
  readonly send: boolean | undefined;
  readonly again: string | undefined;
  readonly drop: string | undefined;
};

/** Lists, resends or discards the messages that a restore has lost. */
export async function handleLost(session: CliSession, { send, again, drop }: LostOptions): Promise<void> {
  if (again !== undefined || (drop !== undefined && (drop !== 'all' || send)))
    throw new CliError(exitStatus.usage, 'use --lost alone, with --send, or with --drop all');
  const { output } = session;
  const { client } = await session.loggedIn();
  // Any request learns of a rewind.
  await client.listSessions();
  const lost = session.lostMessages();
  const found = (await lost?.check()) ?? [];
  if (!lost || found.length === 0) {
    output.note('No lost messages were found on this machine.');
    return;
  }
  if (drop !== undefined) {
    await lost.discard();
    output.print(`Messages discarded: ${found.length}.`, {
      dropped: found.map(({ clientMessageId }) => clientMessageId),
    });
    return;
  }
  if (send) output.note(`Messages sent again: ${await lost.resend()}.`);
  for (const one of lost.getSnapshot()) {
    const details = lostDetails(one);
    const line = `${localTime(one.createTime)}  ${shownName(formatTarget(one.target))}: ${printableLines(one.text)}`;
    output.print(details === '' ? line : `${line}\n  ${printable(details)}`, {
      client_message_id: one.clientMessageId,
      conversation_id: one.conversationId,
      create_time: new Date(one.createTime).toISOString(),
      text: one.text,
      lacks: one.lacks,
    });
  }
  const hint = `To discard them: ${output.commandLine('outbox --lost --drop all')}`;
  if (!send) output.note(`To send them again: ${output.commandLine('outbox --lost --send')}\n${hint}`);
  else if (lost.getSnapshot().length > 0)
    throw new CliError(exitStatus.refused, "These messages can't be sent again.", { hint });
}
