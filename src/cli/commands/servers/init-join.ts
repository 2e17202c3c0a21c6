import { isIP } from 'node:net';
import { InvalidArgumentError, type Command } from 'commander';
import type { NodeFlags } from '../../../operations/setup/node-settings.js';
import { act, examples } from '../../session/command.js';
import type { JoinFlags } from './run-setup.js';

export function addSetupCommands(program: Command): void {
  withNodeOptions(program.command('init'))
    .description('create a cluster with this machine as its first node; existing data is kept')
    .option(
      '--url <url>',
      'the public URL of the workspace; for an https:// URL, the server gets a certificate automatically through ACME',
    )
    .option(
      '--serve-dns',
      "let the nodes answer DNS for the URL's host name, so that nobody is sent to a dead machine",
    )
    .option('--acme-email <address>', 'your contact email for the certificate authority (CA)')
    .option(
      '--acme-directory <url>',
      "the ACME directory of a CA other than Let's Encrypt (env: HOLDFAST_ACME_DIRECTORY)",
    )
    .option('--acme-ca <file>', 'the CA certificate to trust when connecting to the ACME directory')
    .option('--await-restore', "don't accept requests until a backup has been restored")
    .addHelpText(
      'after',
      examples(
        'holdfast init --address alpha.example --url https://chat.example.org --serve-dns',
        'holdfast init --address 127.0.0.1 --url http://localhost:8080 --dir alpha',
      ),
    )
    .action(
      act<NodeFlags>(async (session, _, flags) => (await import('./run-setup.js')).runInit(session, flags)),
    );

  withNodeOptions(program.command('join'))
    .description('add this machine to a cluster as a new node')
    .argument(
      '[token]',
      'a join token, or - for standard input; to create one, run "node token" on a running node',
    )
    .option('--token-file <file>', 'read the token from a file')
    .option('--replace <node>', 'replace this failed node')
    .option(
      '--after-recovery',
      'join a cluster that was rebuilt with "recover"; the old data on this machine is moved aside',
    )
    .addHelpText(
      'after',
      examples(
        'holdfast join TOKEN --address beta.example',
        'holdfast join --token-file token.txt --address zeta.example --replace beta',
      ),
    )
    .action(
      act<JoinFlags>(async (session, [token], flags) =>
        (await import('./run-setup.js')).runJoin(session, token, flags),
      ),
    );
}

function withNodeOptions(command: Command): Command {
  return command
    .requiredOption(
      '--address <host>',
      'the address that other nodes use to reach this machine; use HOST:PORT if the Raft port is not 9888',
    )
    .option(
      '--dir <folder>',
      'store config.json and the data in this folder, instead of using the installed system service',
    )
    .option('--node-id <id>', "the node's ID (default: derived from its address)")
    .option('--site <name>', "the node's data center or zone")
    .option(
      '--public-address <ip>',
      "this machine's public IP address, if the nodes answer DNS and it is behind NAT; can be repeated",
      ipAddresses,
    )
    .option('--host <address>', 'the listen address for client connections')
    .option('--raft-host <address>', 'the listen address for connections from other nodes')
    .option('--port <number>', 'the gRPC port (default: 8888)', portNumber)
    .option(
      '--web-port <number>',
      "the web port (default: the URL's port, or 8080 behind a proxy)",
      portNumber,
    )
    .option(
      '--peer-port <number>',
      'the port for requests between nodes; separate from the Raft port (default: 9889)',
      portNumber,
    )
    .option('--acme-http-port <number>', 'the port for ACME challenges (default: 80)', portNumber)
    .option('--cert <file>', 'serve clients with this TLS certificate, instead of getting one through ACME')
    .option('--key <file>', 'the private key of the certificate given with "--cert"')
    .option(
      '--proxy <address>',
      'the IP address or network of a reverse proxy that provides TLS; can be repeated',
      (value: string, previous: readonly string[] | undefined) => [...(previous ?? []), value],
    );
}

function ipAddresses(text: string, previous: readonly string[] = []): string[] {
  if (isIP(text) !== 0) return [...previous, text];
  throw new InvalidArgumentError('Use an IP address without a port, such as 203.0.113.7.');
}

export function portNumber(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError('Use a whole number up to 65535.');
}
