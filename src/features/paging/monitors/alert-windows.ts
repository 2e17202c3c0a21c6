import type { Core } from '../../../chat/chat-host.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { readAccounts } from '../../../chat/people/account-lookup.js';
import { cleanLabel } from '../../../chat/people/profile-text.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  windowIdPattern,
  windowLimits,
  type AlertSource,
  type AlertSources,
  type MaintenanceWindow,
  type MonitorTarget,
  type NewMaintenanceWindow,
} from '../../../model/content/monitors.js';
import type { BotOwner } from '../../integrations/bots/accounts/bot-audit-log.js';
import { groupBots } from '../../integrations/bots/accounts/group-bots.js';
import { alertTables, type WindowRecord } from '../alerts/tables.js';
import { isActive } from '../alerts/window-cover.js';
import { announce } from './announce.js';
import { audit } from './audit.js';
import type { Channel, ChannelRights } from './channel-rights.js';
import { readMonitors } from './heartbeats.js';
import { endText, startText } from './monitor-texts.js';
import { monitorReasons } from './reasons.js';
import { monitorTables } from './tables.js';

type Dependencies = Pick<Core, 'context' | 'messages' | 'service'> & { readonly rights: ChannelRights };

const { window } = alertTables;

/** What people do with the maintenance windows of alert sources. See MonitorService in proto/holdfast/v1/monitor.proto. */
export class AlertWindows {
  constructor(private readonly parts: Dependencies) {}

  async sources(caller: Caller, groupId: string): Promise<AlertSources> {
    const { isOwner, group, canStartMaintenance } = await this.parts.rights.require(caller, groupId);
    const canCreateHeartbeat = isOwner && !group.readOnly && !caller.silenced;
    return { sources: await this.sourcesIn(groupId), canStartMaintenance, canCreateHeartbeat };
  }

  /** `conversationId` '': in all of the caller's channels. */
  async list(caller: Caller, conversationId = ''): Promise<readonly MaintenanceWindow[]> {
    const { context, rights } = this.parts;
    const rows = (await readRows(context.store, window.range()))
      .filter(({ record }) => record.endTime > context.now())
      .sort((one, other) => one.record.startTime - other.record.startTime);
    const groupIds = rows.map(({ parts }) => parts[0]);
    const channels = await rights.listed(caller, conversationId, groupIds);
    return Promise.all(
      rows.flatMap(({ parts: [groupId, id], record }) => {
        const channel = channels.get(groupId);
        return channel ? [this.show(channel, id, record)] : [];
      }),
    );
  }

  async start(caller: BotOwner, request: NewMaintenanceWindow & MonitorTarget): Promise<MaintenanceWindow> {
    const { store, now } = this.parts.context;
    const { conversationId: groupId, id, reason: given = '' } = request;
    requireUnencrypted(groupId);
    assertNotSilenced(caller);
    const channel = await this.parts.rights.require(caller, groupId);
    requireWritable(channel.group);
    if (!channel.isResponder) throw new ChatError(monitorReasons.MAINTENANCE_DENIED);
    if (!windowIdPattern.test(id)) throw new ChatError(monitorReasons.MAINTENANCE_ID_INVALID);
    const rows = await readRows(store, window.range(groupId));
    const existing = rows.find(({ parts }) => parts[1] === id);
    if (existing) return this.show(channel, id, existing.record);
    if (rows.filter(({ record }) => record.endTime > now()).length >= windowLimits.perChannel)
      throw new ChatError(monitorReasons.MAINTENANCE_WINDOWS_TOO_MANY);
    const reason = given.trim() === '' ? '' : cleanLabel(given, windowLimits.maxReason);
    if (reason === undefined) throw new ChatError(monitorReasons.MAINTENANCE_REASON_INVALID);
    const { kind: sourceKind, id: sourceId } = request.source;
    const source = (await this.sourcesIn(groupId)).find(
      (one) => one.kind === sourceKind && one.id === sourceId,
    );
    if (!source) throw new ChatError(monitorReasons.ALERT_SOURCE_NOT_FOUND);
    const record = { sourceKind, sourceId, ...timesOf(request, now()), reason, creatorId: caller.accountId };
    // First, so that no failure leaves a window that nobody knows of.
    await audit(this.parts, caller, channel, { action: 'window.start', what: summaryOf(source, record) });
    const text = startText(await this.withDisplayName(source), record, now(), await this.zoneOf(channel));
    await this.announce(caller, channel, record, text, `maintenance:${id}`);
    const stored = await transact(store, async (tx) => {
      const row = await tx.readRow(window.at(groupId, id));
      if (!row) tx.put(window.at(groupId, id), record);
      return row?.record ?? record;
    });
    return this.show(channel, id, stored);
  }

