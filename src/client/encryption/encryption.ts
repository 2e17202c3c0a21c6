import { OtherUserIdentity } from '@matrix-org/matrix-sdk-crypto-wasm';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import { SessionService } from '../../api/holdfast/v1/session_pb.js';
import { ClientError } from '../client-error.js';
import { decrypted } from '../codec/decode-encrypted.js';
import { decodeConversation } from '../codec/decode.js';
import { decodeOverview, type EncryptionOverview } from './encryption-client.js';
import { messagesIn, type EncryptionLayer } from '../transport/encryption-gate.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Conversation } from '../types.js';
import { Approval, type CompareEmoji } from './approval.js';
import type { EncryptionHost } from './device-store.js';
import { Device } from './device.js';
import { EncryptedFiles } from './encrypted-files.js';
import { encryptionError, untilCurrent } from './errors.js';
import { KeySharing } from './key-sharing.js';
import { KeySources } from './key-sources.js';
import { KnownPeople } from './known-people.js';
import { shownKeys, shownName } from './known-person.js';
import { layeredRequest, type Dependencies } from './layered-requests.js';
import { userName, userOf } from './matrix-names.js';
import { delaysKeyChanges } from './member-view.js';
import { Members, type ListedMember, type NewChannel } from './members.js';
import { MessageReader } from './message-reader.js';
import { MessageWriter } from './message-writer.js';
import { OwnIdentity, type DeviceState, type OwnState } from './own-identity.js';
import { shownContent } from './payload.js';
import { safetyNumber } from './secrets.js';

export type EncryptionStatus = EncryptionOverview & {
  readonly state: DeviceState;
  /** The recovery key was never shown, because a response was lost, or it lacks earlier messages. Ask for `replaceRecoveryKey`. */
  readonly lacksRecoveryKey: boolean;
};

/** Another person's encryption identity. */
export type PersonIdentity = {
  readonly accountId: string;
  readonly username: string;
  /** The master key that the server shows. Pass it back to accept or verify exactly this identity. */
  readonly key: string;
  /** Twelve groups of five digits, separated by spaces. Both people see the same. */
  readonly safetyNumber: string;
  /** It isn't the identity that the user's devices knew. */
  readonly hasChanged: boolean;
  /** The user has compared the safety number, on any device. */
  readonly isVerified: boolean;
  /** The user had verified this person, whose keys have changed since. */
  readonly wasVerified: boolean;
  readonly deviceCount: number;
};

/** `username`: with it, `verify` also corrects the name by which the user's devices know the account. */
type Decision = Pick<PersonIdentity, 'accountId' | 'key'> & Partial<Pick<PersonIdentity, 'username'>>;

type Details = Pick<PersonIdentity, 'isVerified' | 'wasVerified' | 'deviceCount'>;

export type EncryptedMember = ListedMember &
  Details & {
    /** Until the user confirms or removes this person, this device can't add other members' new keys to the signed member list. */
    readonly delaysKeyChanges?: boolean;
  };

const rpc = EncryptionService.method;

/**
 * End-to-end encryption for one signed-in account on one device (docs/api/encryption.md). Once a client has it, sending,
 * reading, editing, files and adding members work through the usual methods. Methods throw ClientError.
 */
export class Encryption implements EncryptionLayer {
  readonly files: EncryptedFiles;
  private readonly parts: Dependencies;
  private readonly device: Device;
  private readonly people: KnownPeople;
  private readonly identity: OwnIdentity;
  private readonly sources: KeySources;
  private readonly approval: Approval;

  /** Return it from the `load` of `ChatClient.useEncryption`. */
  constructor(client: ExtensibleClient, accountId: string, host: EncryptionHost) {
    const device = client.extend((failover) => new Device(accountId, failover, host));
    const people = new KnownPeople(device);
    const identity = new OwnIdentity(device, people);
    const sources = new KeySources(device, people, identity);
    const members = new Members(device, people, identity);
    const sharing = new KeySharing(device, people, identity, members, sources);
    const reader = new MessageReader(device, people, members, sources);
    const files = new EncryptedFiles(device, reader);
    this.parts = {
      device,
      members,
      sharing,
      reader,
      files,
      writer: new MessageWriter(device, sharing, reader, files),
    };
    this.device = device;
    this.people = people;
    this.identity = identity;
    this.sources = sources;
    this.files = files;
    this.approval = new Approval(device, people, identity, sources);
  }

  /** Loads the client's encryption, if that hasn't happened yet. */
  static async of(client: ExtensibleClient): Promise<Encryption> {
    return (await client.extend(({ encryption }) => encryption.layer())) as Encryption;
  }

  // The user's own keys

  /** Also publishes this device again if a restore has lost it. */
  async status(options: RequestOptions = {}): Promise<EncryptionStatus> {
    const { device, identity } = this;
    const seen = await device.call(rpc.getEncryption, {}, options);
    const known = await identity.peek(seen);
    const { state, server } = known
      ? { state: known, server: seen }
      : await device.run(options, async () => {
          const own = await identity.refresh();
          await this.sources.completeBackup();
          return own;
        });
    return { ...decodeOverview(server), state, lacksRecoveryKey: await identity.lacksRecoveryKey(server) };
  }

