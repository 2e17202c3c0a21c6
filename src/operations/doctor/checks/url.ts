import { readFile } from 'node:fs/promises';
import { hostOf } from '../../../transport/network/bind-address.js';
import { publicClusterId } from '../../../node/status/public-cluster-id.js';
import type { CheckContext } from '../check-context.js';
import { failure, orOk, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { endpointOf, type Endpoint, type WebResponse } from '../probes/network.js';
import { judgeExpiry } from './expiry.js';

/** Whether each address of the public URL responds, with a valid certificate, as this service. */
export async function checkUrl(context: CheckContext): Promise<Finding[]> {
  const { config, network } = context;
  if (config.url === undefined) return [skipped('Not checked', 'no url is configured')];
  const url = new URL(config.url);
  const addresses = await network.resolve(hostOf(url.hostname));
  if (addresses instanceof Unavailable) {
    const finding = failure(
      'NAME_UNRESOLVED',
      `${url.hostname} does not resolve (${addresses.reason}).`,
      config.dns
        ? 'Check the delegation with "holdfast node dns", and that port 53 is open on the nodes (docs/admin/dns.md).'
        : 'Add a DNS A record for each node, or for the load balancer (docs/admin/public-url.md).',
    );
    return [config.dns ? { ...finding, topic: 'URL_UNRESOLVED' } : finding];
  }
  // `localhost` has two addresses, and a server listens on one.
  const probed = url.hostname === 'localhost' ? addresses.slice(0, 1) : addresses;
  return (await Promise.all(probed.map(async (address) => checkAddress(url, address, context)))).flat();
}

async function checkAddress(url: URL, address: string, context: CheckContext): Promise<Finding[]> {
  const where = `${url.origin} at ${address}`;
  const endpoint = endpointOf(url, address);
  const [response, challenges] = await Promise.all([
    context.network.ping(url, endpoint),
    checkChallengePort(address, context),
  ]);
  if (response instanceof Unavailable)
    return [
      failure(
        'URL_UNREACHABLE',
        `${where} cannot be reached from here (${response.reason}).`,
        `Check that the server at that address is running and that port ${endpoint.port} is open${context.config.dns ? '' : ', or remove the address from DNS'}.`,
      ),
    ];
  const findings = [
    ...(await judgeCertificate(where, endpoint, response, context)),
    ...judgeService(where, response, context),
    ...challenges,
  ];
  const nodeId = response.ping?.nodeId ?? '';
  return orOk(findings, `${where} is served by ${nodeId || 'Holdfast'}.`);
}

/** With another `http_port`, something in between forwards to it, and may do so only for the outside. */
async function checkChallengePort(host: string, { config, network }: CheckContext): Promise<Finding[]> {
  if (config.acme?.httpPort !== 80 || config.dns) return [];
  const connection = await network.connect({ host, port: 80 });
  return connection instanceof Unavailable
    ? [
        warning(
          'ACME_PORT_CLOSED',
          `Port 80 on ${host} cannot be reached from here (${connection.reason}).`,
          'Open the port. The certificate authority (CA) connects to it for every renewal.',
        ),
      ]
    : [];
}

async function judgeCertificate(
  where: string,
  endpoint: Endpoint,
  { certificate, distrust }: WebResponse,
  { config, network, now }: CheckContext,
): Promise<Finding[]> {
  if (!certificate) return [];
  const what = `The certificate for ${where}`;
  const expiry = judgeExpiry(
    what,
    certificate,
    now,
    'Renew the certificate on that machine (docs/admin/tls.md).',
  );
  const dates = expiry.level === 'ok' ? [] : [expiry];
  if (distrust === undefined || expiry.level === 'error') return dates;
  const ca = config.tls?.ca === undefined ? undefined : await readFile(config.tls.ca).catch(() => undefined);
  const second = ca && (await network.connect({ ...endpoint, ca }));
  const isPrivate = second && !(second instanceof Unavailable) && second.distrust === undefined;
  return [
    ...dates,
    isPrivate
      ? warning(
          'CERTIFICATE_PRIVATE',
          `${what} was issued by your own certificate authority (CA).`,
          'Install the CA certificate on every device, or use "acme" (docs/admin/tls.md).',
        )
      : failure(
          'CERTIFICATE_UNTRUSTED',
          `${what} is not trusted (${distrust}).`,
          'Install a certificate for this name, including its chain (docs/admin/tls.md). ' +
            'If your devices trust a private CA, set NODE_EXTRA_CA_CERTS to its certificate file.',
        ),
  ];
}

function judgeService(
  where: string,
  { status, ping }: WebResponse,
  { config, record }: CheckContext,
): Finding[] {
  const advice = "Correct the DNS record or the proxy's target.";
  if (!ping && status < 500)
    return [
      failure('URL_OTHER_SERVICE', `${where} does not appear to be Holdfast (HTTP ${status}).`, advice),
    ];
  // A node that is not ready may not know its cluster yet.
  if (!ping?.ready)
    return [
      failure(
        'URL_NOT_READY',
        `${where} responds, but is not ready to serve requests.`,
        'Run "holdfast doctor" on the server behind that address.',
      ),
    ];
  const expected = config.cluster ? record?.clusterId && publicClusterId(record.clusterId) : '';
  if (expected === undefined)
    return [skipped(`Cluster identity of ${where}`, 'this node has not joined the cluster yet')];
  return ping.clusterId === expected
    ? []
    : [failure('URL_OTHER_SERVICE', `${where} belongs to a different Holdfast workspace.`, advice)];
}
