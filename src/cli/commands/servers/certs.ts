import { resolve } from 'node:path';
import type { Command } from 'commander';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { jsonLine } from '../../errors/json-line.js';
import { table } from '../../output/lines.js';
import { examples, wantsJson } from '../../session/command.js';
import { addPublicCertsCommands } from './public-certs.js';

type Options = {
  readonly dir: string;
  readonly nodes?: readonly string[];
  readonly days: number;
};

type Certs = typeof import('../../../cluster/certs/certificate-folder.js');
type Outcome = { readonly line: string; readonly json: object };

const defaultFolder = 'certs';
/** Days before the expiry from which a certificate is marked. */
const soon = 30;

/** Loads the module for certificates on demand, because other commands do not need it. */
function working(make: (certs: Certs, args: readonly string[], options: Options) => Promise<Outcome>) {
  return async (...received: unknown[]): Promise<void> => {
    const command = received.at(-1) as Command;
    const certs = await import('../../../cluster/certs/certificate-folder.js');
    const args = command.processedArgs.flat().filter((one) => one !== undefined) as string[];
    try {
      const { line, json } = await make(certs, args, command.opts<Options>());
      process.stdout.write(`${wantsJson(command) ? jsonLine(json) : line}\n`);
    } catch (cause) {
      if (!(cause instanceof certs.CertificateError)) throw cause;
      throw new CliError(exitStatus.refused, cause.message, { cause });
    }
  };
}

function state(until: Date): string {
  const days = Math.floor((until.getTime() - Date.now()) / 86_400_000);
  if (until.getTime() <= Date.now()) return 'EXPIRED';
  return days < soon ? `only ${days} days left` : `${days} days left`;
}

export function addCertsCommand(program: Command): void {
  const certs = program.command('certs').description('create and renew TLS certificates');
  const days: [string, string, typeof wholeNumber, number] = [
    '--days <count>',
    'days until the certificates expire',
    wholeNumber,
    730,
  ];
  const dir: [string, string, string] = ['--dir <folder>', 'the certificate folder', defaultFolder];

  certs
    .command('init')
    .description('create a private certificate authority (CA) and a certificate for each node')
    .requiredOption(
      '--nodes <host...>',
      "each node's host name or IP address; put spaces between nodes, and commas between addresses of the same node",
    )
    .option(...dir)
    .option(...days)
    .addHelpText(
      'after',
      examples(
        'holdfast certs init --nodes alpha.example beta.example gamma.example',
        'holdfast certs init --dir /root/certs --nodes alpha.example,10.0.0.1 beta.example,10.0.0.2',
      ),
    )
    .action(
      working(async ({ CertificateFolder }, _args, options) => {
        const folder = new CertificateFolder(resolve(options.dir));
        const made = await folder.init((options.nodes ?? []).map(namesIn), options.days);
        const line =
          `${made.length + 1} certificates are in ${folder.path}.\n` +
          'Give each node its own .pem and .key files and a copy of ca.pem. Set their paths under "tls" in the node\'s configuration. Clients also need ca.pem.\n' +
          "Keep ca.key secret, and don't copy it to any node. Anyone who has it can impersonate a node.";
        return { line, json: { authority: folder.authorityPath, nodes: made } };
      }),
    );

  certs
    .command('node')
    .description('create a certificate for an additional node')
    .argument(
      '<name...>',
      "the node's host names and IP addresses; the first one is used to name the certificate files",
    )
    .option(...dir)
    .option(...days)
    .addHelpText('after', examples('holdfast certs node zeta.example 10.0.0.6'))
    .action(
      working(async ({ CertificateFolder }, args, options) => {
        const made = await new CertificateFolder(resolve(options.dir)).addNode(
          args.flatMap(namesIn),
          options.days,
        );
        return { line: `${made.certificate}\n${made.key}`, json: made };
      }),
    );

  certs
    .command('show')
    .description('list certificates and when they expire')
    .argument('[file...]', 'PEM certificate files (default: all certificates in the folder)')
    .option(...dir)
    .addHelpText('after', examples('holdfast certs show', 'holdfast certs show /etc/holdfast/alpha.pem'))
    .action(
      working(async ({ CertificateFolder, readFacts, dateOf }, files, options) => {
        const facts =
          files.length > 0
            ? await Promise.all(files.map(readFacts))
            : await new CertificateFolder(resolve(options.dir)).list();
        const rows = facts.map(({ path, authority, names, until }) => [
          path,
          authority ? 'authority' : names.join(', '),
          dateOf(until),
          state(until),
        ]);
        return {
          line: table([['file', 'of', 'until', ''], ...rows]),
          json: { certificates: facts },
        };
      }),
    );

  addPublicCertsCommands(certs);
}

function namesIn(text: string): string[] {
  return text.split(',');
}
