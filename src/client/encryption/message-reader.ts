import { timestampMs } from '@bufbuild/protobuf/wkt';
import { Code } from '@connectrpc/connect';
import {
  DecryptionErrorCode,
  MegolmDecryptionError,
  ShieldColor,
  ShieldStateCode,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import type { EncryptionState } from '../../model/content/encryption.js';
import { ClientError, hasReason } from '../client-error.js';
import { unless } from '../async/unless.js';
import type { RequestOptions } from '../transport/failover.js';
import { serverClock } from '../transport/server-clock.js';
import type { Device } from './device.js';
import { encryptionError } from './errors.js';
import { keyIdsIn, type KeySources } from './key-sources.js';
import type { KnownPeople } from './known-people.js';
import type { KnownPerson } from './known-person.js';
import { userOf } from './matrix-names.js';
import type { Members } from './members.js';
import { payloadOf, type Payload } from './payload.js';
import { currentMembership, hasHead, type Roster } from './roster.js';
import { SeenMessages } from './seen-messages.js';

/** Without a payload, the message is unreadable. */
export type Opened = {
  readonly state: EncryptionState;
  readonly payload?: Payload | undefined;
  /** The public key of the device that the message's key came from. */
  readonly deviceKey?: string;
};

type Results = Map<api.Message, Opened>;

const maxCached = 2_000;
/** Milliseconds for which an unreadable message isn't tried again, unless keys have changed. */
const failureLifetime = 10_000;
/** Milliseconds. `serverClock` can be five minutes off, and a message is encrypted a little before it is stored. */
const timeTolerance = 6 * 60_000;
const lackingKey = [DecryptionErrorCode.MissingRoomKey, DecryptionErrorCode.UnknownMessageIndex];

/** Decrypts messages, and says how far each can be trusted. */
export class MessageReader {
  /** By the message's number. A page that is loaded again needs neither the lock nor the library. */
  private readonly cache = new Map<string, Opened & { readonly whole: string; readonly until: number }>();
  /** Increases when the cache is cleared, so that running work doesn't fill it with old results. */
  private epoch = 0;

  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
    private readonly members: Members,
    private readonly sources: KeySources,
  ) {}

  /** For when keys or trust have changed. */
  forget(): void {
    this.cache.clear();
    this.epoch += 1;
  }

  /** Throws only errors that are worth a retry. `isHistory`: the messages are earlier versions. */
  async open(
    messages: readonly api.Message[],
    options: RequestOptions,
    { isHistory = false } = {},
  ): Promise<Results> {
    const { device, epoch } = this;
    const { clock } = device.failover.parts;
    const results: Results = new Map();
    for (const message of isHistory ? [] : messages) {
      const cached = this.cache.get(nameOf(message));
      if (cached?.whole === checkedFields(message) && clock.now() < cached.until)
        results.set(message, cached);
    }
    for (const id of new Set(messages.map(({ conversationId }) => conversationId))) {
      const left = messages.filter((one) => one.conversationId === id && !results.has(one));
      if (left.length === 0) continue;
      const fresh = await this.openSafely(id, left, options, isHistory);
      // Without keys, trying again costs nothing, and another tab or program may get them at any time.
      const isLocked = [...fresh.values()].some(({ state }) => state === 'locked');
      const lacksKeys = isLocked && !(await this.hasKeys().catch(() => false));
      for (const [message, opened] of fresh) {
        results.set(message, opened);
        if (isHistory || epoch !== this.epoch || (opened.state === 'locked' && lacksKeys)) continue;
        const until = opened.payload ? Infinity : clock.now() + failureLifetime;
        this.cache.set(nameOf(message), { ...opened, whole: checkedFields(message), until });
      }
    }
    for (const key of this.cache.keys()) {
      if (this.cache.size <= maxCached) break;
      this.cache.delete(key);
    }
    return results;
  }

  /** The stored messages with these numbers that the user can see, still encrypted. */
  async fetchAll(
    conversationId: string,
    seqs: readonly number[],
    options: RequestOptions,
  ): Promise<api.Message[]> {
    const found: api.Message[] = [];
    for (let from = 0; from < seqs.length; from += 100) {
      const request = { conversationId, seqs: seqs.slice(from, from + 100) };
      found.push(...(await this.device.call(MessageService.method.getMessages, request, options)).messages);
    }
    return found.filter((one) => one.conversationId === conversationId && seqs.includes(Number(one.seq)));
  }

  async fetch(
    conversationId: string,
    seq: number,
    options: RequestOptions,
  ): Promise<api.Message | undefined> {
    return (await this.fetchAll(conversationId, [seq], options))[0];
  }

  /** Throws unless the message exists and can be decrypted. */
  async readable(
    conversationId: string,
    seq: number,
    options: RequestOptions,
  ): Promise<{ readonly message: api.Message; readonly payload: Payload }> {
    const message = await this.fetch(conversationId, seq, options);
    if (!message || message.deleted || message.event)
      throw new ClientError(
        Code.NotFound,
        'MESSAGE_NOT_FOUND',
        "This message doesn't exist, or it was deleted.",
      );
    const { state, payload } = (await this.open([message], options)).get(message) ?? {};
    if (!payload)
      throw encryptionError(state === 'locked' ? 'ENCRYPTION_DEVICE_UNAPPROVED' : 'ENCRYPTION_UNREADABLE');
    return { message, payload };
  }

  private async openSafely(
    id: string,
    messages: readonly api.Message[],
    options: RequestOptions,
    isHistory: boolean,
  ): Promise<Results> {
    const { device } = this;
    const all = (state: EncryptionState): Results => new Map(messages.map((message) => [message, { state }]));
    try {
      if (!(await this.hasKeys())) return all('locked');
      return await device.run(options, async () => this.openIn(id, messages, isHistory));
    } catch (error) {
      if (
        options.signal?.aborted ||
        (error instanceof ClientError && (error.worthRepeating || error.sessionOver))
      )
        throw error;
      // The keys of an earlier session were deleted meanwhile.
      if (!(await this.hasKeys().catch(() => true))) return all('locked');
      device.host.onError(error);
      return all('unavailable');
    }
  }

  private async hasKeys(): Promise<boolean> {
    const { secrets, nextSecrets } = (await this.device.record()) ?? {};
    return (secrets ?? nextSecrets) !== undefined;
  }

  private async openIn(id: string, messages: readonly api.Message[], isHistory: boolean): Promise<Results> {
    const results: Results = new Map();
    const having = (...states: readonly (EncryptionState | undefined)[]): readonly api.Message[] =>
      messages.filter((one) => states.includes(results.get(one)?.state));
    const decryptAll = async (some: readonly api.Message[]): Promise<void> => {
      for (const message of some) results.set(message, await this.decrypt(message));
    };
    await this.people.exchange.teach([...new Set(messages.map(({ senderId }) => senderId))]);
    await decryptAll(messages);
    await this.judgeSenders(id, results);
    if (
      having('missingKey', 'untrusted', 'unconfirmed').length > 0 ||
      (await this.hasUnknownSender(having('historical')))
    ) {
      await this.learnSenders(id, messages);
      // The copy of a key that proves the sender may still be waiting, although another copy was imported.
      if (having('unconfirmed').length > 0) await this.sources.readInbox();
      await decryptAll(having('historical', 'unconfirmed', 'untrusted'));
      if (having('missingKey').length > 0) {
        const own = await this.sources.find(id, async () => {
          await decryptAll(having('missingKey'));
          return keyIdsIn(having('missingKey').map(({ ciphertext }) => ciphertext));
        });
        await decryptAll(having('missingKey'));
        if (own.state !== 'ready')
          for (const one of having('missingKey')) results.set(one, { state: 'locked' });
        // The dehydrated device keeps the keys until this succeeds.
        await this.sources.tidy(own).catch((error: unknown) => this.device.report(error));
      }
      await this.judgeSenders(id, results);
    }
    await this.compareRosters(id, results);
    if (!isHistory) await this.dropRepeats(id, results);
    return results;
  }

  private async decrypt(message: api.Message): Promise<Opened> {
    const { conversationId, senderId, ciphertext } = message;
    if (keyIdsIn([ciphertext]).length === 0 || !/^[\w-]{22}$/.test(senderId)) return { state: 'invalid' };
    try {
      const decrypted = await this.sources.decrypt(conversationId, senderId, ciphertext);
      const payload = payloadOf(decrypted.event, message);
      const { color, code } = decrypted.shieldState(false);
      if (!payload || code === ShieldStateCode.MismatchedSender) return { state: 'invalid' };
      const doubt = code === ShieldStateCode.UnsignedDevice ? 'untrusted' : 'unconfirmed';
      const state = color === ShieldColor.None ? 'confirmed' : doubt;
      return { state, payload, deviceKey: decrypted.senderCurve25519Key };
    } catch (error) {
      if (!(error instanceof MegolmDecryptionError)) throw error;
      if (lackingKey.includes(error.code)) return { state: 'missingKey' };
      // The library reports a failure of its storage like a damaged message.
      if (await this.device.isDisconnected()) throw error;
      return { state: 'invalid' };
    }
  }

  private async hasUnknownSender(messages: readonly api.Message[]): Promise<boolean> {
    const known = messages.length > 0 ? await this.people.all() : {};
    return messages.some(({ senderId }) => !known[senderId]);
  }

  private async learnSenders(id: string, messages: readonly api.Message[]): Promise<void> {
    const senderIds = [...new Set(messages.map(({ senderId }) => senderId))];
    await this.currentRoster(id);
    const known = await this.people.all();
    const unknown = senderIds.filter((one) => !known[one]);
    if (unknown.length > 0) await this.people.fetch(unknown.slice(0, 100));
    await this.people.exchange.teach(senderIds);
  }

  /** Undefined for somebody who has just been removed, and can still get the messages from before. */
  private async currentRoster(id: string): Promise<Roster | undefined> {
    const isGone = (error: unknown): boolean => hasReason(error, 'CONVERSATION_NOT_FOUND');
    return (await unless(isGone, this.members.read(id)))?.roster;
  }

  /** A message is stored after the roster that it names, so servers can always show that one. */
  private async compareRosters(id: string, results: Results): Promise<void> {
    const differing = (roster: Roster): [api.Message, Opened][] =>
      [...results].filter(
        ([, { state, payload }]) =>
          (state === 'confirmed' || state === 'historical') &&
          payload?.roster &&
          !hasHead(roster, payload.roster),
      );
    if (differing(await this.members.storedRoster(id)).length === 0) return;
    const current = await this.currentRoster(id);
    for (const [message, opened] of current ? differing(current) : [])
      results.set(message, { ...opened, state: 'diverged' });
  }

  /** The library knows whose device sent a message, but not whether that person belongs here. */
  private async judgeSenders(id: string, results: Results): Promise<void> {
    const [roster, people] = [await this.members.storedRoster(id), await this.people.all()];
    const directSince = await this.directSince(id, roster);
    const signed = new Map<string, ReadonlyMap<string, boolean>>();
    for (const [message, opened] of results) {
      const { senderId, sender } = message;
      if (!opened.payload) continue;
      const person = people[senderId];
      const devices = signed.get(senderId) ?? (await this.devicesOf(senderId));
      signed.set(senderId, devices);
      const isSigned = devices.get(opened.deviceKey ?? '');
      const isOwn = senderId === this.device.accountId;
      const stated = isOwn ? person?.pinned?.key : roster.memberships[senderId]?.key;
      const hasChanged = !isOwn && currentMembership(roster, senderId) && person?.changed?.key;
      // People see the name, which is empty for a deleted account.
      if (person && sender !== '' && sender.toLowerCase() !== person.username)
        results.set(message, { state: 'invalid' });
      else if (stated === undefined || opened.state === 'untrusted')
        results.set(message, { ...opened, state: 'untrusted' });
      else if (opened.state !== 'confirmed' || !isCredited(person, stated, isSigned)) {
        const isOld = timeOf(message) < Math.max(directSince, person?.replaceTime ?? 0) + timeTolerance;
        results.set(message, {
          ...opened,
          state: hasChanged ? 'untrusted' : isOld ? 'historical' : 'unconfirmed',
        });
      }
    }
  }

  /** Since when members have been sending this device their keys directly, as far as it knows. */
  private async directSince(id: string, { memberships }: Roster): Promise<number> {
    const { device } = this;
    const { name, key } = memberships[device.accountId] ?? {};
    const membership = `${name} ${key}`;
    let joined = await device.get<{ readonly membership: string; readonly time: number }>(`joined-${id}`);
    if (joined?.membership !== membership) {
      joined = { membership, time: serverClock.time() };
      await device.set(`joined-${id}`, joined);
    }
    return Math.max(joined.time, (await device.existingRecord()).approveTime ?? Infinity);
  }

  /** Whether the person's identity has signed each device that the library knows, by its key. */
  private async devicesOf(accountId: string): Promise<ReadonlyMap<string, boolean>> {
    const devices = (await (await this.device.reader()).getUserDevices(userOf(accountId))).devices();
    return new Map(devices.map((one) => [one.curve25519Key?.toBase64() ?? '', one.isCrossSignedByOwner()]));
  }

  private async dropRepeats(id: string, results: Results): Promise<void> {
    const seen = new SeenMessages(this.device, id);
    for (const [message, { payload }] of [...results].sort(([a], [b]) => Number(a.seq - b.seq))) {
      const finding = payload && (await seen.note(Number(message.seq), payload));
      if (finding === 'replayed') results.set(message, { state: finding });
      else if (finding) results.set(message, { state: finding, payload });
    }
    await seen.save();
  }
}

/**
 * The library credits a key to an identity once, and for good. After that identity was replaced, only the devices that
 * the new one has signed still count, because another may be stolen.
 */
function isCredited(
  person: KnownPerson | undefined,
  statedKey: string,
  isSigned: boolean | undefined,
): boolean {
  if (!person?.pinned || ![person.pinned.key, ...person.retired].includes(statedKey)) return false;
  if (person.changed?.key === person.pinned.key || person.retired.includes(person.pinned.key)) return false;
  return isSigned === true || person.replaceTime === undefined;
}

/** Servers state it, so a forgery can only pass for history by also showing an old date. */
function timeOf({ createTime, editTime = createTime }: api.Message): number {
  return editTime ? timestampMs(editTime) : Infinity;
}

function nameOf({ conversationId, seq }: api.Message): string {
  return `${conversationId} ${seq}`;
}

function checkedFields(message: api.Message): string {
  const { senderId, sender, clientMessageId, replyToSeq, threadSeq, directThreadSeq, edited, ciphertext } =
    message;
  const numbers = [replyToSeq, threadSeq, directThreadSeq, timeOf(message)].join();
  return JSON.stringify([senderId, sender, clientMessageId, numbers, edited, ciphertext]);
}
