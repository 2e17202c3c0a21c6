import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type * as api from '../../api/holdfast/v1/encryption_pb.js';
import { encryptionLimits } from '../../model/content/encryption.js';
import { hasReason } from '../client-error.js';
import type { Device } from './device.js';
import { outdated, trustInvalid, untilCurrent } from './errors.js';
import { parseObject } from './matrix-names.js';
import type { Secrets } from './secrets.js';
import { isSigned, sign } from './signatures.js';
import { isPlausible, merged, trustSchema, type Trust } from './trust.js';

/** `sharedAs`: the identity and the generation under which the servers have all of it. */
type TrustRecord = { readonly trust: Trust; readonly sharedAs?: string };

const rpc = EncryptionService.method;
/** Milliseconds after which unchanged trust is offered again to servers that have refused it. */
const retryDelay = 60_000;

/** Keeps this device's `Trust`, and a signed copy on the servers for the user's other devices. Runs inside `Device.run`. */
export class SharedTrust {
  private retryTime = -Infinity;

  constructor(private readonly device: Device) {}

  async stored(): Promise<Trust> {
    return (await this.device.get<TrustRecord>('trust'))?.trust ?? {};
  }

  /** Whether to `update` because the servers may lack something, as they do after a restore or a reset. */
  async isDue(): Promise<boolean> {
    if (this.device.failover.parts.clock.now() < this.retryTime) return false;
    const { secrets } = (await this.device.record()) ?? {};
    return (await this.device.get<TrustRecord>('trust'))?.sharedAs !== this.placeOf(secrets);
  }

  /** Reads the servers' copy, adds what `change` returns, and shares the result. If only the sharing fails, it is left for later. */
  async update(change: (trust: Trust) => Trust): Promise<Trust> {
    const { device } = this;
    const { secrets } = (await device.record()) ?? {};
    let parts = await this.download(secrets);
    const known = await this.stored();
    await this.add(change(known));
    if (!secrets || !parts) return this.stored();
    await untilCurrent(async () => {
      const previous = parts ?? (await this.download(secrets)) ?? [];
      parts = undefined;
      await this.upload(secrets, previous);
    }).catch((error: unknown) => {
      if (hasReason(error, 'ENCRYPTION_CONTACTS_TOO_MANY'))
        this.retryTime = device.failover.parts.clock.now() + retryDelay;
      if (!hasReason(error, 'ENCRYPTION_DEVICE_UNAPPROVED')) device.report(error);
    });
    return this.stored();
  }

  private async add(...copies: readonly Trust[]): Promise<void> {
    const before = await this.stored();
    const trust = merged(before, ...copies);
    if (JSON.stringify(trust) !== JSON.stringify(before)) await this.device.set('trust', { trust });
  }

  /** Undefined if this device lacks the current keys. */
  private async download(secrets: Secrets | undefined): Promise<readonly api.TrustPart[] | undefined> {
    if (!secrets) return undefined;
    const { identityId } = secrets;
    const reply = await this.device.call(rpc.getTrust, { identityId });
    const own = statementsOf(await this.stored());
    const fresh = reply.parts.filter((part) => part.statement !== own[part.index]);
    const valid = fresh
      .filter((part) => isSigned(part, 'trust', identityId))
      .flatMap<Trust>((part) => trustSchema.safeParse(parseObject(part.statement)).data ?? [])
      .filter((trust) => isPlausible(trust, this.device.failover.parts.clock.time()));
    if (valid.length < fresh.length) this.device.report(trustInvalid());
    if (valid.length > 0) await this.add(...valid);
    return reply.current ? reply.parts : undefined;
  }

  /** Throws ENCRYPTION_OUTDATED if another device has replaced one of the `previous` parts. */
  private async upload(secrets: Secrets, previous: readonly api.TrustPart[]): Promise<void> {
    const { device } = this;
    const { identityId, keyProof } = secrets;
    const [trust, sharedAs] = [await this.stored(), this.placeOf(secrets)];
    const parts: Omit<api.TrustPart, '$typeName'>[] = [];
    for (const [index, statement] of statementsOf(trust).entries()) {
      if (statement !== (previous.find((part) => part.index === index)?.statement ?? '{}'))
        parts.push({ index, ...(await sign(device, identityId, 'trust', statement)) });
    }
    const previousSignatures = previous.map(({ signature }) => signature);
    const request = { keyProof, parts, previousSignatures };
    if (parts.length > 0 && (await device.call(rpc.putTrust, request)).outdated) throw outdated();
    await device.set('trust', { trust, sharedAs } satisfies TrustRecord);
  }

  private placeOf(secrets: Secrets | undefined): string {
    return `${secrets?.identityId} ${this.device.failover.rewinds.generation}`;
  }
}

/** One for each part. Account IDs are random, so the parts are about equally large. */
function statementsOf(trust: Trust): string[] {
  const { trustParts } = encryptionLimits;
  return Array.from({ length: trustParts }, (_, index) => {
    const own = Object.entries(trust).filter(
      ([id]) => (id.charCodeAt(10) + id.charCodeAt(11)) % trustParts === index,
    );
    return JSON.stringify(Object.fromEntries(own));
  });
}
