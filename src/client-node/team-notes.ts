import { ClientError } from '../client/client-error.js';
import { printable } from '../client/display-text/printable.js';
import type { TeamClient } from '../client/rpc/team-client.js';
import type { Message } from '../client/types.js';

/** Sentences that tell a sender whom the teams in a message have not reached. */
export async function teamNotes(
  client: Pick<TeamClient, 'listAbsent'>,
  { conversationId, teams = [] }: Message,
): Promise<readonly string[]> {
  const notes: string[] = [];
  for (const { name, accountIds, skippedCount } of teams) {
    if (skippedCount > 0)
      notes.push(
        `@${name} didn't notify ${skippedCount} of its members because the message mentions too many people.`,
      );
    else if (accountIds.length === 0) notes.push(`@${name} didn't notify anyone.`);
    try {
      const absent = await client.listAbsent({ name, conversationId, onCallOnly: true }, { patience: 0 });
      if (absent.length > 0)
        notes.push(
          `These members of @${name} weren't notified because they aren't in this channel: ${absent.join(', ')}.`,
        );
    } catch (error) {
      // The message is sent all the same.
      if (!(error instanceof ClientError)) throw error;
    }
  }
  return notes.map((note) => printable(note));
}
