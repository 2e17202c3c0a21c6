import type { DescMessage, DescMethodUnary, MessageShape } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import { DeviceId, OlmMachine, initAsync } from '@matrix-org/matrix-sdk-crypto-wasm';
import type { PlainFields } from '../../wire/encode-plain.js';
import { ClientError } from '../client-error.js';
import { unary } from '../rpc/service-client.js';
import type { Failover, RequestOptions, RequestRules } from '../transport/failover.js';
import type { EncryptionHost } from './device-store.js';
import { roomOf, userOf } from './matrix-names.js';
import type { Secrets } from './secrets.js';

/** This device's own record. It lasts as long as the session. */
export type DeviceRecord = {
  readonly sessionId: string;
  readonly deviceId: string;
  /** The public Ed25519 key, by which a lost or replaced database is noticed. */
  readonly signingKey?: string | undefined;
  /** What the library has given out for publication. */
  readonly keys?: string | undefined;
  readonly fallbackKey?: string | undefined;
  readonly secrets?: Secrets | undefined;
  /** Of an identity whose upload may have succeeded. */
  readonly nextSecrets?: Secrets | undefined;
  /** Encrypted secrets that have to be replaced: their recovery key never reached the user, or they lack earlier keys. */
  readonly unshownSecrets?: string | undefined;
  /** All of this device's message keys have to be backed up again. */
  readonly owesBackup?: true | undefined;
  /** One of these is the servers' mark, unless the device was rolled back (rollback.ts). */
  readonly marks?: readonly string[] | undefined;
  /** The version of each person's keys that the library has. */
  readonly versions: Readonly<Record<string, string>>;
  /** The last item of the dehydrated device that this device has read. */
  readonly dehydratedItemId?: string | undefined;
  /** The replaced identities whose dehydrated devices this device has read. */
  readonly replacedIds?: readonly string[] | undefined;
  /** Since when senders have been giving this device their keys directly. */
  readonly approveTime?: number | undefined;
  /** The workspace's generation, and the user's sessions with keys, when this device last looked. */
  readonly generation: number;
  readonly sessionIds: readonly string[];
};

/** Milliseconds to wait for another tab or process. An approval can hold the lock for as long as people compare emoji. */
const lockTimeout = 120_000;
/** The library logs details that are of no use to people. Its failures arrive as errors. */
const silent = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** Gives one piece of work at a time the device's records and the library's state machine. */
export class Device {
  private olm: OlmMachine | undefined;
  /** Changes whenever any tab or process may have changed the database. The library caches parts of it. */
  private stamp: string | undefined;
  private hasChanged = false;
  private turn: Promise<unknown> = Promise.resolve();
  private locking: Promise<() => Promise<void>> | undefined;
  private holders = 0;
  private options: RequestOptions = {};

  constructor(
    readonly accountId: string,
    readonly failover: Failover,
    readonly host: EncryptionHost,
  ) {}

  /** Those of the running work. */
  get requestOptions(): RequestOptions {
    return this.options;
  }

  /** All methods that change anything must be called inside this, which must not be nested. */
  async run<T>(options: RequestOptions, work: () => Promise<T>): Promise<T> {
    const result = this.turn.then(async () =>
      this.hold(options, async () => {
        this.options = options;
        try {
          const isStale = this.olm && (await this.host.store.get('stamp')) !== this.stamp;
          if (isStale || (await this.isDisconnected())) this.closeMachine();
          return await work();
        } catch (cause) {
          if (cause instanceof ClientError || !(await this.isDisconnected())) throw cause;
          const message = 'The storage for encryption keys was closed. Try again.';
          throw new ClientError(Code.Unavailable, 'CONTENDED', message, { cause });
        } finally {
          await this.save().finally(() => (this.hasChanged = false));
        }
      }),
    );
    this.turn = result.catch(ignore);
    return result;
  }

  /** Keeps other tabs and processes out across several calls of `run`. */
  async hold<T>({ signal }: RequestOptions, work: () => Promise<T>): Promise<T> {
    signal?.throwIfAborted();
    this.holders += 1;
    const locking = (this.locking ??= this.lock(signal));
    try {
      await locking;
      return await work();
    } finally {
      this.holders -= 1;
      if (this.holders === 0) {
        this.locking = undefined;
        await locking.then(async (release) => release(), ignore);
      }
    }
  }

