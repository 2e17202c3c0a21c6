// The protocol of calls, without a browser. Each device in a call says `here` to the conversation every few seconds
// (`Roster`), and has a `PeerLink` to each of the others. Everything is repeated, so signals may be lost, doubled or late.
import type { CallSignal } from '../../../../src/client/rpc/call-signal-client.js';
import { ringingTime } from '../../../../src/model/content/ringing.js';
import type { CallView, Ending, Invite } from './call-view.js';
import { Callers } from './callers.js';
import { Invites } from './invites.js';
import { PeerLink, type PeerConnection } from './peer-link.js';
import { Roster, keyOf, maxDevicesPerAccount, type Device, type Sender } from './roster.js';
import { parseSignal, type Sending, type Signal } from './signal.js';
import type { Stay } from './stay.js';
import type { SwitchboardDependencies } from './switchboard-dependencies.js';

/** Each device sends to each of the others, which a home's connection can do for about this many. */
export const maxDevices = 8;

/** In milliseconds. `silence`: after which a device is missed. `outage`: the same without servers and without media. */
const times = { here: 3_000, silence: 15_000, outage: 60_000, newcomer: 20_000 };
/** Minutes after which a call without another person ends: whoever joins a forgotten one would hear and see the user. */
export const minutesAlone = 5;
/** Milliseconds by which the clock of another device may be ahead. */
const mostAhead = 60_000;
const byeRepeats = 2;

/** One device's part in the calls of its user. Call `tick` about once a second, and when a connection changes. */
export class Switchboard<C extends PeerConnection> {
  private readonly roster = new Roster();
  private readonly callers: Callers;
  private stay: Stay<C> | undefined;
  private isOnline = true;
  private count = 0;
  private byes: { conversationId: string; device: string; left: number }[] = [];

  constructor(private readonly parts: SwitchboardDependencies<C>) {
    this.callers = new Callers(this.roster, parts, (conversationId, signal) =>
      this.send(conversationId, signal),
    );
  }

  get view(): CallView<C> {
    const { stay, roster } = this;
    const senderOf = ({ conversationId, accountId, username }: Sender) => ({
      conversationId,
      accountId,
      username,
    });
    const peers = (stay ? roster.in(stay.conversationId) : []).flatMap((one) => {
      const { key, here } = one;
      const link = stay?.links.get(key);
      if (!link) return [];
      const { state, connection } = link;
      return [{ ...senderOf(one), key, muted: here.muted, video: here.video, state, connection }];
    });
    return {
      call: stay && {
        conversationId: stay.conversationId,
        rings: stay.rings,
        startTime: stay.startTime,
        peers,
        since: stay.since,
        seq: stay.seq,
        invites: stay.invites.all,
      },
      callers: stay ? [] : this.callers.waiting,
      present: roster.all.map((one) => ({ ...senderOf(one), since: one.here.since, seq: one.here.seq })),
    };
  }

  /** Whether `tick` has nothing to do. */
  get isIdle(): boolean {
    return !this.stay && this.byes.length === 0 && this.roster.all.length === 0;
  }

  /** Starts a call, answers it or joins it. Leaves any other. */
  join(conversationId: string, sending: Sending): void {
    const { parts } = this;
    this.leave('hungUp');
    const present = this.roster.in(conversationId);
    const refusal = this.refusalAfter(present);
    if (refusal) {
      parts.onEnded(refusal, conversationId);
      return;
    }
    const isDirect = parts.isDirect(conversationId);
    // A clock that is behind must not put this device before those that it has seen.
    const since = Math.max(Math.floor(parts.time()), ...present.map(({ here }) => here.since + 1));
    const stay = { conversationId, device: parts.newId(), isDirect, since, joinTime: parts.now(), sending };
    const rings = isDirect && present.every((one) => this.isOwn(one));
    const known = new Map(present.map(({ key, username }) => [key, username]));
    const invites = new Invites(parts.now, (...outcome) => parts.onRingOver(conversationId, ...outcome));
    this.stay = { ...stay, links: new Map(), invites, known, rings, hereTime: 0, companyTime: stay.joinTime };
    this.sayHere();
    this.settle();
  }

