import { createDecipheriv, createECDH, createHmac, createPublicKey, randomBytes, verify } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { PushSubscription } from '../src/features/messaging/notifications/push/push-service.js';
import type { PushPayload } from '../src/model/push-payload.js';

/** What a push service has taken for a device. `time`: milliseconds of the monotonic clock. */
export type Pushed = {
  readonly headers: IncomingHttpHeaders;
  readonly payload: PushPayload;
  readonly time: number;
};

/** Of a message (RFC 8030, section 7.2). */
const maxBytes = 4_096;

type Answer = { readonly status: number; readonly headers?: Record<string, string> } | 'silence';

/**
 * A push service on this machine, and the devices that it serves. It checks and decrypts what it gets with code of its own
 * (RFC 8291, RFC 8292).
 */
export class PushService {
  private readonly devices = new Map<string, PushDevice>();
  readonly server = createServer((request, response) => void this.take(request, response));
  private waiting: (() => void)[] = [];
  /** The requests so far, with those that were not accepted. */
  requests = 0;
  connections = 0;
  url = '';

  /** `checksTokens`: false for senders with wrong clocks, whose tokens have a wrong expiry. */
  constructor(private readonly options = { checksTokens: true }) {}

  async open(): Promise<void> {
    this.server.on('connection', () => (this.connections += 1));
    this.server.listen(0, '127.0.0.1');
    await once(this.server, 'listening');
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  device(withText = true): PushDevice {
    const path = `/${randomBytes(12).toString('base64url')}`;
    const device = new PushDevice(`${this.url}${path}`, withText, this.options.checksTokens);
    this.devices.set(path, device);
    return device;
  }

  /** Waits until something is true after a request. */
  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await new Promise<void>((resolve) => this.waiting.push(resolve));
  }

  private async take(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const parts: Buffer[] = [];
    try {
      for await (const part of request) parts.push(part as Buffer);
    } catch {
      // The sender has died.
      return;
    }
    const device = this.devices.get(request.url ?? '');
    const usual = {
      status: request.headers.ttl === undefined ? 400 : Buffer.concat(parts).length > maxBytes ? 413 : 201,
    };
    const answer: Answer = device ? (device.answers.shift() ?? usual) : { status: 404 };
    this.requests += 1;
    if (answer !== 'silence') {
      if (answer.status === 201) device?.take(request.headers, Buffer.concat(parts), this.url);
      response.writeHead(answer.status, answer.headers).end();
    }
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}

export class PushDevice {
  private readonly pair = createECDH('prime256v1');
  private readonly secret = randomBytes(16);
  readonly subscription: PushSubscription;
  readonly pushed: Pushed[] = [];
  /** The same for what only says that the person was put into a group. */
  readonly additions: Pushed[] = [];
  /** The next answers of the service. Default: it accepts. */
  answers: Answer[] = [];

  constructor(
    endpoint: string,
    withText: boolean,
    private readonly checksTokens = true,
  ) {
    this.subscription = { endpoint, key: this.pair.generateKeys(), secret: this.secret, withText };
  }

  get texts(): readonly (string | undefined)[] {
    return this.pushed.map(({ payload }) => payload.text);
  }

  /** When this urgent message first rang, as in `Pushed`. A push without a token only silences the device. */
  rangAt(conversationId: string, seq: number): number | undefined {
    return this.pushed.find(
      ({ payload: { urgent } }) =>
        urgent?.seq === seq && urgent.conversationId === conversationId && urgent.token !== '',
    )?.time;
  }

  take(headers: IncomingHttpHeaders, body: Buffer, origin: string): void {
    if (this.checksTokens) checkToken(headers.authorization ?? '', origin);
    const payload = JSON.parse(this.decrypt(body)) as PushPayload;
    (payload.added ? this.additions : this.pushed).push({ headers, payload, time: performance.now() });
  }

  /** One record of `aes128gcm`, whose key id is the sender's public key. */
  private decrypt(body: Buffer): string {
    const salt = body.subarray(0, 16);
    const sender = body.subarray(21, 21 + (body[20] ?? 0));
    const record = body.subarray(21 + sender.length);
    const info = Buffer.concat([Buffer.from('WebPush: info\0'), this.pair.getPublicKey(), sender]);
    const shared = derive(this.secret, this.pair.computeSecret(sender), info, 32);
    const key = derive(salt, shared, Buffer.from('Content-Encoding: aes128gcm\0'), 16);
    const nonce = derive(salt, shared, Buffer.from('Content-Encoding: nonce\0'), 12);
    const cipher = createDecipheriv('aes-128-gcm', key, nonce);
    cipher.setAuthTag(record.subarray(-16));
    const text = Buffer.concat([cipher.update(record.subarray(0, -16)), cipher.final()]);
    return text.subarray(0, text.lastIndexOf(2)).toString();
  }
}

/** HKDF with SHA-256, for up to 32 bytes. */
function derive(salt: Buffer, input: Buffer, info: Buffer, length: number): Buffer {
  const extracted = createHmac('sha256', salt).update(input).digest();
  return createHmac('sha256', extracted).update(info).update(Buffer.of(1)).digest().subarray(0, length);
}

function checkToken(header: string, origin: string): void {
  const [, content = '', signature = '', k = ''] = /^vapid t=(.+)\.([^.]+), k=(.+)$/.exec(header) ?? [];
  const point = Buffer.from(k, 'base64url');
  const [x, y] = [point.subarray(1, 33), point.subarray(33)].map((part) => part.toString('base64url'));
  const key = createPublicKey({ key: { kty: 'EC', crv: 'P-256', x: x ?? '', y: y ?? '' }, format: 'jwk' });
  const isSigned = verify(
    'sha256',
    Buffer.from(content),
    { key, dsaEncoding: 'ieee-p1363' },
    Buffer.from(signature, 'base64url'),
  );
  const claims = JSON.parse(Buffer.from(content.split('.')[1] ?? '', 'base64url').toString()) as {
    readonly aud: string;
    readonly exp: number;
    readonly sub: string;
  };
  const left = claims.exp - Date.now() / 1_000;
  if (!isSigned || claims.aud !== origin || left < 0 || left > 86_400 || !/^(mailto|https):/.test(claims.sub))
    throw new Error(`the token for the push service is wrong: ${JSON.stringify(claims)}`);
}
