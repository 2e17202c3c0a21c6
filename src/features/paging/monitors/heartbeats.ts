import type { Core } from '../../../chat/chat-host.js';
import { isId, requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { authorize, requireWritable } from '../../../chat/membership/group-permissions.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import {
  heartbeatLimits,
  heartbeatNamePattern,
  type HeartbeatChange,
  type HeartbeatMonitor,
  type HeartbeatSettings,
  type MonitorTarget,
} from '../../../model/content/monitors.js';
import type { Store } from '../../../storage/kv/store.js';
import type { BotOwner } from '../../integrations/bots/accounts/bot-audit-log.js';
import { alertTables } from '../alerts/tables.js';
import { coveredUntil } from '../alerts/window-cover.js';
import { announce } from './announce.js';
import { audit } from './audit.js';
import type { Channel, ChannelRights } from './channel-rights.js';
import {
  afterEdit,
  deadlineOf,
  firstExpectTime,
  isDown,
  noOutage,
  scheduleAfter,
  stateOf,
  withoutOutage,
} from './heartbeat-rules.js';
import type { HeartbeatSender, SenderState } from './heartbeat-sender.js';
import { newHeartbeatToken, urlVersionOf } from './heartbeat-token.js';
import { isPassing } from '../alerts/is-passing.js';
import { changeText, type MonitorChange } from './monitor-texts.js';
import { monitorReasons } from './reasons.js';
import { monitorTables, putMonitor, type HeartbeatRecord } from './tables.js';

export type StoredMonitor = HeartbeatRecord & { readonly id: string };

export type ShownMonitor = HeartbeatMonitor & { readonly urlVersion: string };

type Dependencies = Pick<Core, 'context' | 'messages' | 'service'> & {
  readonly rights: ChannelRights;
  readonly sender: HeartbeatSender;
};

const { heartbeat, heartbeatHead } = monitorTables;

/** The workspace's monitors, by name. */
export async function readMonitors(store: Pick<Store, 'read'>): Promise<readonly StoredMonitor[]> {
  return (await readRows(store, heartbeat.range()))
    .map(({ parts: [id], record }) => ({ ...record, id }))
    .filter(({ state }) => state !== 'deleted')
    .sort((one, other) => one.name.localeCompare(other.name, 'en'));
}

/** What people do with heartbeat monitors. See MonitorService in proto/holdfast/v1/monitor.proto. */
export class Heartbeats {
  constructor(private readonly parts: Dependencies) {}

  /** `conversationId` '': in all of the caller's channels. */
  async list(caller: Caller, conversationId = ''): Promise<readonly ShownMonitor[]> {
    const all = await readMonitors(this.parts.context.store);
    const groupIds = all.map(({ groupId }) => groupId);
    return this.show(all, await this.parts.rights.listed(caller, conversationId, groupIds));
  }

  async create(
    caller: BotOwner,
    request: HeartbeatSettings & { readonly conversationId: string },
  ): Promise<{ readonly monitor: ShownMonitor; readonly token: string }> {
    const { store, now, random } = this.parts.context;
    const { conversationId: groupId, name } = request;
    assertNotSilenced(caller);
    const channel = await this.requireOwner(caller, groupId);
    requireWritable(channel.group);
    const settings = {
      name,
      ...scheduleAfter({ periodSeconds: 0, cron: '', timeZone: '' }, request),
      graceSeconds: request.graceSeconds || heartbeatLimits.defaultGraceSeconds,
    };
    checkSettings(settings);
    const botId = await this.parts.sender.provide(caller, groupId);
    const id = Buffer.from(random(16)).toString('base64url');
    const { token, secretHash } = newHeartbeatToken(id, random);
    const fresh = {
      ...settings,
      ...noOutage,
      groupId,
      botId,
      secretHash,
      lastCallTime: 0,
      startTime: 0,
      excuses: 0,
      outages: 0,
    };
    const record: HeartbeatRecord = { ...fresh, state: 'waiting', expectTime: firstExpectTime(fresh, now()) };
    requireRoom(await this.othersOf(id, record), groupId);
    await audit(this.parts, caller, channel, { action: 'monitor.create', what: summaryOf(record) });
    await transact(store, async (tx) => {
      requireRoom(await this.claimName(tx, id, record), groupId);
      tx.put(heartbeat.at(id), record);
    });
    return { monitor: await this.showOne({ ...record, id }, channel), token };
  }

