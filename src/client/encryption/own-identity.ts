import {
  BackupDecryptionKey,
  DehydratedDeviceKey,
  DeviceId,
  type OlmMachine,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import { base64 } from '@scure/base';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import { SessionService } from '../../api/holdfast/v1/session_pb.js';
import { serverClock } from '../transport/server-clock.js';
import { hasReason } from '../client-error.js';
import { deleteKeys } from './device-store.js';
import { newMachine, type Device, type DeviceRecord } from './device.js';
import { encryptionError } from './errors.js';
import { masterKeyIn, masterKeyOf, signedDevices, type KnownPeople } from './known-people.js';
import { shownKeys, type KnownPerson } from './known-person.js';
import { userName, userOf } from './matrix-names.js';
import { renewIfRolledBack } from './rollback.js';
import { openSecrets, randomKey, sealSecrets, withEarlierKeys, type Secrets } from './secrets.js';

export type DeviceState =
  /** The user hasn't set up encryption. */
  | 'new'
  /** The user has, but this device has no keys yet. */
  | 'locked'
  /** This device has keys, but the account has others: they were reset elsewhere, or a restore has undone a reset. */
  | 'replaced'
  | 'ready';

export type OwnState = { readonly state: DeviceState; readonly server: api.GetEncryptionResponse };

type Signed = { readonly signatures: Readonly<Record<string, object | undefined>> };

const rpc = EncryptionService.method;

/** The user's identity, and this device's place in it. All methods but `peek` run inside `Device.run`. */
export class OwnIdentity {
  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
  ) {}

  /** The state without any repair. Undefined if `refresh` has work to do. Needs no lock. */
  async peek(server: api.GetEncryptionResponse): Promise<DeviceState | undefined> {
    const record = await this.device.record();
    if (!record) return stateOf(undefined, server, []);
    const retired = (await this.people.all())[this.device.accountId]?.retired ?? [];
    const state = stateOf(record.secrets, server, retired);
    const isCurrent =
      record.sessionId === server.sessionId &&
      record.nextSecrets === undefined &&
      record.generation === this.device.failover.rewinds.generation &&
      record.sessionIds.join() === sessionIdsIn(server).join() &&
      (state !== 'ready' || (isPublished(record, server) && !record.owesBackup));
    return isCurrent ? state : undefined;
  }

  /** Compares this device with what the servers have, and repairs what a crash, a restore or a new session has left. */
  async refresh(): Promise<OwnState> {
    const { device } = this;
    let server = await device.call(rpc.getEncryption, {});
    let record = await device.record();
    if (record && record.sessionId !== server.sessionId) {
      device.closeMachine();
      await deleteKeys(device.host.store);
      record = undefined;
    }
    if (!record) return { state: stateOf(undefined, server, []), server };
    await this.followSessions(record, server);
    await renewIfRolledBack(device, server.mark);
    const isNext = record.nextSecrets?.identityId === server.identityId;
    const secrets = isNext ? record.nextSecrets : record.secrets;
    const own = (await this.people.all())[device.accountId];
    const state = stateOf(secrets, server, own?.retired ?? []);
    if (secrets && state === 'ready' && (isNext || !(await this.isIntact(secrets, server)))) {
      await this.adopt(secrets);
      server = await device.call(rpc.getEncryption, {});
    }
    return { state, server };
  }

  /** Throws unless this device can send. `shown`: the user's keys from a fresh response, which can spare a request. */
  async requireReady(shown?: KnownPerson): Promise<Secrets> {
    const { device } = this;
    if (await device.record()) await device.reader();
    const record = await device.record();
    const { secrets, deviceId, fallbackKey, generation } = record ?? {};
    const isShown =
      shown?.pinned?.key === secrets?.identityId &&
      !shown?.changed &&
      signedDevices(shown?.pinned).some(
        (one) => one.deviceId === deviceId && one.fallbackKey === fallbackKey,
      ) &&
      !shown?.retired.includes(secrets?.identityId ?? '');
    if (
      secrets &&
      isShown &&
      generation === device.failover.rewinds.generation &&
      (await this.hasIdentity(secrets))
    )
      return secrets;
    const { state } = await this.refresh();
    const current = (await device.record())?.secrets;
    if (state === 'ready' && current) return current;
    throw encryptionError(state === 'new' ? 'ENCRYPTION_NOT_SET_UP' : 'ENCRYPTION_DEVICE_UNAPPROVED');
  }

  /**
   * Creates a new identity, and returns its recovery key. `lastItemId`: up to where the dehydrated device's inbox is in
   * the backup.
   */
  async create({ server }: OwnState, lastItemId?: string): Promise<string> {
    const { device } = this;
    const earlier = (await this.begin(server)).secrets;
    // The new identity takes over whom the user's other devices trust.
    if (earlier) await this.people.reconcile();
    // A machine of its own leaves this device as it is if the upload fails.
    const scratch = await newMachine(device.accountId, 'setup');
    try {
      const identity = (await scratch.bootstrapCrossSigning(true)).uploadSigningKeysRequest.body;
      const { masterKey, selfSigningKey, userSigningKey } = await scratch.exportSecretsBundle();
      const identityId = masterKeyIn(identity);
      const backupKeys = { [identityId]: BackupDecryptionKey.createRandomKey().toBase64() };
      const keys = { masterKey, selfSigningKey, userSigningKey, backupKeys };
      const secrets = withEarlierKeys(
        { identityId, ...keys, dehydrationKey: randomKey(), keyProof: randomKey() },
        earlier,
      );
      const { recoveryKey, sealed } = await sealSecrets(secrets, device.accountId);
      await device.update({ nextSecrets: secrets, unshownSecrets: sealed });
      await device.call(rpc.putIdentity, {
        identityId,
        identity,
        secrets: sealed,
        keyProof: secrets.keyProof,
        lastItemId,
        previousIdentityId: server.identityId,
        previousKeyProof: earlier?.keyProof,
        dehydrated: await newDehydratedDevice(scratch, secrets),
      });
      // The recovery key must reach the user in any case. The next `refresh` completes the rest.
      await this.adopt(secrets).catch((error: unknown) => device.host.onError(error));
      return recoveryKey;
    } finally {
      scratch.close();
    }
  }

  /** Returns false if the key is that of a replaced identity, which only opens earlier messages. */
  async recover(recoveryKey: string): Promise<boolean> {
    const { device } = this;
    const { state, server } = await this.refresh();
    if (server.identityId === '') throw encryptionError('ENCRYPTION_NOT_SET_UP');
    for (const { identityId, secrets: sealed } of [server, ...server.replaced]) {
      const opened = await openSecrets(sealed, recoveryKey, device.accountId);
      if (!opened) continue;
      const isCurrent = identityId === server.identityId;
      if (isCurrent && state === 'ready') return true;
      const { secrets: own } = await this.begin(server);
      if (isCurrent) await this.adopt(opened);
      else {
        const secrets =
          own?.identityId === server.identityId ? withEarlierKeys(own, opened) : withEarlierKeys(opened, own);
        await device.update({ secrets, owesBackup: true });
      }
      // Keys that only this device has would be lost with it, so the user is asked for a new recovery key.
      const [sealedNow, other] = isCurrent ? [opened, own] : [own, opened];
      const lacksKeys = Object.keys(other?.backupKeys ?? {}).some((id) => !sealedNow?.backupKeys[id]);
      if (sealedNow?.identityId === server.identityId && lacksKeys)
        await device.update({ unshownSecrets: server.secrets });
      return isCurrent;
    }
    throw encryptionError('RECOVERY_KEY_WRONG');
  }

  /** The old recovery key stops working, but still opens copies of the secrets in backups of the workspace. */
  async replaceRecoveryKey(): Promise<string> {
    const secrets = await this.requireReady();
    const { recoveryKey, sealed } = await sealSecrets(secrets, this.device.accountId);
    await this.device.update({ unshownSecrets: sealed });
    await this.device.call(rpc.putSecrets, { keyProof: secrets.keyProof, secrets: sealed });
    return recoveryKey;
  }

  /** The last step before the caller gets a new recovery key, because a failure before it loses the key. */
  async noteShown(): Promise<void> {
    await this.device.update({ unshownSecrets: undefined });
  }

  /** Whether nobody knows the recovery key, because a response was lost, or it doesn't open all keys of this device. */
  async lacksRecoveryKey({ secrets }: api.GetEncryptionResponse): Promise<boolean> {
    return (await this.device.record())?.unshownSecrets === secrets;
  }

  /** Makes sure that this device has keys of its own. */
  async begin(server: api.GetEncryptionResponse): Promise<DeviceRecord> {
    const { device } = this;
    const { parts, rewinds } = device.failover;
    if (!(await device.record())) {
      device.closeMachine();
      const record: DeviceRecord = {
        sessionId: server.sessionId,
        deviceId: parts.random.id(),
        versions: {},
        marks: [server.mark],
        generation: rewinds.generation,
        sessionIds: sessionIdsIn(server),
      };
      await device.set('device', record);
    }
    await this.people.exchange.receive([]);
    return device.existingRecord();
  }

  /** Signs this device with the identity, and publishes it. Idempotent. */
  async adopt(given: Secrets): Promise<void> {
    const { device, people } = this;
    const { accountId } = device;
    const { identityId, masterKey, selfSigningKey, userSigningKey, keyProof } = given;
    const { secrets: before, deviceId: ownId } = await device.existingRecord();
    const secrets = withEarlierKeys(given, before);
    const own = (await people.fetch([accountId]))[accountId];
    if (shownKeys(own)?.key !== identityId) throw encryptionError('ENCRYPTION_MISMATCH');
    if (own?.retired.includes(identityId)) {
      // They still open the backup, and a reset passes that on.
      await device.update({ secrets });
      throw encryptionError('ENCRYPTION_IDENTITY_RETIRED');
    }
    const olm = await device.writer();
    if (before && before.identityId !== identityId) {
      // This device may have message keys that the new identity's backup lacks.
      await olm.disableBackup();
      await device.save();
      await device.update({ versions: {}, dehydratedItemId: undefined, owesBackup: true });
    }
    await people.acceptOwn(
      identityId,
      Object.keys(secrets.backupKeys).filter((id) => id !== identityId),
    );
    const wasApproved =
      before?.identityId === identityId && signedDevices(own?.pinned).some((one) => one.deviceId === ownId);
    const approveTime = serverClock.time();
    await device.update({ secrets, nextSecrets: undefined, ...(!wasApproved && { approveTime }) });
    await people.exchange.receive([]);
    await people.exchange.teach([accountId]);
    if (masterKeyOf(await olm.getIdentity(userOf(accountId))) !== identityId)
      throw encryptionError('ENCRYPTION_MISMATCH');
    await olm.importCrossSigningKeys(masterKey, selfSigningKey, userSigningKey);
    const { deviceId, keys = '{}', fallbackKey } = await device.existingRecord();
    const request = await (await olm.getDevice(userOf(accountId), new DeviceId(deviceId)))?.verify();
    const user = userName(accountId);
    const signed = (JSON.parse(request?.body ?? '{}') as Record<string, Record<string, Signed>>)[user]?.[
      deviceId
    ];
    if (!signed) throw new Error("the library hasn't signed this device");
    const plain = JSON.parse(keys) as Signed;
    const signatures = { [user]: { ...plain.signatures[user], ...signed.signatures[user] } };
    await device.save();
    await device.call(rpc.putDevice, {
      device: { deviceId, keys: JSON.stringify({ ...plain, signatures }), fallbackKey },
      keyProof,
    });
    // The library attaches the signed keys to what it sends, so that others can check them after this device is gone.
    await people.fetch([accountId]);
    await people.exchange.teach([accountId]);
  }

  /**
   * Call this before reading the backup or the dehydrated device. After a restore has undone a reset, an unapproved device
   * can open both. Senders replace their keys when it signs out only if the server knows of it (G18).
   */
  async register({ state, server }: OwnState): Promise<void> {
    if (state !== 'replaced' || !(await this.device.record())?.secrets?.backupKeys[server.identityId]) return;
    const { deviceId, keys, fallbackKey } = await this.begin(server);
    if (server.devices.some(({ device }) => device?.deviceId === deviceId)) return;
    await this.device.call(rpc.putDevice, { device: { deviceId, keys, fallbackKey } });
  }

  private async isIntact(secrets: Secrets, server: api.GetEncryptionResponse): Promise<boolean> {
    const hasIdentity = await this.hasIdentity(secrets);
    const own = (await this.people.all())[this.device.accountId];
    return (
      hasIdentity &&
      own?.pinned?.key === secrets.identityId &&
      isPublished(await this.device.existingRecord(), server)
    );
  }

  /** The library ignores an incomplete identity from a server, and would go on trusting the devices of the earlier one. */
  private async hasIdentity({ identityId }: Secrets): Promise<boolean> {
    const olm = await this.device.reader();
    const known = await olm.getIdentity(userOf(this.device.accountId));
    return masterKeyOf(known) === identityId && (await olm.crossSigningStatus()).hasMaster;
  }

  /** A restore brings back sessions that were signed out, and loses the newest part of the key backup. */
  private async followSessions(record: DeviceRecord, server: api.GetEncryptionResponse): Promise<void> {
    const { device } = this;
    const { generation } = device.failover.rewinds;
    const sessionIds = sessionIdsIn(server);
    const ended = (await device.get<readonly string[]>('ended-sessions')) ?? [];
    if (record.generation === generation) {
      const gone = record.sessionIds.filter((id) => !sessionIds.includes(id) && id !== server.sessionId);
      if (gone.length > 0) await device.set('ended-sessions', [...ended, ...gone].slice(-50));
    } else {
      for (const sessionId of ended) {
        await device.call(SessionService.method.revokeSession, { sessionId }).catch((error: unknown) => {
          if (!hasReason(error, 'BREAK_GLASS_RESTRICTED')) throw error;
        });
      }
      await (await device.writer()).disableBackup();
      await device.save();
      await device.update({
        dehydratedItemId: undefined,
        replacedIds: undefined,
        ...(record.secrets && { owesBackup: true }),
      });
    }
    await device.update({ generation, sessionIds });
  }
}