  leave(ending: Ending): void {
    const { stay } = this;
    if (!stay) return;
    const { conversationId, device, links } = stay;
    this.broadcast(stay, { type: 'bye', device });
    this.byes.push({ conversationId, device, left: byeRepeats });
    this.roster.remove(this.ownKey(stay));
    for (const link of links.values()) link.close();
    stay.invites.close();
    // The other person's call ends, too. If it goes on with another device of the user, the next `here` tells.
    if (stay.isDirect) for (const key of links.keys()) this.roster.forget(key);
    this.stay = undefined;
    this.parts.onEnded(ending, conversationId, stay);
  }

  decline(conversationId: string): void {
    this.callers.decline(conversationId);
  }

  /** Rings a member into the own call in a group. */
  invite(member: Omit<Invite, 'state'>): void {
    this.stay?.invites.add(member);
    this.sayHere();
  }

  /** Names a message of the own call in a group. If two people start a call at once, the earlier message counts. */
  setMessage(seq: number | undefined): void {
    const { stay } = this;
    if (!stay || stay.isDirect || !seq || seq >= (stay.seq ?? Infinity)) return;
    stay.seq = seq;
    this.sayHere();
  }

  setSending(sending: Sending): void {
    const { stay } = this;
    if (!stay || (stay.sending.muted === sending.muted && stay.sending.video === sending.video)) return;
    stay.sending = sending;
    this.sayHere();
  }

  /** Whether this device is connected to a server. */
  setOnline(isOnline: boolean): void {
    if (isOnline === this.isOnline) return;
    this.isOnline = isOnline;
    if (!isOnline) return;
    // Nobody could be heard meanwhile.
    for (const one of this.roster.all) one.lastHeard = this.parts.now();
    this.sayHere();
  }

  /** Drops the devices of somebody who is no longer a member. For the user: leaves the call, and forgets it. */
  expel(conversationId: string, accountId: string): void {
    const isUser = accountId === this.parts.accountId;
    if (isUser && this.stay?.conversationId === conversationId) this.leave('removed');
    for (const one of this.roster.in(conversationId))
      if (isUser || one.accountId === accountId) this.roster.remove(one.key);
    this.settle();
  }

  receive({ content, ...sender }: CallSignal): void {
    const signal = parseSignal(content);
    if (!signal || this.parts.isBlocked(sender.accountId)) return;
    const stay = this.stay?.conversationId === sender.conversationId ? this.stay : undefined;
    if (signal.type === 'decline') {
      if (this.isOwn(sender)) this.callers.hearDecline(sender.conversationId, signal);
      else if (stay?.rings && signal.to === stay.device) this.leave(signal.busy ? 'busy' : 'declined');
      else if (signal.to === stay?.device) stay.invites.hearDecline(sender.accountId, signal);
      return;
    }
    const key = keyOf(sender, signal.device);
    if (stay && key === this.ownKey(stay)) return;
    if (signal.type === 'here') {
      // Those who join count on from the latest `since`, which must leave room for that.
      const since = Math.min(signal.since, Math.floor(this.parts.time()) + mostAhead);
      // Newcomers need not wait for the next turn.
      if (this.roster.hear(sender, { ...signal, since }, this.parts.now()) && stay) this.sayHere();
    } else if (signal.type === 'bye') this.roster.remove(key);
    else if (signal.to === stay?.device) stay.links.get(key)?.receive(signal);
    this.settle();
    const device = this.roster.get(key);
    if (device && signal.type === 'here') this.callers.reply(device);
  }

  tick(): void {
    const now = this.parts.now();
    for (const { conversationId, device } of this.byes) this.send(conversationId, { type: 'bye', device });
    this.byes = this.byes.map((one) => ({ ...one, left: one.left - 1 })).filter(({ left }) => left > 0);
    let hasLost = false;
    for (const one of this.roster.all) {
      if (this.parts.isBlocked(one.accountId)) this.roster.remove(one.key);
      if (now - one.lastHeard < times.silence) continue;
      const link = this.stay?.links.get(one.key);
      // Silence never ends a connection that works: the servers may be gone, or only those of the other device.
      if (link?.state === 'connected') {
        one.lastHeard = now;
        if (this.isOnline) this.parts.doubt(one);
      } else if (!link || link.brokenFor >= (this.isOnline ? times.silence : times.outage)) {
        this.roster.forget(one.key);
        hasLost ||= link !== undefined;
      }
    }
    this.settle(hasLost ? 'lost' : 'over');
    const { stay } = this;
    if (stay?.rings && now - stay.joinTime >= ringingTime) this.leave('noAnswer');
    else if (stay && now - stay.companyTime >= minutesAlone * 60_000) this.leave('leftAlone');
    else if (stay && now - stay.hereTime >= times.here) this.sayHere();
  }

