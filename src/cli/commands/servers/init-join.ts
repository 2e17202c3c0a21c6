import { InvalidArgumentError } from 'commander';
import type { Command } from 'commander';
import type { NodeFlags } from '../../../server/setup/node-settings.js';
import { act, examples } from '../../session/command.js';
import type { JoinFlags } from './run-setup.js';

export function addSetupCommands(program: Command): void {
  withNodeOptions(program.command('init'))
    .description("make this machine the first node of a cluster, with its single server's data if it has any")
    .option('--url <url>', 'the address that people open; https:// gets a certificate by ACME')
    .option('--acme-email <address>', 'where the certificate authority can reach you')
    .option('--acme-directory <url>', "another authority than Let's Encrypt (or HOLDFAST_ACME_DIRECTORY)")
    .option('--acme-ca <file>', "who signed that directory's own certificate")
    .option('--await-restore', 'serve nothing until a backup is restored')
    .addHelpText(
      'after',
      examples(
        'holdfast init --address alpha.example --url https://chat.example.org',
        'holdfast init --address 127.0.0.1 --url http://localhost:8080 --dir alpha',
      ),
    )
    .action(
      act<NodeFlags>(async (session, _, flags) => (await import('./run-setup.js')).runInit(session, flags)),
    );

  withNodeOptions(program.command('join'))
    .description('make this machine a further node of a cluster')
    .argument('[token]', 'from "node token" on a running node; - reads standard input')
    .option('--token-file <file>', 'read the token from a file')
    .option('--replace <node>', 'take the place of this dead node')
    .option('--after-recovery', "first move this machine's node of the lost cluster aside")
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
      'where other nodes reach this machine; HOST:PORT for another Raft port than 9888',
    )
    .option('--dir <folder>', 'keep config.json and the data here, instead of using the installed service')
    .option('--node-id <id>', "the node's name; by default from its address")
    .option('--site <name>', 'its data centre or zone')
    .option('--host <address>', 'where it listens for clients')
    .option('--raft-host <address>', 'where it listens for other nodes')
    .option('--port <number>', 'the gRPC port; by default 8888', portNumber)
    .option('--web-port <number>', "the web port; by default the URL's, and 8080 behind a proxy", portNumber)
    .option('--peer-port <number>', 'the second port between nodes; by default 9889', portNumber)
    .option('--acme-http-port <number>', "the port for ACME's challenges; by default 80", portNumber)
    .option('--cert <file>', 'your own certificate for clients, instead of ACME')
    .option('--key <file>', 'its private key')
    .option(
      '--proxy <address>',
      'the IP address or network of a reverse proxy that provides TLS; can be repeated',
      (value: string, previous: readonly string[] | undefined) => [...(previous ?? []), value],
    );
}

export function portNumber(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError('It must be a whole number up to 65535.');
}
