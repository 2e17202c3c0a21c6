import type { ChatContext } from '../../../chat/context/chat-context.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import type { Time } from '../../../chat/context/types.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { alertTables, type WindowRecord } from './tables.js';

/** Where an alert comes from. `monitorId`: the heartbeat monitor for which the bot posts, if any. */
export type AlertOrigin = { readonly botId: string; readonly monitorId?: string | undefined };

export function isActive({ startTime, endTime }: WindowRecord, now: Time): boolean {
  return startTime <= now && now < endTime;
}

/** The end of the last of a channel's windows that cover the alert now. Undefined if it has to page. */
export function coveredUntil(
  windows: readonly WindowRecord[],
  { botId, monitorId }: AlertOrigin,
  now: Time,
): Time | undefined {
  if (botId === systemAccountId) return undefined;
  const covers = ({ sourceKind, sourceId }: WindowRecord): boolean =>
    sourceKind === 'channel' || sourceId === (sourceKind === 'bot' ? botId : monitorId);
  const ends = windows.filter((one) => isActive(one, now) && covers(one)).map(({ endTime }) => endTime);
  return ends.length > 0 ? Math.max(...ends) : undefined;
}

/** Never throws: if the windows can't be read, the alert pages. */
export async function isCovered(
  context: ChatContext,
  groupId: string,
  origin: AlertOrigin,
): Promise<boolean> {
  try {
    const rows = await readRows(context.store, alertTables.window.range(groupId));
    const windows = rows.map(({ record }) => record);
    return coveredUntil(windows, origin, context.now()) !== undefined;
  } catch (err) {
    context.logger.warn({ err }, 'an alert pages because the maintenance windows could not be read');
    return false;
  }
}