  /** Brings the own call into line with the roster. `alone`: the ending if the other person is gone. */
  private settle(alone: Ending = 'over'): void {
    const { stay, roster, parts } = this;
    this.callers.settle(stay?.conversationId);
    if (!stay) return;
    const present = roster.in(stay.conversationId);
    const own = this.ownKey(stay);
    const before = present.filter(({ here, key }) =>
      here.since === stay.since ? key < own : here.since < stay.since,
    );
    const hasPartner = present.some((one) => !this.isOwn(one));
    const refusal = parts.now() - stay.joinTime < times.newcomer ? this.refusalAfter(before) : undefined;
    if (refusal || (stay.isDirect && !stay.rings && !hasPartner)) {
      this.leave(refusal ?? alone);
      return;
    }
    if (hasPartner) {
      stay.rings = false;
      stay.companyTime = parts.now();
    }
    this.tellChanges(stay, present);
    stay.invites.settle(present);
    for (const { here } of present) this.setMessage(here.seq);
    for (const [key, link] of stay.links) {
      if (roster.get(key)) continue;
      link.close();
      stay.links.delete(key);
    }
    for (const one of present.slice(0, maxDevices - 1))
      if (!stay.links.has(one.key)) stay.links.set(one.key, this.linkTo(one, stay));
    for (const link of stay.links.values()) {
      link.tick(this.isOnline);
      if (link.state === 'connected') stay.startTime ??= parts.now();
    }
  }

  /** Why there is no room for this device after these. */
  private refusalAfter(earlier: readonly Device[]): Ending | undefined {
    if (earlier.length >= maxDevices) return 'full';
    return earlier.filter((one) => this.isOwn(one)).length >= maxDevicesPerAccount
      ? 'thirdDevice'
      : undefined;
  }

  private tellChanges({ known }: Stay<C>, present: readonly Device[]): void {
    for (const [key, username] of known)
      if (!this.roster.get(key) && known.delete(key)) this.parts.onPeer('left', username);
    for (const { key, username } of present.filter((one) => !known.has(one.key))) {
      known.set(key, username);
      this.parts.onPeer('joined', username);
    }
  }

  private linkTo({ key, accountId, here }: Device, stay: Stay<C>): PeerLink<C> {
    const onTold = (content: string) => {
      const signal = parseSignal(content);
      if (signal?.type === 'here' && signal.device === here.device) this.roster.update(key, signal);
      if (signal?.type === 'bye') this.roster.remove(key);
      this.settle();
    };
    return new PeerLink({
      offers: this.ownKey(stay) < key,
      now: this.parts.now,
      nextRound: () => (this.count += 1),
      connect: () => this.parts.connect(onTold),
      send: (one) =>
        this.send(stay.conversationId, { ...one, device: stay.device, to: here.device }, accountId),
    });
  }

  private sayHere(): void {
    const { stay } = this;
    if (!stay) return;
    const { device, since, rings, sending, seq, invites } = stay;
    stay.hereTime = this.parts.now();
    this.count += 1;
    const ofGroup = { ...(seq !== undefined && { seq }), ...invites.fields };
    this.broadcast(stay, { type: 'here', device, count: this.count, since, rings, ...sending, ...ofGroup });
  }

  /** Also through the connections, so that muting and hanging up work without servers. */
  private broadcast({ conversationId, links }: Stay<C>, signal: Signal): void {
    this.send(conversationId, signal);
    for (const { connection } of links.values()) connection?.tell(JSON.stringify(signal));
  }

  private send(conversationId: string, signal: Signal, toAccountId = ''): void {
    if (this.isOnline) this.parts.send({ conversationId, toAccountId, content: JSON.stringify(signal) });
  }

  private isOwn({ accountId }: Sender): boolean {
    return accountId === this.parts.accountId;
  }

  private ownKey({ conversationId, device }: Stay<C>): string {
    return keyOf({ conversationId, accountId: this.parts.accountId }, device);
  }
}