  /** `WindowJob` then pages the alerts that the window has held back, and deletes it. */
  async end(caller: BotOwner, { conversationId: groupId, id }: MonitorTarget): Promise<void> {
    const { store, now, logger } = this.parts.context;
    const channel = await this.parts.rights.require(caller, groupId);
    if (!windowIdPattern.test(id)) throw new ChatError(monitorReasons.MAINTENANCE_ID_INVALID);
    const found = (await readRow(store, window.at(groupId, id)))?.record;
    if (!found || found.endTime <= now()) return;
    if (!mayEnd(channel, found)) throw new ChatError(monitorReasons.MAINTENANCE_DENIED);
    const source = await this.sourceOf(found);
    await audit(this.parts, caller, channel, { action: 'window.end', what: summaryOf(source, found) });
    const ended = await transact(store, async (tx) => {
      const row = await tx.readRow(window.at(groupId, id));
      if (!row || row.record.endTime <= now()) return undefined;
      if (!mayEnd(channel, row.record)) throw new ChatError(monitorReasons.MAINTENANCE_DENIED);
      // No clock that is behind can bring it back.
      tx.put(row, { ...row.record, endTime: 0, reason: '' }, { erase: true });
      tx.useReserve();
      return row.record;
    });
    if (!ended) return;
    try {
      const text = endText(await this.withDisplayName(source), ended, now(), await this.zoneOf(channel));
      await this.announce(caller, channel, ended, text, `maintenance:${id}:end`);
    } catch (err) {
      logger.warn({ err }, 'the end of a maintenance window could not be announced');
    }
  }

  private async announce(
    caller: Caller,
    channel: Channel,
    { sourceKind, sourceId }: WindowRecord,
    text: string,
    id: string,
  ): Promise<void> {
    const place = monitorTables.heartbeat.at(sourceId);
    const monitor = sourceKind === 'heartbeat' ? await readRow(this.parts.context.store, place) : undefined;
    await announce(this.parts, caller, channel, { id, text, botId: monitor?.record.botId ?? sourceId });
  }

  /** The time zone in the caller's profile. Empty if there is none. */
  private async zoneOf({ access }: Channel): Promise<string> {
    const [account] = await readAccounts(this.parts.context.store, [access.member.accountId]);
    return account?.record.timeZone ?? '';
  }

  private async withDisplayName(source: AlertSource): Promise<AlertSource> {
    const [bot] = source.kind === 'bot' ? await readAccounts(this.parts.context.store, [source.id]) : [];
    return bot?.record.displayName ? { ...source, name: bot.record.displayName } : source;
  }

  private async sourcesIn(groupId: string): Promise<readonly AlertSource[]> {
    const { store } = this.parts.context;
    const [bots, all] = await Promise.all([groupBots(store, groupId), readMonitors(store)]);
    const monitors = all.filter((one) => one.groupId === groupId);
    return [
      { kind: 'channel', id: '', name: '' },
      ...bots.map(({ accountId, username }): AlertSource => ({ kind: 'bot', id: accountId, name: username })),
      ...monitors.map(({ id, name }): AlertSource => ({ kind: 'heartbeat', id, name })),
    ];
  }

  /** The name is empty if the source was deleted. */
  private async sourceOf({ sourceKind: kind, sourceId: id }: WindowRecord): Promise<AlertSource> {
    if (kind !== 'heartbeat') return { kind, id, name: kind === 'bot' ? await this.usernameOf(id) : '' };
    const monitor = await readRow(this.parts.context.store, monitorTables.heartbeat.at(id));
    return { kind, id, name: monitor?.record.name ?? '' };
  }

  private async usernameOf(accountId: string): Promise<string> {
    const profile = (await readRow(this.parts.context.store, tables.profile.at(accountId)))?.record;
    return profile && profile.state !== 'deleting' ? profile.username : '';
  }

  private async show(channel: Channel, id: string, record: WindowRecord): Promise<MaintenanceWindow> {
    const { startTime, endTime, reason } = record;
    return {
      id,
      conversationId: channel.access.id,
      channelTitle: channel.group.title,
      startTime,
      endTime,
      reason,
      source: await this.sourceOf(record),
      creator: await this.usernameOf(record.creatorId),
      active: isActive(record, this.parts.context.now()),
      canEnd: mayEnd(channel, record),
    };
  }
}

function mayEnd({ isResponder, access }: Channel, { creatorId }: WindowRecord): boolean {
  return isResponder || creatorId === access.member.accountId;
}

/** For the audit log. The reason is left out, because only the channel's members may read it. */
function summaryOf({ kind, name }: AlertSource, { startTime, endTime }: WindowRecord): string {
  return `${kind === 'channel' ? 'all alerts' : name} ${isoTime(startTime)} to ${isoTime(endTime)}`;
}

function timesOf(request: NewMaintenanceWindow, now: Time): Pick<WindowRecord, 'startTime' | 'endTime'> {
  const { startTime: wanted = now, durationSeconds = 0 } = request;
  const startTime = Math.max(wanted, now);
  const endTime = request.endTime ?? wanted + durationSeconds * 1_000;
  const isValid =
    (request.endTime === undefined || durationSeconds === 0) &&
    startTime <= now + windowLimits.maxLeadSeconds * 1_000 &&
    endTime > startTime &&
    endTime <= startTime + windowLimits.maxSeconds * 1_000;
  if (!isValid) throw new ChatError(monitorReasons.MAINTENANCE_TIMES_INVALID);
  return { startTime, endTime };
}
