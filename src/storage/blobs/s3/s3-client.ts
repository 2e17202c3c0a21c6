import type { Agent as HttpAgent, IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { AwsV4Signer } from 'aws4fetch';
import { proxyAgent } from '../../../platform/proxy/proxy-agent.js';
import { S3Credentials } from './s3-credentials.js';
import { ForeignResponse, S3Error } from './s3-error.js';
import { sendHttp, textOf, type HttpLimits } from './s3-http.js';
import type { S3Keys, S3Settings } from './s3-settings.js';
import { element, isDocument } from './s3-xml.js';

export type S3Request = {
  readonly method: 'DELETE' | 'GET' | 'PUT';
  /** Name of an object without the prefix; empty for the bucket itself. */
  readonly name?: string;
  readonly query?: Readonly<Record<string, string>>;
  /** The first and the last byte to get. */
  readonly range?: readonly [number, number];
  readonly body?: S3Body;
};

export type S3Body = {
  readonly size: number;
  /** SHA-256 in hexadecimal digits. The store refuses anything else. */
  readonly hash: string;
  /** In base64. A bucket with Object Lock takes no object without a checksum, and this is the one that all stores know. */
  readonly md5: string;
  readonly open: () => Readable;
};

/** Milliseconds of difference from the store's clock that may explain a refusal. S3 accepts 15 minutes. */
const maxSkew = 240_000;
/** Codes for keys that have expired, were revoked, or were read in the middle of their rotation. */
const refusedKeys = new Set([
  ...['ExpiredToken', 'InvalidToken', 'InvalidTokenId', 'TokenRefreshRequired'],
  ...['AccessDenied', 'InvalidAccessKeyId', 'SignatureDoesNotMatch'],
]);
const nothing = 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855';
const md5OfNothing = '1B2M2Y8AsgTpgAmY7PhCfg==';

/** Sends signed requests to an S3-compatible store. Repeats a request only to correct its time. */
export class S3Client {
  private readonly agent: HttpAgent;
  private readonly credentials: S3Credentials;
  /** Keys that are derived from the secret one, for a day each. */
  private cache = new Map<string, ArrayBuffer>();
  /** The store's time minus monotonic time, once the store has refused the time of this machine. */
  private clockOrigin: number | undefined;

  constructor(
    private readonly settings: S3Settings,
    private readonly limits: HttpLimits = { timeout: 10_000 },
  ) {
    const options = { keepAlive: true, maxFreeSockets: 16 };
    this.agent = proxyAgent(settings.endpoint.startsWith('https:') ? 'https:' : 'http:', options);
    this.credentials = new S3Credentials(settings, limits);
  }

  /**
   * Resolves with a response of status 2xx, whose body must be read or destroyed. Throws S3Error, ForeignResponse,
   * CredentialsError, or errors of the network.
   */
  async send(request: S3Request): Promise<IncomingMessage> {
    for (let isFirst = true; ; isFirst = false) {
      const keys = await this.credentials.get();
      const time = this.clockOrigin === undefined ? Date.now() : this.clockOrigin + performance.now();
      const response = await this.sendSigned(request, keys, time);
      const { statusCode: status = 0, headers } = response;
      if (status >= 200 && status < 300) return response;
      const text = await textOf(response);
      const code = isDocument(text, 'Error') ? element(text, 'Code') : undefined;
      if (code === undefined) throw new ForeignResponse(response);
      // Not every store says RequestTimeTooSkewed. `ServerTime` comes first, because a proxy may replace the header.
      const storeTime = Date.parse(element(text, 'ServerTime') ?? headers.date ?? '');
      if (isFirst && status >= 400 && status <= 403 && Math.abs(storeTime - time) > maxSkew) {
        this.clockOrigin = storeTime - performance.now();
        continue;
      }
      const awaitsKeys = this.credentials.isRefreshable && refusedKeys.has(code);
      if (awaitsKeys) this.credentials.invalidate(keys);
      throw new S3Error(status, code, element(text, 'Message') ?? '', awaitsKeys);
    }
  }

  /** For responses without a body that matters. */
  async call(request: S3Request): Promise<IncomingMessage> {
    const response = await this.send(request);
    await textOf(response);
    return response;
  }

  private async sendSigned(request: S3Request, keys: S3Keys, time: number): Promise<IncomingMessage> {
    const { method, range, body } = request;
    const { accessKey: accessKeyId, secretKey: secretAccessKey, sessionToken = '' } = keys;
    if (this.cache.size > 1) this.cache = new Map();
    const { url, headers } = await new AwsV4Signer({
      method,
      url: this.urlOf(request).href,
      service: 's3',
      region: this.settings.region,
      accessKeyId,
      secretAccessKey,
      sessionToken,
      cache: this.cache,
      datetime: new Date(time).toISOString().replaceAll(/[:-]|\.\d+/g, ''),
      headers: {
        'x-amz-content-sha256': body?.hash ?? nothing,
        ...(method === 'PUT' && { 'content-md5': body?.md5 ?? md5OfNothing }),
      },
    }).sign();
    if (body) headers.set('content-length', String(body.size));
    if (range) headers.set('range', `bytes=${range[0]}-${range[1]}`);
    const options = { ...this.limits, method, headers: Object.fromEntries(headers), agent: this.agent };
    return sendHttp(url, options, body?.open());
  }

  private urlOf({ name = '', query = {} }: S3Request): URL {
    const { endpoint, bucket, prefix, pathStyle } = this.settings;
    const url = new URL(endpoint);
    const key = name === '' ? '' : `${prefix}${name}`;
    const folder = url.pathname.replace(/\/$/, '');
    if (!pathStyle) url.hostname = `${bucket}.${url.hostname}`;
    url.pathname = pathStyle ? `${folder}/${bucket}/${key}` : `${folder}/${key}`;
    for (const [field, value] of Object.entries(query)) url.searchParams.set(field, value);
    return url;
  }
}
