import { constants, readFile } from 'node:fs/promises';
import { CredentialsError, messageOf } from './s3-error.js';
import type { HttpLimits } from './s3-http.js';
import type { CredentialSource, S3Keys } from './s3-settings.js';
import { assumeRole } from './web-identity.js';

/** Times are monotonic. */
type Lease = { readonly keys: S3Keys; readonly refreshAt: number; readonly expiresAt: number };

/** Milliseconds after which key files are read again. */
const fileInterval = 60_000;
/** Minimum of milliseconds between two refreshes, however many requests fail. */
const minInterval = 1_000;

/** Caches the keys that sign requests, and refreshes keys that come from files or from STS. */
export class S3Credentials {
  private lease: Lease | undefined;
  private lastKeys: S3Keys | undefined;
  private latest: Promise<S3Keys> | undefined;
  private nextRefresh = -Infinity;

  constructor(
    private readonly source: CredentialSource,
    private readonly limits: HttpLimits,
    /** Monotonic milliseconds. */
    private readonly elapsed: () => number = () => performance.now(),
  ) {}

  /** Whether other keys may follow refused ones. */
  get isRefreshable(): boolean {
    return 'webIdentity' in this.source || this.source.keyFiles !== undefined;
  }

  /** Throws CredentialsError. */
  async get(): Promise<S3Keys> {
    const { lease } = this;
    const now = this.elapsed();
    if (!lease || now >= lease.expiresAt) return this.refresh();
    // The keys are still valid, so a slow or failed refresh does not concern this request.
    if (now >= lease.refreshAt) this.refresh().catch(() => undefined);
    return lease.keys;
  }

  /** Call this when the store has refused these keys. */
  invalidate(keys: S3Keys): void {
    if (this.lease?.keys === keys) this.lease = undefined;
  }

  private async refresh(): Promise<S3Keys> {
    if (this.latest && this.elapsed() < this.nextRefresh) return this.latest;
    this.nextRefresh = Infinity;
    this.latest = this.load()
      .then((lease) => {
        this.lease = lease;
        return lease.keys;
      })
      .finally(() => {
        this.nextRefresh = this.elapsed() + minInterval;
      });
    return this.latest;
  }

  private async load(): Promise<Lease> {
    const { source } = this;
    const now = this.elapsed();
    if ('webIdentity' in source) {
      const token = await readSecret(source.webIdentity.tokenFile);
      const { keys, lifetime } = await assumeRole(source.webIdentity, token, this.limits);
      return { keys, refreshAt: now + lifetime / 2, expiresAt: now + lifetime };
    }
    const keys = {
      accessKey: source.accessKey,
      secretKey: source.secretKey,
      sessionToken: source.sessionToken,
    };
    for (const name of ['accessKey', 'secretKey', 'sessionToken'] as const) {
      const path = source.keyFiles?.[name];
      if (path === undefined) continue;
      // A file can be missing or empty while it is replaced, or exist only during the start. Then its last key stays.
      const key = (await readSecret(path).catch(() => undefined)) ?? this.lastKeys?.[name];
      if (key !== undefined) keys[name] = key;
    }
    this.lastKeys = keys;
    return { keys, refreshAt: now + fileInterval, expiresAt: Infinity };
  }
}

async function readSecret(path: string): Promise<string> {
  // Without O_NONBLOCK, a named pipe whose writer has gone would block for ever.
  const flag = constants.O_RDONLY | constants.O_NONBLOCK;
  const text = await readFile(path, { encoding: 'utf8', flag }).catch((cause: unknown) => {
    throw new CredentialsError(`${path} cannot be read: ${messageOf(cause)}`, { cause });
  });
  if (/^[\x20-\x7e]+$/.test(text.trim())) return text.trim();
  throw new CredentialsError(`${path} must contain only the token`);
}
