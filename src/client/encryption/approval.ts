// An approved device hands its secrets to a new one, after the user has compared emoji on both. The comparison is the
// library's SAS verification. It lives in memory, so each side keeps its other tabs and processes out until it ends.
import {
  CollectStrategy,
  DecryptedToDeviceEvent,
  DeviceId,
  RequestType,
  Sas,
  ToDeviceRequest,
  VerificationMethod,
  VerificationRequestPhase,
  type ProcessedToDeviceEvent,
  type VerificationRequest,
} from '@matrix-org/matrix-sdk-crypto-wasm';
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type { RequestOptions } from '../transport/failover.js';
import { hasReason } from '../client-error.js';
import type { Device } from './device.js';
import { encryptionError } from './errors.js';
import type { InboxEvent, KeySources } from './key-sources.js';
import { encryptedItem, itemsOf } from './key-exchange.js';
import type { KnownPeople } from './known-people.js';
import { shownKeys } from './known-person.js';
import { parseObject, userName, userOf } from './matrix-names.js';
import type { OwnIdentity } from './own-identity.js';
import type { Secrets } from './secrets.js';

/** `name` is in English. `index` is the emoji's place, from 0 to 63, in the table of the Matrix specification. */
export type ComparedEmoji = { readonly symbol: string; readonly name: string; readonly index: number };

/** Shows seven emoji, and resolves with whether the other device shows the same. The signal aborts if it is too late. */
export type CompareEmoji = (emoji: readonly ComparedEmoji[], signal: AbortSignal) => Promise<boolean>;

const rpc = EncryptionService.method;
const secretsType = 'holdfast.secrets';
/** In milliseconds. `response` is for the other device, and `person` for the user. */
const timeouts = { poll: 400, response: 30_000, person: 10 * 60_000 };

export class Approval {
  constructor(
    private readonly device: Device,
    private readonly people: KnownPeople,
    private readonly identity: OwnIdentity,
    private readonly sources: KeySources,
  ) {}

  /** On the new device. */
  async request(compare: CompareEmoji, options: RequestOptions): Promise<void> {
    const { device } = this;
    await device.hold(options, async () => {
      const isNeeded = await device.run(options, async () => this.announce(true, options));
      if (!isNeeded) return;
      try {
        const secrets = await this.receiveSecrets(compare, options);
        await device.run(options, async () => this.identity.adopt(secrets));
      } catch (error) {
        const quickly = { patience: 2_000 };
        await device.run(quickly, async () => this.announce(false, quickly)).catch(() => undefined);
        throw error;
      }
    });
  }

  /** On the approved device. */
  async grant(deviceId: string, compare: CompareEmoji, options: RequestOptions): Promise<void> {
    const { device, people } = this;
    const { accountId } = device;
    const other = async () => (await device.reader()).getDevice(userOf(accountId), new DeviceId(deviceId));
    await device.hold(options, async () => {
      const request = await device.run(options, async () => {
        await this.identity.requireReady();
        await people.fetch([accountId]);
        await people.exchange.teach([accountId]);
        const [started, outgoing] = (await other())?.requestVerification([VerificationMethod.SasV1]) ?? [];
        if (!started) throw encryptionError('APPROVAL_CANCELED');
        await this.send([outgoing]);
        return started;
      });
      await this.cancelingOnFailure(request, async () => {
        await this.until(options, timeouts.response, request, () => request.isReady() || undefined);
        const sas = await device.run(options, async () => {
          const [started, outgoing] = (await request.startSas()) ?? [];
          if (!started) throw encryptionError('APPROVAL_CANCELED');
          await this.send([outgoing]);
          return started;
        });
        await this.compare(request, sas, compare, options);
        await this.until(options, timeouts.person, request, () => sas.isDone() || undefined);
      });
      await device.run(options, async () => {
        const secrets = await this.identity.requireReady();
        await people.exchange.connect([accountId]);
        const json = await (
          await other()
        )?.encryptToDeviceEvent(secretsType, secrets, CollectStrategy.onlyTrustedDevices());
        if (json === undefined) throw encryptionError('APPROVAL_CANCELED');
        await this.sendItems([encryptedItem(accountId, deviceId, json)]);
      });
    });
  }

  /** Publishes this device's unsigned keys. Returns false if it needs no approval. */
  private async announce(requestsApproval: boolean, options: RequestOptions): Promise<boolean> {
    const { device, people } = this;
    const { accountId } = device;
    const { state, server } = await this.identity.refresh();
    if (state === 'new') throw encryptionError('ENCRYPTION_NOT_SET_UP');
    if (state === 'ready') return false;
    const { deviceId, keys, fallbackKey } = await this.identity.begin(server);
    // Requests of earlier attempts must not pass for new ones.
    if (requestsApproval) await this.sources.readInbox();
    await device.call(rpc.putDevice, { device: { deviceId, keys, fallbackKey }, requestsApproval }, options);
    if (!requestsApproval) return false;
    // The comparison covers the master key, so the library needs the one that the other device has.
    const own = (await people.fetch([accountId]))[accountId];
    await people.acceptOwn(shownKeys(own)?.key ?? '', []);
    await people.exchange.teach([accountId]);
    return true;
  }