  async update(caller: BotOwner, request: MonitorTarget & HeartbeatChange): Promise<ShownMonitor> {
    const { context, sender } = this.parts;
    const { conversationId: groupId, id } = request;
    const channel = await this.requireOwner(caller, groupId);
    if (request.name !== undefined) assertNotSilenced(caller);
    const found = required(await this.find(request));
    const planned = afterEdit(found, request, context.now());
    checkSettings(planned);
    const [wasPaused, isPaused] = [found.state === 'paused', planned.state === 'paused'];
    if (planned.name !== found.name) await this.othersOf(id, planned);
    const what = summaryOf(planned);
    if (what !== summaryOf(found)) await audit(this.parts, caller, channel, { action: 'monitor.edit', what });
    if (isPaused !== wasPaused)
      await audit(this.parts, caller, channel, {
        action: isPaused ? 'monitor.pause' : 'monitor.resume',
        what,
      });
    if (isPaused && !wasPaused) await this.announce(caller, channel, { ...found, id }, 'paused');
    const needsSender =
      !isPaused && (await sender.inspect(groupId, planned.botId)).problem === 'senderRemoved';
    const repair = needsSender && { botId: await sender.provide(caller, groupId) };
    const record = await transact(context.store, async (tx) => {
      const before = required(await this.find(request, tx));
      const after = { ...afterEdit(before, request, context.now()), ...repair };
      if (after.name !== before.name) await this.claimName(tx, id, after);
      putMonitor(tx, id, before, after);
      return after;
    });
    if (wasPaused && !isPaused) await this.announce(caller, channel, { ...record, id }, 'resumed');
    return this.showOne({ ...record, id }, channel);
  }

  /** Returns the new token. `urlVersion` keeps an abandoned request from replacing the URL that its retry has returned. */
  async replaceUrl(
    caller: BotOwner,
    target: MonitorTarget & { readonly urlVersion?: string },
  ): Promise<string> {
    const { store, random } = this.parts.context;
    const channel = await this.requireOwner(caller, target.conversationId);
    const found = required(await this.find(target));
    if (target.urlVersion && target.urlVersion !== urlVersionOf(found))
      throw new ChatError(monitorReasons.HEARTBEAT_URL_CHANGED);
    await audit(this.parts, caller, channel, { action: 'monitor.replace-url', what: summaryOf(found) });
    const { token, secretHash } = newHeartbeatToken(target.id, random);
    await transact(store, async (tx) => {
      const before = required(await this.find(target, tx));
      if (before.secretHash !== found.secretHash) throw new ChatError(monitorReasons.HEARTBEAT_URL_CHANGED);
      putMonitor(tx, target.id, before, { ...before, secretHash });
    });
    return token;
  }

  async delete(caller: BotOwner, target: MonitorTarget): Promise<void> {
    const { store, now } = this.parts.context;
    const channel = await this.requireOwner(caller, target.conversationId);
    const found = await this.find(target);
    if (!found) return;
    await audit(this.parts, caller, channel, { action: 'monitor.delete', what: summaryOf(found) });
    await this.announce(caller, channel, { ...found, id: target.id }, 'deleted');
    await transact(store, async (tx) => {
      const before = await this.find(target, tx);
      if (!before) return;
      if (before.cause === '') tx.delete(heartbeat.at(target.id));
      else putMonitor(tx, target.id, before, { ...withoutOutage(before, now()), state: 'deleted' });
      tx.useReserve();
    });
  }

  /** Call this before a monitor stops paging, so that no crash hides it. An archived channel or a full store prevents nothing. */
  private async announce(
    caller: Caller,
    channel: Channel,
    monitor: StoredMonitor,
    change: MonitorChange,
  ): Promise<void> {
    const { id, botId, name, expectTime } = monitor;
    const text = changeText(change, name);
    try {
      await announce(this.parts, caller, channel, { id: `${change}:${id}:${expectTime}`, text, botId });
    } catch (err) {
      if (isPassing(err)) throw err;
      this.parts.context.logger.warn({ err }, 'a change to a heartbeat monitor could not be announced');
    }
  }

  private async requireOwner(caller: Caller, groupId: string): Promise<Channel> {
    requireUnencrypted(groupId);
    const channel = await this.parts.rights.require(caller, groupId);
    authorize(channel.access.member, 'own');
    return channel;
  }

  private async find(
    { conversationId, id }: MonitorTarget,
    tx?: Transaction,
  ): Promise<HeartbeatRecord | undefined> {
    if (!isId(id)) return undefined;
    const row = await (tx
      ? tx.readRow(heartbeat.at(id))
      : readRow(this.parts.context.store, heartbeat.at(id)));
    return row?.record.groupId === conversationId && row.record.state !== 'deleted' ? row.record : undefined;
  }

