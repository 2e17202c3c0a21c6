import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { errorMessage } from '../../../platform/text/error-message.js';
import type { TlsConfig } from '../../../config/config.js';
import { readTlsFiles } from '../../../transport/network/tls-files.js';
import type { CheckContext } from '../check-context.js';
import { failure, skipped, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { forbidden } from '../probes/local-status.js';
import { checkAcme } from './acme.js';
import { judgeExpiry } from './expiry.js';

/** The certificates in this server's files, and the one from ACME. */
export async function checkCertificates(context: CheckContext): Promise<Finding[]> {
  const { tls, raftTls } = context.config;
  const raftHost = context.self?.host;
  const results = await Promise.all([
    checkFiles('tls', tls, raftTls ? undefined : raftHost, context),
    checkFiles('raft_tls', raftTls, raftHost, context),
    checkAcme(context),
  ]);
  const findings = results.flat();
  return findings.length > 0 ? findings : [skipped('Not checked', 'this server has no certificates')];
}

/** `host`: a name that the certificate must have. */
async function checkFiles(
  key: 'tls' | 'raft_tls',
  files: TlsConfig | undefined,
  host: string | undefined,
  { config, status, now }: CheckContext,
): Promise<Finding[]> {
  if (!files) return [];
  const isManaged = key === 'raft_tls' && config.cluster?.managed === true;
  const replace = isManaged
    ? 'Replace this node with "holdfast join --replace" (docs/admin/failures.md).'
    : 'Replace the file (docs/admin/tls.md).';
  // No timeout of its own, which would blame the certificate for a busy machine.
  const material = await readTlsFiles(files, isManaged ? 'node' : key).catch(
    (error: unknown) => new Unavailable(errorMessage(error)),
  );
  if (material instanceof Unavailable && (await status) === forbidden)
    return [skipped(files.cert, forbidden.reason)];
  if (material instanceof Unavailable)
    return [
      failure(
        'CERTIFICATE_UNUSABLE',
        material.reason,
        `Check the path and its permissions. If they are correct: ${replace}`,
      ),
    ];
  const certificate = new X509Certificate(material.cert);
  const findings = [
    judgeExpiry(
      files.cert,
      certificate,
      now,
      isManaged ? 'Check the clock, then restart the node to renew the certificate.' : replace,
    ),
  ];
  if (
    host !== undefined &&
    (isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) === undefined
  )
    findings.push(
      failure(
        'CERTIFICATE_WRONG_NAME',
        `${files.cert} is not valid for ${host}, so other nodes will reject it.`,
        replace,
      ),
    );
  const blocks =
    material.ca?.toString().match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  const issuers = blocks
    .map((block) => new X509Certificate(block))
    .filter((authority) => certificate.checkIssued(authority))
    .map((authority) =>
      judgeExpiry(
        `The CA certificate in ${files.ca ?? ''}`,
        authority,
        now,
        'Switch to a new certificate authority (docs/admin/tls.md).',
      ),
    );
  const all = issuers.some(({ level }) => level === 'ok') ? findings : [...findings, ...issuers];
  // The other nodes reject this one until the certificate of its Raft port is valid.
  return all.map((one) =>
    host !== undefined && one.level === 'error' ? { ...one, topic: 'NODE_CERTIFICATE' } : one,
  );
}