  private async receiveSecrets(compare: CompareEmoji, options: RequestOptions): Promise<Secrets> {
    const { device } = this;
    const request = await this.until(options, timeouts.person, undefined, async () =>
      (await device.reader())
        .getVerificationRequests(userOf(device.accountId))
        .findLast((one) => one.phase() === VerificationRequestPhase.Requested),
    );
    return this.cancelingOnFailure(request, async () => {
      await device.run(options, async () =>
        this.send([request.acceptWithMethods([VerificationMethod.SasV1])]),
      );
      const sas = await this.until(options, timeouts.response, request, () => {
        const flow = request.getVerification();
        return flow instanceof Sas ? flow : undefined;
      });
      await device.run(options, async () => this.send([sas.accept()]));
      const received: ProcessedToDeviceEvent[] = [];
      const stop = this.sources.onEvent((event) => received.push(event));
      try {
        await this.compare(request, sas, compare, options);
        return await this.until(options, timeouts.person, request, async () =>
          sas.isDone() ? this.secretsAmong(received, sas) : undefined,
        );
      } finally {
        stop();
      }
    });
  }

  /** Only from the device whose keys the emoji have confirmed. */
  private async secretsAmong(
    events: readonly ProcessedToDeviceEvent[],
    sas: Sas,
  ): Promise<Secrets | undefined> {
    const { accountId } = this.device;
    const other = await (await this.device.reader()).getDevice(userOf(accountId), sas.otherDeviceId);
    for (const event of events) {
      if (!(event instanceof DecryptedToDeviceEvent) || !other?.isVerified()) continue;
      const { type, sender, content } = parseObject(event.rawEvent) ?? {};
      const isFromOther = event.encryptionInfo.senderCurve25519Key === other.curve25519Key?.toBase64();
      if (type === secretsType && sender === userName(accountId) && isFromOther) return content as Secrets;
    }
    return undefined;
  }

  private async compare(
    request: VerificationRequest,
    sas: Sas,
    compare: CompareEmoji,
    options: RequestOptions,
  ): Promise<void> {
    const emoji = await this.until(options, timeouts.response, request, () => sas.emoji());
    const indexes = sas.emojiIndex() ?? [];
    const shown = emoji.map(({ symbol, description }, i) => ({
      symbol,
      name: description,
      index: indexes[i] ?? 0,
    }));
    const asking = new AbortController();
    let answer: { readonly matches: boolean } | undefined;
    void compare(shown, asking.signal).then(
      (matches) => (answer = { matches }),
      () => (answer = { matches: false }),
    );
    const { matches } = await this.until(options, timeouts.person, request, () => answer).finally(() =>
      asking.abort(),
    );
    if (!matches) throw encryptionError('APPROVAL_CANCELED');
    await this.device.run(options, async () => this.send(await sas.confirm()));
  }

  /** Exchanges items with the other device until `outcome` returns something. */
  private async until<T>(
    options: RequestOptions,
    timeout: number,
    request: VerificationRequest | undefined,
    outcome: () => T | undefined | Promise<T | undefined>,
  ): Promise<T> {
    const { device } = this;
    const { clock } = device.failover.parts;
    for (
      const end = clock.now() + timeout;
      clock.now() < end;
      await clock.wait(timeouts.poll, options.signal)
    ) {
      const found = await device.run(options, async () => {
        await this.sources.readInbox(onOwnClock);
        await this.send(await (await device.reader()).outgoingRequests());
        if (request?.isCancelled()) throw encryptionError('APPROVAL_CANCELED');
        return outcome();
      });
      if (found !== undefined) return found;
    }
    throw encryptionError('APPROVAL_TIMED_OUT');
  }

  private async cancelingOnFailure<T>(request: VerificationRequest, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      const cancel = async (): Promise<void> => this.send([request.cancel()]);
      await this.device.run({ patience: 2_000 }, cancel).catch(() => undefined);
      throw error;
    }
  }

  /** Sends the steps of a verification. The library's other requests would pass secrets in ways of its own. */
  private async send(requests: readonly (object | undefined)[]): Promise<void> {
    const { device } = this;
    for (const request of requests) {
      if (!(request instanceof ToDeviceRequest)) continue;
      const isStep = request.event_type.startsWith('m.key.verification.');
      const items = itemsOf(request).filter(
        ({ accountId, inbox }) => accountId === device.accountId && inbox !== '*',
      );
      if (isStep) await this.sendItems(items);
      await (await device.writer()).markRequestAsSent(request.id, RequestType.ToDevice, '{}');
    }
  }

  private async sendItems(items: ReturnType<typeof itemsOf>): Promise<void> {
    await this.people.exchange.send('', items).catch((error: unknown) => {
      throw hasReason(error, 'ENCRYPTION_OUTDATED') ? encryptionError('APPROVAL_CANCELED') : error;
    });
  }
}

/** The library silently ignores a request that is dated five minutes ahead or ten behind. This one has only just arrived. */
function onOwnClock(event: InboxEvent): InboxEvent {
  if (event.type !== 'm.key.verification.request') return event;
  return { ...event, content: { ...(event.content as object), timestamp: Date.now() } };
}