  /** Like `othersOf`, and the commit fails if another monitor gets a name first. */
  private async claimName(tx: Transaction, id: string, record: HeartbeatRecord) {
    await tx.readRow(heartbeatHead.at());
    tx.put(heartbeatHead.at(), {});
    return this.othersOf(id, record);
  }

  /** Returns the workspace's other monitors. Throws HEARTBEAT_NAME_TAKEN. */
  private async othersOf(id: string, { groupId, name }: HeartbeatRecord) {
    const others = (await readMonitors(this.parts.context.store)).filter((one) => one.id !== id);
    if (others.some((one) => one.groupId === groupId && one.name.toLowerCase() === name.toLowerCase()))
      throw new ChatError(monitorReasons.HEARTBEAT_NAME_TAKEN);
    return others;
  }

  private async showOne(monitor: StoredMonitor, channel: Channel): Promise<ShownMonitor> {
    return required((await this.show([monitor], new Map([[monitor.groupId, channel]])))[0]);
  }

  /** Leaves out the monitors of other channels. */
  private async show(
    monitors: readonly StoredMonitor[],
    channels: ReadonlyMap<string, Channel>,
  ): Promise<readonly ShownMonitor[]> {
    const { context, sender } = this.parts;
    const windows = await readRows(context.store, alertTables.window.range());
    const senders = new Map<string, SenderState>();
    const shown: ShownMonitor[] = [];
    for (const monitor of monitors) {
      const {
        id,
        groupId,
        botId,
        name,
        periodSeconds,
        graceSeconds,
        lastCallTime,
        cron,
        timeZone,
        startTime,
      } = monitor;
      const channel = channels.get(groupId);
      if (!channel) continue;
      const state = senders.get(botId) ?? (await sender.inspect(groupId, botId));
      senders.set(botId, state);
      const own = windows.filter(({ parts }) => parts[0] === groupId).map(({ record }) => record);
      const maintenanceEndTime = coveredUntil(own, { botId, monitorId: id }, context.now());
      const deadline = deadlineOf(monitor);
      shown.push({
        id,
        conversationId: groupId,
        channelTitle: channel.group.title,
        name,
        periodSeconds,
        graceSeconds,
        state: stateOf(monitor, context.now()),
        failed: isDown(monitor) && monitor.cause === 'failed',
        excusedCount: monitor.excuses,
        urlVersion: urlVersionOf(monitor),
        canManage: channel.isOwner,
        canStartMaintenance: channel.canStartMaintenance,
        ...(cron !== '' && { cron, timeZone }),
        ...(startTime > 0 && { startTime }),
        ...(lastCallTime > 0 && { lastCallTime }),
        ...(deadline !== undefined && { deadline }),
        ...(isDown(monitor) && { downTime: monitor.downTime }),
        ...(state.problem && { problem: state.problem }),
        ...(maintenanceEndTime !== undefined && { maintenanceEndTime }),
      });
    }
    return shown;
  }
}

function required<T>(monitor: T | undefined): T {
  if (monitor === undefined) throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
  return monitor;
}

function requireRoom(others: readonly StoredMonitor[], groupId: string): void {
  const inChannel = others.filter((one) => one.groupId === groupId);
  if (others.length >= heartbeatLimits.perWorkspace || inChannel.length >= heartbeatLimits.perChannel)
    throw new ChatError(monitorReasons.HEARTBEATS_TOO_MANY);
}

/** For the audit log. */
function summaryOf({ name, periodSeconds, graceSeconds, cron, timeZone }: HeartbeatRecord): string {
  const schedule = cron === '' ? `period ${periodSeconds}s` : `cron ${cron} ${timeZone || 'UTC'}`;
  return `${name} (${schedule}, grace ${graceSeconds}s)`;
}

function checkSettings({ name, periodSeconds, graceSeconds }: HeartbeatSettings): void {
  const { minSeconds, maxPeriodSeconds, maxGraceSeconds } = heartbeatLimits;
  if (!heartbeatNamePattern.test(name)) throw new ChatError(monitorReasons.HEARTBEAT_NAME_INVALID);
  const isTooLong = periodSeconds > maxPeriodSeconds || graceSeconds > maxGraceSeconds;
  if (isTooLong || Math.min(periodSeconds, graceSeconds) < minSeconds)
    throw new ChatError(monitorReasons.HEARTBEAT_TIMES_INVALID);
}