  /** Creates the user's keys, and returns the recovery key. It can't be shown again. */
  async setUp(options: RequestOptions = {}): Promise<string> {
    return this.withNewKey(options, async () =>
      untilCurrent(async () => {
        const own = await this.identity.refresh();
        if (own.state !== 'new') throw encryptionError('ENCRYPTION_ALREADY_SET_UP');
        return this.identity.create(own);
      }),
    );
  }

  /**
   * Throws RECOVERY_KEY_REPLACED for a key from before `keylessReset`. The device can then read the earlier messages, and
   * a `reset` keeps them.
   */
  async recover(recoveryKey: string, options: RequestOptions = {}): Promise<void> {
    const isCurrent = await this.changeKeys(options, async () => this.identity.recover(recoveryKey));
    if (!isCurrent) throw encryptionError('RECOVERY_KEY_REPLACED');
  }

  /** Waits for another device's `approve`. Abort the signal to cancel. */
  async requestApproval(compare: CompareEmoji, options: RequestOptions = {}): Promise<void> {
    await this.approval.request(compare, options);
    await this.changeKeys(options, async () => Promise.resolve());
  }

  /** Gives a device that is waiting in `requestApproval` the user's keys. */
  async approve(deviceId: string, compare: CompareEmoji, options: RequestOptions = {}): Promise<void> {
    await this.approval.grant(deviceId, compare, options);
  }

  /** For a recovery key that is lost. If somebody else may have seen it, use `reset`. */
  async replaceRecoveryKey(options: RequestOptions = {}): Promise<string> {
    return this.withNewKey(options, async () => this.identity.replaceRecoveryKey());
  }

  /**
   * Replaces the identity, the backup key and the recovery key, and returns the new recovery key. The user's other devices
   * need approval again, and other people are asked to accept the change. Earlier messages stay readable only if this
   * device has keys.
   */
  async reset(options: RequestOptions = {}): Promise<string> {
    // A thief could damage or flood the dehydrated device, which must not prevent this.
    let attempts = 0;
    const saveKeys = async (own: OwnState): Promise<string | undefined> => {
      const lastItemId = await this.sources.emptyDehydrated(own).catch((error: unknown) => {
        if (options.signal?.aborted || (error instanceof ClientError && error.worthRepeating)) throw error;
        this.device.host.onError(error);
        return undefined;
      });
      attempts += 1;
      return attempts < 5 ? lastItemId : undefined;
    };
    return this.withNewKey(options, async () =>
      untilCurrent(async () => {
        const own = await this.identity.refresh();
        return this.identity.create(own, await saveKeys(own));
      }),
    );
  }

  /** Signs the device out, and does a `reset`, because the thief has all of the old keys. */
  async reportStolen(sessionId: string, options: RequestOptions = {}): Promise<string> {
    await this.status(options);
    await this.device.call(SessionService.method.revokeSession, { sessionId }, options);
    return this.reset(options);
  }

  // Conversations

  /** Everybody must have set up encryption. `history` defaults to 'sinceJoining', and can't be changed later. */
  async createChannel(request: NewChannel, options: RequestOptions = {}): Promise<Conversation> {
    return this.create(request, false, options);
  }

  /** Returns the encrypted direct conversation with this person, and creates it if there is none. */
  async openDirect(username: string, options: RequestOptions = {}): Promise<Conversation> {
    return this.create({ title: '', usernames: [username] }, true, options);
  }

  /** The other members, and whether each gets this device's keys. */
  async members(conversationId: string, options: RequestOptions = {}): Promise<readonly EncryptedMember[]> {
    const { device, sharing } = this.parts;
    return device.run(options, async () => {
      const view = await sharing.settle(conversationId);
      await this.people.exchange.teach([device.accountId, ...view.members.map(({ accountId }) => accountId)]);
      const members: EncryptedMember[] = [];
      for (const member of view.members)
        members.push({
          ...member,
          ...(await this.detailsOf(member.accountId)),
          ...(delaysKeyChanges(view, device.accountId, member) && { delaysKeyChanges: true }),
        });
      return members;
    });
  }

  /** Starts sharing keys with a listed member. Where the channel shares its history, that includes all of it. */
  async confirm(
    conversationId: string,
    member: Pick<ListedMember, 'accountId' | 'key'>,
    options: RequestOptions = {},
  ): Promise<void> {
    await this.changeKeys(options, async () => {
      await this.parts.members.confirm(conversationId, member);
      await this.parts.sharing.settle(conversationId);
    });
  }

  /** Lets this device send without a listed member, who can't read those messages. */
  async exclude(
    conversationId: string,
    member: Pick<ListedMember, 'accountId' | 'standing' | 'key'>,
    options: RequestOptions = {},
  ): Promise<void> {
    await this.device.run(options, async () => this.parts.members.exclude(conversationId, member));
  }

