// ACME renewal information (ARI, RFC 9773). It is read several times a day and needs no account, so it does without the
// large ACME library.
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import {
  Constructed,
  Integer,
  ObjectIdentifier,
  OctetString,
  Primitive,
  fromBER,
  type AsnType,
} from 'asn1js';
import { z } from 'zod';
import { proxyAgent } from '../../platform/proxy/proxy-agent.js';
import { retryAfter } from '../../platform/retry/retry-after.js';
import type { AcmeSettings } from './certificate-authority.js';

/** When the CA would like a certificate to be renewed, in milliseconds since 1970. */
export type RenewalInfo = {
  readonly start: number;
  readonly end: number;
  /** Milliseconds until the next request; 0: the CA does not say. */
  readonly retryAfter: number;
};

/** Milliseconds. */
const requestTimeout = 10_000;
const maxResponseBytes = 65_536;
const authorityKeyIdentifier = '2.5.29.35';

const time = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));
const infoSchema = z.object({ suggestedWindow: z.object({ start: time, end: time }) });
const directorySchema = z.object({ renewalInfo: z.url({ protocol: /^https$/ }) });

/** Undefined if the CA has nothing readable for the certificate. Throws if asking again soon may help. */
export async function readRenewalInfo(
  settings: AcmeSettings,
  chain: string,
  signal: AbortSignal,
): Promise<RenewalInfo | undefined> {
  const id = certificateId(chain);
  const base = await findEndpoint(settings, signal);
  if (id === undefined || base === undefined) return undefined;
  const response = await getJson(settings, `${base.replace(/\/$/, '')}/${id}`, signal);
  const window = infoSchema.safeParse(response.json).data?.suggestedWindow;
  return window && { ...window, retryAfter: response.retryAfter };
}

/** The value of `replaces` in an order. Undefined unless the CA is known to support it. */
export async function replacedId(
  settings: AcmeSettings,
  chain: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const endpoint = await findEndpoint(settings, signal).catch(() => undefined);
  return endpoint === undefined ? undefined : certificateId(chain);
}

/** RFC 9773, 4.1. Undefined if the certificate does not name its issuer's key. */
export function certificateId(chain: string): string | undefined {
  const [signed] = childrenOf(fromBER(new X509Certificate(chain).raw).result);
  const fields = childrenOf(signed);
  const [extensions] = childrenOf(fields.find((field) => hasTag(field, 3)));
  const value = childrenOf(extensions)
    .map(childrenOf)
    .find(([id]) => id instanceof ObjectIdentifier && id.getValue() === authorityKeyIdentifier)
    ?.at(-1);
  if (!(value instanceof OctetString)) return undefined;
  const keyId = childrenOf(fromBER(value.valueBlock.valueHexView).result).find((field) => hasTag(field, 0));
  const serial = fields[1];
  if (!(keyId instanceof Primitive) || !(serial instanceof Integer)) return undefined;
  return [keyId, serial]
    .map(({ valueBlock }) => Buffer.from(valueBlock.valueHexView).toString('base64url'))
    .join('.');
}

function childrenOf(node: AsnType | undefined): AsnType[] {
  return node instanceof Constructed ? node.valueBlock.value : [];
}

function hasTag({ idBlock }: AsnType, number: number): boolean {
  const contextSpecific = 3;
  return idBlock.tagClass === contextSpecific && idBlock.tagNumber === number;
}

async function findEndpoint(settings: AcmeSettings, signal: AbortSignal): Promise<string | undefined> {
  const { json } = await getJson(settings, settings.directory, signal);
  return directorySchema.safeParse(json).data?.renewalInfo;
}

/** `json` is undefined after a refusal, and for a body that is too large or malformed. */
async function getJson(
  { ca, now }: AcmeSettings,
  url: string,
  signal: AbortSignal,
): Promise<{ readonly json?: unknown; readonly retryAfter: number }> {
  const request = get(url, {
    ca,
    signal,
    agent: proxyAgent('https:'),
    headers: { 'user-agent': 'Holdfast' },
  });
  // An error in the middle of the body also ends the loop below.
  request.on('error', () => undefined);
  const timer = setTimeout(
    () => request.destroy(new Error('the CA did not respond in time')),
    requestTimeout,
  );
  try {
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    const { statusCode = 0, headers } = response;
    if (statusCode === 429 || statusCode >= 500)
      throw new Error(`the CA responded with HTTP status ${statusCode}`);
    const empty = { retryAfter: retryAfter(headers, now()) };
    let body = '';
    for await (const chunk of response.setEncoding('latin1')) {
      body += String(chunk);
      if (body.length > maxResponseBytes) return empty;
    }
    try {
      return statusCode === 200 ? { ...empty, json: JSON.parse(body) } : empty;
    } catch {
      return empty;
    }
  } finally {
    clearTimeout(timer);
    request.destroy();
  }
}
