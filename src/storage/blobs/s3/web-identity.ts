import { Readable } from 'node:stream';
import { proxyAgent } from '../../../platform/proxy/proxy-agent.js';
import { CredentialsError, messageOf } from './s3-error.js';
import { sendHttp, textOf, type HttpLimits } from './s3-http.js';
import type { S3Keys, WebIdentity } from './s3-settings.js';
import { element, isDocument } from './s3-xml.js';

/** Milliseconds of the shortest session that STS grants. */
const minLifetime = 900_000;

/** Exchanges an OpenID Connect token for temporary keys. `lifetime`: in milliseconds. Throws CredentialsError. */
export async function assumeRole(
  { stsEndpoint, roleArn, sessionName }: WebIdentity,
  token: string,
  limits: HttpLimits,
): Promise<{ readonly keys: S3Keys; readonly lifetime: number }> {
  // The token is in the body, because proxies log URLs.
  const form = new URLSearchParams({
    Action: 'AssumeRoleWithWebIdentity',
    Version: '2011-06-15',
    RoleSessionName: sessionName,
    WebIdentityToken: token,
    ...(roleArn !== undefined && { RoleArn: roleArn }),
  }).toString();
  const headers = { 'content-type': 'application/x-www-form-urlencoded', 'content-length': form.length };
  try {
    const url = new URL(stsEndpoint);
    const options = { ...limits, method: 'POST', headers, agent: proxyAgent(url.protocol) };
    const response = await sendHttp(url, options, Readable.from([form]));
    const xml = await textOf(response);
    const field = (name: string): string => element(xml, name)?.trim() ?? '';
    if (field('Code') !== '') throw new Error(`${field('Code')}: ${field('Message')}`);
    const keys = {
      accessKey: field('AccessKeyId'),
      secretKey: field('SecretAccessKey'),
      sessionToken: field('SessionToken'),
    };
    if (!isDocument(xml, 'AssumeRoleWithWebIdentityResponse') || Object.values(keys).includes(''))
      throw new Error(`HTTP ${response.statusCode ?? 0} with a response that is not from STS`);
    // Both times are from the clock of STS, so this machine's clock does not matter.
    const lifetime = Date.parse(field('Expiration')) - Date.parse(response.headers.date ?? '');
    return { keys, lifetime: lifetime > 0 ? lifetime : minLifetime };
  } catch (error) {
    // The cause is left out, because a refusal may quote the token.
    throw new CredentialsError(
      `${stsEndpoint} did not issue credentials: ${messageOf(error).replaceAll(token, '…')}`,
    );
  }
}
