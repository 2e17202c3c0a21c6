import type { Core } from '../../../chat/chat-host.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { addressedTeams } from '../../../chat/urgent/reopening-plan.js';
import { findStandIns, type StandIn } from '../../../chat/urgent/stand-ins.js';
import type { Notices } from '../notices/notices.js';
import type { EscalationState } from './escalation-state.js';

export type StandInDependencies = Pick<Core, 'context' | 'standIns' | 'blockCache'> & {
  readonly notices: Notices;
};

/** Lets the people who are on call for the message's first `steps` steps join its channel. Returns those who can't. */
export async function admitStandIns(
  { context, standIns }: StandInDependencies,
  { conversationId, seq, row, record, people }: EscalationState,
  steps: number,
): Promise<readonly StandIn[]> {
  if (!isGroupId(conversationId)) return [];
  const teams = await addressedTeams(context, { conversationId, seq, stepsBegun: steps }, row.steps);
  const found = await findStandIns(context.store, conversationId, teams, seq);
  const senderId = people(record.sender).accountId;
  return standIns.admit(
    conversationId,
    found.filter(({ accountId }) => accountId !== senderId),
  );
}

/**
 * Pages people who can't read the message, once for each opening. The notice doesn't refer to the message, and
 * the channel's ID opens nothing (G11). It can't be acknowledged, so it doesn't count as reaching anybody.
 */
export async function pageOutsiders(
  { blockCache, notices }: StandInDependencies,
  { conversationId, seq, row, record, people }: EscalationState,
  outsiders: readonly StandIn[],
): Promise<void> {
  if (outsiders.length === 0) return;
  const ids = outsiders.map(({ accountId }) => accountId);
  const blockers = await blockCache.blocking(people(record.sender).accountId, ids);
  const owners = [...(await notices.channelOwners(conversationId)), ...(await notices.workspaceOwners())];
  for (const { accountId, schedule, isGuest } of outsiders) {
    if (blockers.has(accountId)) continue;
    await notices.tell([accountId], {
      kind: 'page-unreadable',
      id: `${conversationId}-${seq}-${row.startTime}`,
      conversationId,
      schedule,
      // A guest may not know of people outside their channels.
      personId: isGuest ? '' : (owners.find((one) => one !== accountId) ?? ''),
      startTime: row.startTime,
      isPersonal: true,
    });
  }
}