export function dehydrationKeyOf({ dehydrationKey }: Pick<Secrets, 'dehydrationKey'>): DehydratedDeviceKey {
  return DehydratedDeviceKey.createKeyFromArray(base64.decode(dehydrationKey));
}

/** Signed with the identity that `olm` has. */
export async function newDehydratedDevice(
  olm: OlmMachine,
  secrets: Secrets,
): Promise<{ readonly device: Omit<api.DeviceKeys, '$typeName'>; readonly data: string }> {
  const request = await (await olm.dehydratedDevices().create()).keysForUpload('', dehydrationKeyOf(secrets));
  const body = JSON.parse(request.body) as { readonly device_id: string } & Record<string, unknown>;
  const [keys, fallbackKey] = [JSON.stringify(body.device_keys), JSON.stringify(body.fallback_keys)];
  return { device: { deviceId: body.device_id, keys, fallbackKey }, data: JSON.stringify(body.device_data) };
}

function stateOf(
  secrets: Secrets | undefined,
  { identityId }: api.GetEncryptionResponse,
  retired: readonly string[],
): DeviceState {
  if (identityId === '') return 'new';
  if (!secrets) return 'locked';
  return secrets.identityId === identityId && !retired.includes(identityId) ? 'ready' : 'replaced';
}

function isPublished({ deviceId, fallbackKey }: DeviceRecord, server: api.GetEncryptionResponse): boolean {
  return server.devices.some(
    ({ device, approved }) => approved && device?.deviceId === deviceId && device.fallbackKey === fallbackKey,
  );
}

function sessionIdsIn({ devices }: api.GetEncryptionResponse): readonly string[] {
  return devices.map(({ sessionId }) => sessionId);
}