  // Other people

  /** Throws ENCRYPTION_KEYS_MISSING if the person hasn't set up encryption. */
  async person(username: string, options: RequestOptions = {}): Promise<PersonIdentity> {
    const { device, people } = this;
    return device.run(options, async () => {
      const { identityId } = await this.identity.requireReady();
      const [accountId = ''] = await people.fetchNamed([username]);
      const known = (await people.all())[accountId];
      const key = shownKeys(known)?.key;
      if (!known || !key) throw encryptionError('ENCRYPTION_KEYS_MISSING', username);
      await people.exchange.teach([device.accountId, accountId]);
      return {
        accountId,
        username: shownName(known),
        key,
        hasChanged: known.changed !== undefined,
        safetyNumber: safetyNumber(identityId, key),
        ...(await this.detailsOf(accountId)),
      };
    });
  }

  /** Accepts a changed identity in all conversations and on all of the user's devices, without comparing the safety number. */
  async accept({ accountId, key, username }: Decision, options: RequestOptions = {}): Promise<void> {
    await this.changeKeys(options, async () => this.people.accept(accountId, key, { username }));
  }

  /** Like `accept`, after the user has compared the safety number. The user's other devices show the mark too. */
  async verify({ accountId, key, username }: Decision, options: RequestOptions = {}): Promise<void> {
    const { device, people } = this;
    await this.changeKeys(options, async () => {
      const { keyProof } = await this.identity.requireReady();
      await people.accept(accountId, key, { verified: true, username });
      await people.exchange.teach([accountId]);
      const identity = await (await device.writer()).getIdentity(userOf(accountId));
      const { body = '{}' } = (await identity?.verify()) ?? {};
      const signed = (JSON.parse(body) as Record<string, Record<string, object>>)[userName(accountId)]?.[key];
      if (!signed) throw encryptionError('ENCRYPTION_MISMATCH');
      await device.call(rpc.putSignature, { keyProof, accountId, signature: JSON.stringify(signed) });
    });
  }

  /** Resolves once no work is running, and closes the database. Later calls open it again. */
  async close(): Promise<void> {
    await this.device.close();
  }

  // For the gate

  async decrypt(messages: readonly api.Message[], options: RequestOptions): Promise<void> {
    for (const [message, { state, payload }] of await this.parts.reader.open(messages, options))
      decrypted.set(message, { encryption: state, ...(payload && shownContent(payload)) });
  }

  async request(method: string, fields: object, options: RequestOptions): Promise<object> {
    return layeredRequest(this.parts, method, fields, options);
  }

  async noteMembers(conversationId: string, options: RequestOptions): Promise<void> {
    const { device, sharing } = this.parts;
    try {
      if ((await device.record())?.secrets)
        await device.run(options, async () => sharing.settle(conversationId));
    } catch (error) {
      // The next send does the same, and reports what is still wrong.
      if (!(error instanceof ClientError) && !options.signal?.aborted) device.host.onError(error);
    }
  }

  noteKeys(): void {
    this.parts.reader.forget();
  }

  private async create(
    request: NewChannel,
    isDirect: boolean,
    options: RequestOptions,
  ): Promise<Conversation> {
    const { device, members } = this.parts;
    const { clientGroupId = device.failover.parts.random.id() } = request;
    // The nonce determines the conversation's ID, and a deleted conversation's ID can't be used again.
    let attempt = 0;
    const created = await device.run(options, async () =>
      untilCurrent(async () => members.create(request, isDirect, `${clientGroupId}.${(attempt += 1)}`)),
    );
    await device.failover.encryption.decrypt(messagesIn(created), options);
    return decodeConversation(created);
  }

  private async detailsOf(accountId: string): Promise<Details> {
    const person = (await this.people.all())[accountId];
    const { changed, verified = false } = person ?? {};
    const identity = await (await this.device.reader()).getIdentity(userOf(accountId));
    return {
      isVerified: !changed && identity instanceof OtherUserIdentity && identity.isVerified(),
      wasVerified: verified && changed !== undefined,
      // One of them is the dehydrated device.
      deviceCount: Math.max(0, (shownKeys(person)?.devices.length ?? 0) - 1),
    };
  }

  private async withNewKey(options: RequestOptions, create: () => Promise<string>): Promise<string> {
    const { device, identity } = this;
    const recoveryKey = await this.changeKeys(options, create);
    await device
      .run(options, async () => identity.noteShown())
      .catch((error: unknown) => device.host.onError(error));
    return recoveryKey;
  }

  private async changeKeys<T>(options: RequestOptions, work: () => Promise<T>): Promise<T> {
    try {
      return await this.device.run(options, async () => {
        const result = await work();
        await this.sources.completeBackup();
        return result;
      });
    } finally {
      this.noteKeys();
      this.device.failover.encryption.retry();
    }
  }
}
