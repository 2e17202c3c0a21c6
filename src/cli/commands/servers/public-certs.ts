import { setTimeout as sleep } from 'node:timers/promises';
import { ConnectError, createClient, type Client } from '@connectrpc/connect';
import type { Command } from 'commander';
import { withPeriod } from '../../../platform/text/with-period.js';
import {
  CertificateService,
  type ListCertificatesResponse,
  type PublicCertificate,
} from '../../../api/holdfast/internal/v1/certificate_pb.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { iso } from '../../json/iso-time.js';
import { localTime } from '../../output/lines.js';
import type { Output } from '../../output/output.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { withOperatorSocket } from '../../session/operator-service.js';

type CertificateClient = Client<typeof CertificateService>;
type Options = ServerOptions & { readonly newAccount?: boolean };
type Work = (
  client: CertificateClient,
  output: Output,
  args: readonly string[],
  options: Options,
) => Promise<void>;

/** All in milliseconds. */
const timeoutMs = 30_000;
const pollInterval = 250;
const renewalTimeout = 300_000;

/** Adds the commands for a server with `acme` to `certs`. */
export function addPublicCertsCommands(certs: Command): void {
  withServerOptions(certs.command('status'))
    .description("show this server's public certificates and the last renewal error")
    .addHelpText('after', examples('holdfast certs status'))
    .action(onServer(showStatus));

  withServerOptions(certs.command('renew'))
    .description('renew a public certificate now with a new key, and wait for the result')
    .argument(
      '[name]',
      "the host name to renew, such as this node's own name (default: the host name in the public URL)",
    )
    .option('--new-account', 'also replace the ACME account, in case its key was stolen')
    .addHelpText('after', examples('holdfast certs renew', 'holdfast certs renew alpha.example'))
    .action(onServer(renew));
}

function onServer(work: Work) {
  return act<Options>(async ({ options: global, output }, args, options) => {
    const refusal = "Run this on the server's machine, without --as and --server.";
    try {
      await withOperatorSocket({ ...options, ...global }, refusal, async (transport) =>
        work(createClient(CertificateService, transport), output, args, options),
      );
    } catch (cause) {
      if (!(cause instanceof ConnectError)) throw cause;
      throw new CliError(exitStatus.unreachable, `The server can't do this right now: ${cause.rawMessage}`, {
        cause,
      });
    }
  });
}

async function list(client: CertificateClient): Promise<ListCertificatesResponse> {
  const response = await client.listCertificates({}, { timeoutMs });
  if (response.certificates.length > 0) return response;
  throw new CliError(
    exitStatus.refused,
    'This server does not obtain certificates automatically, because "acme" is not set in its configuration.',
  );
}

async function showStatus(client: CertificateClient, output: Output): Promise<void> {
  const { certificates, httpError } = await list(client);
  output.print([...certificates.map(describe), httpError].filter(Boolean).join('\n'), {
    certificates: certificates.map(toJson),
    http_error: httpError === '' ? null : httpError,
  });
}

async function renew(
  client: CertificateClient,
  output: Output,
  [given]: readonly string[],
  { newAccount = false }: Options,
): Promise<void> {
  const { certificates, httpError } = await list(client);
  const names = certificates.map((certificate) => certificate.name);
  const host = given?.toLowerCase() ?? names[0] ?? '';
  // The wildcard certificate also covers the zone's own name.
  const covering = [host, `*.${host}`, host.replace(/^[^.]+/, '*')];
  const name = covering.find((one) => names.includes(one)) ?? host;
  const { refusal } = await client.renewCertificate({ name, newAccount }, { timeoutMs });
  if (refusal !== '') throw new CliError(exitStatus.refused, refusal);
  if (httpError !== '') output.note(httpError);
  output.note(`Requesting a certificate for ${name} …`);
  const deadline = performance.now() + renewalTimeout;
  while (performance.now() < deadline) {
    await sleep(pollInterval);
    const state = (await list(client)).certificates.find((certificate) => certificate.name === name);
    if (state?.retryTime) {
      const next = `The server will try again at ${localTime(state.retryTime)}.`;
      throw new CliError(
        exitStatus.refused,
        `Could not get a new certificate for ${name}: ${withPeriod(state.error)} ${next}`,
      );
    }
    if (state?.requested === false) {
      output.print(describe(state), toJson(state));
      return;
    }
  }
  throw new CliError(
    exitStatus.unreachable,
    `There is no new certificate for ${name} yet. The server will keep trying.`,
  );
}

function describe(certificate: PublicCertificate): string {
  const { name, error, retryTime } = certificate;
  return [
    `${name}: ${validityOf(certificate)}`,
    ...(error === '' ? [] : [`  last error: ${error}`]),
    ...(retryTime === 0 ? [] : [`  next attempt: ${localTime(retryTime)}`]),
  ].join('\n');
}

function validityOf({ expireTime, renewTime, requested }: PublicCertificate): string {
  if (expireTime === 0) return 'no certificate yet';
  if (expireTime <= serverClock.time()) return `EXPIRED since ${localTime(expireTime)}`;
  return `valid until ${localTime(expireTime)}, renewal ${requested ? 'requested' : `from ${localTime(renewTime)}`}`;
}

function toJson({
  name,
  shared,
  expireTime,
  renewTime,
  failures,
  error,
  retryTime,
}: PublicCertificate): object {
  const time = (value: number) => (value === 0 ? null : iso(value));
  return {
    name,
    shared,
    expire_time: time(expireTime),
    renew_time: time(renewTime),
    failures,
    error: error === '' ? null : error,
    retry_time: time(retryTime),
  };
}
