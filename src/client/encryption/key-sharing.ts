import { CollectStrategy, EncryptionSettings } from '@matrix-org/matrix-sdk-crypto-wasm';
import { historyInbox } from '../../model/content/encryption.js';
import { day } from '../../platform/time/durations.js';
import type { Device } from './device.js';
import { encryptionError, untilCurrent } from './errors.js';
import { historyType, type KeySources } from './key-sources.js';
import { itemsOf } from './key-exchange.js';
import type { KnownPeople } from './known-people.js';
import { shownKeys } from './known-person.js';
import { roomName, roomOf, userOf } from './matrix-names.js';
import { trustedIds } from './member-view.js';
import type { MemberView, Members } from './members.js';
import type { OwnIdentity } from './own-identity.js';
import { releaseCiphertext } from './rollback.js';
import { currentMembership } from './roster.js';

/** The recipients that may have this device's current sending key for a conversation. */
type SharedKey = {
  readonly generation: number;
  readonly createTime: number;
  readonly recipients: readonly string[];
};

const keyLifetime = { time: 7 * day, messages: 1_000n };
/** As many keys fit into one inbox item. */
const keysPerItem = 30;

/** Gives the trusted members the keys that they are entitled to. All methods run inside `Device.run`. */
export class KeySharing {
  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
    private readonly identity: OwnIdentity,
    private readonly members: Members,
    private readonly sources: KeySources,
  ) {}

  /** Returns the ciphertext once every trusted member's inboxes have its key. Throws ENCRYPTION_OUTDATED. */
  async encrypt(view: MemberView, type: string, content: object): Promise<string> {
    const { device, people } = this;
    const { conversationId } = view;
    const accountIds = [device.accountId, ...trustedIds(view.members)];
    await people.exchange.teach(accountIds);
    const isNew = await this.noteRecipients(view, accountIds);
    // Without this, the library would leave such a person out, and tell nobody.
    for (const member of isNew ? view.members : []) {
      if (member.standing !== 'trusted' || (await this.members.isReachable(member))) continue;
      await device.host.store.set(`shared-${conversationId}`, undefined);
      throw encryptionError('ENCRYPTION_KEYS_MISSING', member.username);
    }
    await people.exchange.connect(accountIds);
    const olm = await device.writer();
    const requests = await olm.shareRoomKey(
      roomOf(conversationId),
      accountIds.map(userOf),
      sharingSettings(),
    );
    // The other requests would only tell unapproved devices that they get no key.
    const keys = requests.filter(({ event_type: kind }) => kind === 'm.room.encrypted');
    await people.exchange.send(conversationId, keys.flatMap(itemsOf));
    for (const { id, type: kind } of requests) await olm.markRequestAsSent(id, kind, '{}');
    const ciphertext = await olm.encryptRoomEvent(roomOf(conversationId), type, JSON.stringify(content));
    await releaseCiphertext(device);
    return ciphertext;
  }

  /**
   * Like `Members.settle`, but first sends the history to new members. Any member does this, so it still happens if the
   * one who added them goes offline at that moment.
   */
  async settle(conversationId: string): Promise<MemberView> {
    return untilCurrent(async () => {
      const view = await this.members.settle(conversationId);
      await this.sources.completeBackup();
      const { roster, members, people } = view;
      const lacksHistory = (id: string): boolean => currentMembership(roster, id)?.lacksHistory === true;
      const informed = trustedIds(members).filter(lacksHistory);
      if (informed.length === 0 || lacksHistory(this.device.accountId)) return view;
      await this.sendHistory(view, informed);
      const { identityId } = await this.identity.requireReady(people[this.device.accountId]);
      await this.members.append(view, identityId, { informed });
      return this.members.settle(conversationId);
    });
  }

  private async sendHistory(view: MemberView, accountIds: readonly string[]): Promise<void> {
    const { conversationId } = view;
    await this.sources.findAll(conversationId);
    const room = roomName(conversationId);
    const exported = await (
      await this.device.reader()
    ).exportRoomKeys(({ roomId }) => roomId.toString() === room);
    const all = JSON.parse(exported) as readonly object[];
    for (let from = 0; from < all.length; from += keysPerItem) {
      const content = await this.encrypt(view, historyType, { keys: all.slice(from, from + keysPerItem) });
      await this.people.exchange.sendReleased(
        conversationId,
        accountIds.map((accountId) => ({ accountId, inbox: historyInbox, content })),
      );
    }
  }

  /**
   * Discards the sending key if somebody who may have it is no longer a recipient, or if a restore may have lost the items that
   * delivered it. Returns whether the recipients have changed.
   */
  private async noteRecipients(
    { conversationId, roster, members }: MemberView,
    accountIds: readonly string[],
  ): Promise<boolean> {
    const { device } = this;
    const known = await this.people.all();
    const direct = accountIds.flatMap((id) => {
      const { key = '', devices = [] } = known[id]?.pinned ?? {};
      return devices.map(({ deviceId }) => `${key} ${deviceId}`);
    });
    // Devices and members can come and go between two sends, and get the key from a backup or with the history.
    const formerDevices = [device, ...members].map(({ accountId: id }) => {
      return `${id} ${shownKeys(known[id])?.formerDevices ?? 0}`;
    });
    const turnover = [
      `${members.length} members, ${roster.ended.length} ended`,
      ...members.map(({ accountId: id }) => `${id} admitted as ${roster.memberships[id]?.key ?? ''}`),
    ];
    const recipients = [...direct, ...formerDevices, ...(roster.sharesHistory ? turnover : [])];
    const name = `shared-${conversationId}`;
    const shared = await device.get<SharedKey>(name);
    const now = device.failover.parts.clock.time();
    const isUsable =
      shared?.generation === roster.generation &&
      Math.abs(now - shared.createTime) < keyLifetime.time &&
      shared.recipients.every((one) => recipients.includes(one));
    if (!isUsable) {
      await (await device.writer()).invalidateGroupSession(roomOf(conversationId));
      await device.save();
    }
    const createTime = isUsable ? shared.createTime : now;
    await device.set(name, { generation: roster.generation, createTime, recipients } satisfies SharedKey);
    return !isUsable || shared.recipients.length !== recipients.length;
  }
}

function sharingSettings(): EncryptionSettings {
  const settings = new EncryptionSettings();
  // Only devices that their owner's identity has signed.
  settings.sharingStrategy = CollectStrategy.identityBasedStrategy();
  settings.rotationPeriodMessages = keyLifetime.messages;
  // In microseconds. The library panics if a key expires between sharing and encrypting, so `noteRecipients` is earlier.
  settings.rotationPeriod = BigInt(4 * keyLifetime.time) * 1_000n;
  return settings;
}