  /** A request that bypasses the gate, which would wait for the running work. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    fields: PlainFields<MessageShape<I>>,
    options: RequestRules = this.options,
    failover: Failover = this.failover,
  ): Promise<MessageShape<O>> {
    return failover.repeat(unary(method, fields), options);
  }

  async get<T>(name: string): Promise<T | undefined> {
    const json = await this.host.store.get(name);
    return json === undefined ? undefined : (JSON.parse(json) as T);
  }

  async set(name: string, value: object, options?: { readonly mayBeLost: boolean }): Promise<void> {
    const json = JSON.stringify(value);
    if (json !== (await this.host.store.get(name))) await this.host.store.set(name, json, options);
  }

  async record(): Promise<DeviceRecord | undefined> {
    return this.get<DeviceRecord>('device');
  }

  async existingRecord(): Promise<DeviceRecord> {
    const record = await this.record();
    if (!record) throw new Error("this device's encryption keys were deleted");
    return record;
  }

  async update(change: Partial<DeviceRecord>): Promise<void> {
    await this.set('device', { ...(await this.existingRecord()), ...change });
  }

  /** The state machine, for methods that change nothing that has to be saved. */
  async reader(): Promise<OlmMachine> {
    return (this.olm ??= await this.openMachine());
  }

  async writer(): Promise<OlmMachine> {
    const olm = await this.reader();
    if (!this.hasChanged) {
      this.stamp = this.failover.parts.random.id();
      await this.host.store.set('stamp', this.stamp, { mayBeLost: true });
      this.hasChanged = true;
    }
    return olm;
  }

  /** Resolves once the library's state is on the disk. */
  async save(): Promise<void> {
    if (!this.hasChanged || !this.olm) return;
    try {
      await this.host.store.saveDatabase();
    } catch (error) {
      this.closeMachine();
      throw error;
    }
  }

  /** Browsers close database connections by themselves, not always with an event. The library doesn't reopen its own. */
  async isDisconnected(): Promise<boolean> {
    try {
      await this.olm?.getRoomSettings(roomOf('probe'));
      return false;
    } catch {
      return true;
    }
  }

  /** Discards the library's state. Other devices accept no new keys under the old ID, so this becomes a new device. */
  async renew(change: Partial<DeviceRecord> = {}): Promise<void> {
    this.closeMachine();
    await this.update({
      deviceId: this.failover.parts.random.id(),
      versions: {},
      signingKey: undefined,
      keys: undefined,
      fallbackKey: undefined,
      dehydratedItemId: undefined,
      replacedIds: undefined,
      ...change,
    });
  }

  /** For work in the background. A problem that passes by itself isn't reported. */
  report(error: unknown): void {
    if (this.options.signal?.aborted) return;
    if (!(error instanceof ClientError) || error.final) this.host.onError(error);
  }

  closeMachine(): void {
    this.olm?.close();
    this.olm = undefined;
  }

  /** Resolves once no work is running. */
  async close(): Promise<void> {
    await this.turn;
    this.closeMachine();
  }

  private async lock(signal: AbortSignal | undefined): Promise<() => Promise<void>> {
    const timeout = AbortSignal.timeout(lockTimeout);
    const stop = new AbortController();
    const abort = (): void => stop.abort(signal?.reason);
    for (const one of [signal, timeout]) one?.addEventListener('abort', abort);
    try {
      return await this.host.store.lock(stop.signal);
    } catch (cause) {
      if (!timeout.aborted) throw cause;
      const message =
        'Another Holdfast window or command is using the encryption keys. Close it, or try again.';
      throw new ClientError(Code.Unavailable, 'CONTENDED', message, { cause });
    } finally {
      for (const one of [signal, timeout]) one?.removeEventListener('abort', abort);
    }
  }

  private async openMachine(): Promise<OlmMachine> {
    const { store } = this.host;
    const { deviceId, signingKey } = await this.existingRecord();
    if (signingKey === undefined) await store.deleteDatabase();
    this.stamp = await store.get('stamp');
    const olm = await newMachine(this.accountId, deviceId, await store.loadDatabase());
    const ownKey = olm.identityKeys.ed25519.toBase64();
    if (signingKey === ownKey) return olm;
    if (signingKey === undefined) {
      await store.saveDatabase();
      await this.update({ signingKey: ownKey });
      return olm;
    }
    // The database is lost.
    olm.close();
    await this.renew();
    return this.openMachine();
  }
}

/** Without `database`, it keeps its state in memory. */
export async function newMachine(
  accountId: string,
  deviceId: string,
  database?: string,
): Promise<OlmMachine> {
  await initAsync();
  const olm = await OlmMachine.initialize(
    userOf(accountId),
    new DeviceId(deviceId),
    database,
    undefined,
    silent,
  );
  // Devices get missing keys from the backup, and never ask each other for them.
  olm.roomKeyRequestsEnabled = false;
  olm.roomKeyForwardingEnabled = false;
  return olm;
}

function ignore(): undefined {
  return undefined;
}
