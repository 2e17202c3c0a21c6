import type { Core } from '../../../chat/chat-host.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { notificationsOf } from '../../../chat/membership/conversation-entries.js';
import { authorize, refusal } from '../../../chat/membership/group-permissions.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { isBot } from '../../../model/bots.js';
import { maxCallMembers, ringTag, type RingRequest } from '../../../model/calls.js';
import { ringingTime } from '../../../model/content/ringing.js';
import type { PushPayload } from '../../../model/push-payload.js';
import { quietEnd } from '../../../model/quiet/quiet-end.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import { senderName } from '../notifications/content/sender-name.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import type { PushServices } from '../notifications/push/push-service.js';
import { quietRules } from '../notifications/quiet-hours/quiet-periods.js';
import { neverQuiet, quietTables } from '../notifications/quiet-hours/quiet-tables.js';
import { callReasons } from './reasons.js';

/** All of a caller's rings, and those for one person. Each node counts for itself. */
const rates = { caller: { burst: 20, perMinute: 5 }, pair: { burst: 3, perMinute: 0.5 } };
/** Milliseconds that a caller has to report the outcome after the ringing. */
const grace = 10_000;
/** Seconds for which a push service keeps the end of a ring. */
const endLifetime = 24 * 3_600;

type Dependencies = Pick<Core, 'context' | 'accesses' | 'profiles'> & {
  readonly devicePush: DevicePush;
  readonly pushServices: PushServices | undefined;
};

type Ring = {
  readonly accountId: string;
  readonly payload: PushPayload;
  readonly timer: NodeJS.Timeout;
  /** Whether the devices were notified. */
  readonly pushed: Promise<boolean>;
};

/** Notifies the closed apps of members who are rung into a group's call. Open apps ring because of the caller's signals. */
export class Rings implements Background {
  private readonly open = new Map<string, Ring>();
  private readonly ofCaller: RateLimit;
  private readonly ofPair: RateLimit;
  private readonly sending = new Set<Promise<boolean>>();

  constructor(
    private readonly parts: Dependencies,
    private readonly isEnabled: boolean,
  ) {
    this.ofCaller = new RateLimit(rates.caller, parts.context.elapsed);
    this.ofPair = new RateLimit(rates.pair, parts.context.elapsed);
  }

  /** Repeating a request changes nothing. It doesn't wait for the push, whose delay would reveal a block. */
  async set(caller: Caller, { conversationId: id, username, state }: RingRequest): Promise<void> {
    if (!this.isEnabled) throw new ChatError(callReasons.VOICE_CALLS_OFF);
    requireUnencrypted(id);
    assertNotSilenced(caller);
    const { context, accesses, profiles } = this.parts;
    const folded = foldUsername(username);
    const key = `${caller.accountId} ${id} ${folded}`;
    if (state !== 'ringing') return this.end(key, state);
    const access = await accesses.requireGroup(caller, id);
    if (access.head.memberCount > maxCallMembers) throw new ChatError(callReasons.VOICE_GROUP_TOO_LARGE);
    const isName = /^[\w.-]{1,64}$/.test(folded);
    const [group, row] = await read(context.store, [
      tables.group.at(id),
      isName ? tables.member.at(id, folded) : undefined,
    ]);
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    authorize(access.member, 'post', group.record);
    const member = row?.record;
    const isOther = member?.state === 'in' && member.accountId !== caller.accountId;
    if (!isOther || isBot(member.username) || refusal(member, 'post', group.record))
      throw new ChatError(callReasons.VOICE_RING_INVALID);
    const { accountId } = member;
    const sender = await senderName(profiles, { senderId: caller.accountId, sender: access.member.username });
    const mayRing = await this.mayRing(caller.accountId, accountId, id);
    if (this.open.has(key)) return;
    this.count(caller.accountId, accountId);
    const payload = { id: ringTag(id), seq: context.now(), group: group.record.title, sender };
    const ringing = {
      ...payload,
      rings: true,
      summary: { type: 'call', video: false, missed: false },
    } as const;
    const timer = outsideRequest(() => setTimeout(() => this.end(key, 'missed'), ringingTime + grace));
    const pushed = this.track(async () => mayRing && this.push(accountId, ringing, ringingTime / 1_000));
    this.open.set(key, { accountId, payload, timer, pushed });
  }

  async close(): Promise<void> {
    for (const { timer } of this.open.values()) clearTimeout(timer);
    this.open.clear();
    await this.idle();
  }

  /** Resolves once all pushes so far have been sent. */
  async idle(): Promise<void> {
    await Promise.all(this.sending);
  }

  private count(callerId: string, accountId: string): void {
    const pair = `${callerId} ${accountId}`;
    if (this.ofCaller.delay(callerId) + this.ofPair.delay(pair) > 0)
      throw new ChatError(callReasons.VOICE_RINGS_TOO_MANY);
    this.ofCaller.take(callerId);
    this.ofPair.take(pair);
  }

  /** The rules of a direct call. */
  private async mayRing(callerId: string, accountId: string, id: string): Promise<boolean> {
    const { context } = this.parts;
    const [blocks, isBlocked, suspension, entry, quiet] = await read(context.store, [
      tables.block.at(accountId, callerId),
      tables.block.at(callerId, accountId),
      tables.suspension.at(accountId),
      tables.groupEntry.at(accountId, id),
      quietTables.quiet.at(accountId),
    ]);
    if (blocks || isBlocked || suspension) return false;
    const now = context.now();
    if (entry && notificationsOf(entry.record, now).notifications?.level === 'none') return false;
    const hours = quiet?.record ?? neverQuiet;
    return (
      hours.people.includes(callerId) || quietEnd(quietRules(hours, now, now, id), now, id) === undefined
    );
  }

  private end(key: string, state: 'missed' | 'handled'): void {
    const ring = this.open.get(key);
    if (!ring) return;
    const { accountId, payload, timer, pushed } = ring;
    clearTimeout(timer);
    this.open.delete(key);
    const last: PushPayload =
      state === 'missed'
        ? { ...payload, quiet: true, summary: { type: 'call', video: false, missed: true } }
        : { id: payload.id, seq: 0, upTo: payload.seq };
    void this.track(async () => (await pushed) && this.push(accountId, last, endLifetime));
  }

  /** A push is tried once, because a late ring is of no use. */
  private async push(accountId: string, payload: PushPayload, lifetime: number): Promise<boolean> {
    const { devicePush, pushServices } = this.parts;
    const isShown = payload.seq > 0;
    const devices = (await devicePush.devices(accountId)).filter(
      ({ endpoint }) => isShown || pushServices?.mayWithdraw(endpoint) === true,
    );
    await Promise.allSettled(
      devices.map(async (to) => devicePush.send(to, payload, { urgent: isShown, lifetime })),
    );
    return true;
  }

  private async track(send: () => Promise<boolean>): Promise<boolean> {
    const sent = outsideRequest(send).catch((err: unknown) => {
      this.parts.context.logger.warn({ err }, 'could not push a ring');
      return false;
    });
    this.sending.add(sent);
    return sent.finally(() => this.sending.delete(sent));
  }
}
