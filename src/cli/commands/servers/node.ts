import { statSync } from 'node:fs';
import type { Command } from 'commander';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { programName } from '../../../platform/text/program-name.js';
import type { LocalConfigRequest } from '../../../config/local-config.js';
import type {
  ClusterSetup,
  MembershipChanges,
  MemberHealth,
} from '../../../operations/operator/membership-command.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { jsonLine } from '../../errors/json-line.js';
import { table } from '../../output/lines.js';
import { openSocket, withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { askYesOrNo, canAsk } from '../../session/confirmation.js';
import { addDnsCommand } from './node-dns.js';
import { addLostMessages } from './node-lost-messages.js';
import { addMaintenanceCommand } from './node-maintenance.js';
import { addStepDownCommand } from './node-step-down.js';
import { addTokenCommand } from './node-token.js';
import { removalAdvice, shrinkWarning } from './removal-advice.js';
import { addRotateAuthority } from './rotate-authority.js';

type Options = ServerOptions & { readonly json?: boolean; readonly yes?: boolean };

const configured = '--config config_distributed.json --node-id node1';

function show(members: readonly MemberHealth[]): string {
  const rows = members.map(({ id, name, address, learner, started, up }) => [
    name || '(not started yet)',
    address,
    learner ? 'learner' : 'voter',
    up ? 'up' : started ? 'down' : 'not started',
    id,
  ]);
  return table(
    [['node', 'Raft', 'kind', 'state', 'member ID'], ...rows].map((row) =>
      row.map((cell) => printable(cell)),
    ),
  );
}

/** A member that has not started yet has no name, so its address is needed to remove it. */
async function unstarted(membership: MembershipChanges): Promise<string> {
  const waiting = (await membership.health()).filter(({ name }) => name === '');
  return waiting
    .map(({ address }) => ` To remove the member that has not started yet, use its address, ${address}.`)
    .join('');
}

/** The configuration can also stand before the arguments. Throws CliError. */
function splitArguments(
  command: Command,
  config: string | undefined,
): { readonly configPath: string | undefined; readonly args: readonly string[] } {
  const { args: words, registeredArguments: declared } = command;
  const [first = ''] = words;
  const isFile =
    /\/|\.jsonc?$/.test(first) ||
    (words.length > 1 && statSync(first, { throwIfNoEntry: false })?.isFile() === true);
  const hasConfig = config === undefined && (words.length > declared.length || isFile);
  const args = words.slice(hasConfig ? 1 : 0);
  if (args.length > declared.length || args.length < declared.filter(({ required }) => required).length)
    throw new CliError(exitStatus.usage, `usage: ${programName()} node ${command.name()} ${command.usage()}`);
  return { configPath: hasConfig ? first : config, args };
}

/** A member without a certificate could never start. */
function useJoin(option: string): CliError {
  const program = programName();
  return new CliError(
    exitStatus.refused,
    `Nodes join this cluster with a token. Run "${program} node token" here, then "${program} join TOKEN --address NAME${option}" on the new machine.`,
  );
}

/** `note`: for standard error. */
type Outcome = { readonly line: string; readonly json: object; readonly note?: string | undefined };

/** Runs an action for the node on this machine, and prints its outcome. */
function locally(
  act: (request: LocalConfigRequest, args: readonly string[], options: Options) => Promise<Outcome>,
) {
  return async (...received: unknown[]): Promise<void> => {
    const command = received.at(-1) as Command;
    const options = command.optsWithGlobals<Options>();
    const { config, nodeId, json } = options;
    const { configPath, args } = splitArguments(command, config);
    const { isExpectedFailure } = await import('../../../operations/operator/membership-command.js');
    const { ConfigError } = await import('../../../config/config.js');
    try {
      const outcome = await act({ configPath, nodeId, env: process.env }, args, options);
      process.stdout.write(`${json ? jsonLine(outcome.json) : outcome.line}\n`);
      if (outcome.note !== undefined && !json) process.stderr.write(`${outcome.note}\n`);
    } catch (error) {
      if (error instanceof ConfigError) throw new CliError(exitStatus.usage, error.message, { cause: error });
      if (isExpectedFailure(error)) throw new CliError(exitStatus.refused, error.message, { cause: error });
      throw error;
    }
  };
}

/** Runs an action on the members through the node on this machine. */
function through(
  act: (
    membership: MembershipChanges,
    args: readonly string[],
    setup: ClusterSetup,
    options: Options,
    request: LocalConfigRequest,
  ) => Promise<Outcome>,
) {
  return locally(async (request, args, options) => {
    const { withMembership } = await import('../../../operations/operator/membership-command.js');
    return withMembership(request, (membership, setup) => act(membership, args, setup, options, request));
  });
}

/** Scripts have always removed nodes without a question, so only a person who watches the output is asked. */
async function warnOfShrinking(which: string, warning: string, options: Options): Promise<void> {
  if (options.json) return;
  process.stderr.write(`Warning: ${warning}\n`);
  if (options.yes || !canAsk({ options }) || !process.stdout.isTTY) return;
  if (!(await askYesOrNo(`Remove ${printable(which)} anyway?`)))
    throw new CliError(exitStatus.refused, 'Canceled. Nothing was changed.');
}

/** Whether the node serves requests, and reports itself as a healthy voter. */
async function isBack({ configPath, nodeId }: LocalConfigRequest): Promise<boolean> {
  const { client, close } = await openSocket({ config: configPath, nodeId });
  try {
    await AdminClient.of(client).settings();
    const status = await client.status();
    const own = status.nodes.find(({ id }) => id === status.nodeId);
    return own?.health === 'healthy' && own.role !== 'learner';
  } finally {
    await close();
  }
}

async function repair(request: LocalConfigRequest): Promise<Outcome> {
  const { repairNode } = await import('../../../operations/operator/repair-command.js');
  const { nodeId, state } = await repairNode(request, async () => isBack(request).catch(() => false));
  const lines = {
    repaired: `${nodeId} has copied its data from the other nodes and is a voting member again.`,
    repairing: `The repair of ${nodeId} continues in the background. "${programName()} status" shows its progress.`,
    requested: `${nodeId} is not running. When you start it, it will copy its data from the other nodes.`,
  };
  return { line: lines[state], json: { node_id: nodeId, state } };
}

export function addNodeCommands(program: Command): void {
  const node = program.command('node').description("manage a cluster's nodes; run this on one of them");
  const command = (name: string, description: string, example: string) =>
    withServerOptions(node.command(name))
      .description(description)
      .allowExcessArguments()
      .addHelpText('after', examples(`holdfast node ${example}`));

  addTokenCommand(node);
  addDnsCommand(node);
  addRotateAuthority(node);
  addLostMessages(node);
  addMaintenanceCommand(node);
  addStepDownCommand(node);

  command('list', "list the cluster's nodes", 'list').action(
    through(async (membership) => {
      const members = await membership.health();
      return { line: show(members), json: { members } };
    }),
  );

  command(
    'add',
    'add a node to a cluster that is configured with "peers"',
    `add ${configured} node6 host6:9888`,
  )
    .argument('<new-node>', "the new node's ID")
    .argument('<raft-address>', "the new node's Raft address, as HOST:PORT")
    .action(
      through(async (membership, [id = '', address = ''], { managed }) => {
        if (managed) throw useJoin('');
        const member = await membership.add(id, address);
        const line =
          `${id} can now join. Add it to "peers" in every node's configuration, and start it with an empty data folder:\n` +
          `  ${programName()} serve CONFIG.json --node-id ${id}`;
        return { line, json: { member } };
      }),
    );

  command('remove', 'remove a node from the cluster', 'remove beta')
    .argument('<node>', "the node's ID, Raft address or member ID")
    .option('--yes', "don't ask for confirmation if the cluster would tolerate fewer failures")
    .action(
      through(async (membership, [which = ''], setup, options, request) => {
        const shrinking = shrinkWarning(which, await membership.votersWithout(which));
        if (shrinking) await warnOfShrinking(which, shrinking.before, options);
        // Listed first, because the member that this command uses may be the one that it removes.
        const members = await membership.list();
        const target = members.find(({ id, name, address }) => [id, name, address].includes(which));
        const rest = members.filter((member) => member !== target);
        const { describeRemovedRecords } = await import('./removed-records.js');
        const dns = await describeRemovedRecords(request, target?.name);
        const removed = await membership.remove(which);
        const line = removed
          ? `${which} is no longer a member.${setup.managed ? '' : ' Remove it from "peers" in the configuration of every node.'}`
          : `${which} is not a member.${await unstarted(membership)}`;
        if (!removed) return { line, json: { removed, advice: null, warning: null, dns_records: [] } };
        const advice = removalAdvice(rest, setup);
        const note = shrinking ? `${advice}\nWarning: ${shrinking.after}` : advice;
        const json = { removed, advice, warning: shrinking?.after ?? null, dns_records: dns.json };
        return { line: [line, ...dns.lines].join('\n'), json, note };
      }),
    );

  command('move', 'give a stopped node a new address; run this on another node', 'move beta 10.0.0.9')
    .argument('<node>', "the node's ID")
    .argument('<address>', 'its new IP address or host name; add :PORT if its Raft port changes too')
    .action(
      through(async (membership, [which = '', typed = ''], { managed }) => {
        const member = await membership.move(which, typed);
        const { name, address } = member;
        const note = managed
          ? `On ${name}, set "node.address" to "${address}" in the configuration, and start the node.`
          : `Set ${name} to "${address}" in "peers" on every node. If you use TLS, give ${name} a certificate for that address. Then start it.`;
        return { line: `The cluster now expects ${name} at ${address}.`, json: { member }, note };
      }),
    );

  command('repair', "replace this node's data with a copy from the other nodes", 'repair').action(
    locally(repair),
  );

  command(
    'replace',
    'replace a failed node in a cluster that is configured with "peers"',
    `replace ${configured} node4`,
  )
    .argument('<node>', "the failed node's ID")
    .argument(
      '[raft-address]',
      "the new node's Raft address as HOST:PORT, if it differs from the failed node's",
    )
    .action(
      through(async (membership, [which = '', address], setup, _, request) => {
        if (setup.managed) throw useJoin(` --replace ${which}`);
        const note = removalAdvice(await membership.list(), setup);
        const member = await membership.replace(which, address);
        const line =
          `${which} can now be replaced. Start the new node with an empty data folder. It becomes a voting member once it has caught up:\n` +
          `  ${programName()} serve CONFIG.json --node-id ${which}`;
        const { readLocalConfig } = await import('../../../config/local-config.js');
        const records = readLocalConfig(request).dns
          ? `\nOnce it runs, replace the old machine's DNS records. "${programName()} node dns" lists the changes.`
          : '';
        return { line: line + records, json: { member, advice: note }, note };
      }),
    );
}
