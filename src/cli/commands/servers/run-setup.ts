import { createReadStream } from 'node:fs';
import { programName } from '../../../platform/text/program-name.js';
import { serverWords } from '../../../platform/text/server-words.js';
import { shellWord } from '../../../platform/text/shell-word.js';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { ProvideError } from '../../../platform/tools/provide-etcd.js';
import type { Config } from '../../../config/config.js';
import { serveExitStatus } from '../../../process/exit-status.js';
import type { NodeFlags } from '../../../operations/setup/node-settings.js';
import { NodeSetup, type SetupOptions } from '../../../operations/setup/node-setup.js';
import { SystemService } from '../../../operations/setup/system-service.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { CliSession } from '../../session/session.js';
import { describeOwnRecords } from './own-records.js';
import { createOwnerLink } from './owner-link.js';
import { startService } from './start-service.js';

export type JoinFlags = NodeFlags & {
  readonly tokenFile?: string;
  readonly replace?: string;
  readonly afterRecovery?: boolean;
};

const maxTokenLength = 65_536;

export async function runInit(session: CliSession, flags: NodeFlags): Promise<void> {
  await withSetup(session, flags, async (options) => {
    const setup = await NodeSetup.inspect(options);
    const { initNode } = await import('../../../operations/setup/init-node.js');
    const config = await initNode(setup);
    await startService(setup, config.awaitRestore ? 'running' : 'serving');
    const link = config.awaitRestore ? undefined : await offerOwnership(setup, config);
    const { lines, json } = await describe(setup, config);
    const words = serverWords(flags.dir === undefined ? undefined : setup.configPath, undefined);
    if (link !== undefined) lines.push('Open this link to become the owner:', `  ${link}`);
    if (config.awaitRestore)
      lines.push(
        "The node won't accept requests until you restore a backup:",
        `  ${programName()} restore FILE ${shellWord(setup.configPath)}`,
      );
    lines.push(
      'To add machines, create a token here, then run "join" on each machine:',
      `  ${programName()} node token${words}`,
      `  ${programName()} join TOKEN --address NAME${flags.dir === undefined ? '' : ' --dir FOLDER'}`,
    );
    session.output.print(lines.join('\n'), { ...json, owner_link: link ?? null });
  });
}

export async function runJoin(
  session: CliSession,
  argument: string | undefined,
  flags: JoinFlags,
): Promise<void> {
  const token = await readToken(argument, flags.tokenFile);
  await withSetup(session, flags, async (options) => {
    if (flags.afterRecovery)
      await (await import('../../../operations/setup/leave-cluster.js')).leaveCluster(options, token);
    const setup = await NodeSetup.inspect(options);
    const { joinNode } = await import('../../../operations/setup/join-node.js');
    const config = await joinNode(setup, token, flags.replace);
    await startService(setup, 'serving');
    const { lines, json } = await describe(setup, config, flags.replace);
    session.output.print(lines.join('\n'), json);
    if (flags.replace !== undefined)
      session.output.note(
        'Once this node is a voting member, the cluster rotates its certificate authority (CA). This locks out the old machine and revokes all join tokens.',
      );
  });
}

async function withSetup(
  session: CliSession,
  flags: NodeFlags,
  work: (options: SetupOptions) => Promise<void>,
): Promise<void> {
  if (flags.dir === '') throw new CliError(exitStatus.usage, '--dir needs a folder name');
  if (flags.dir === undefined && process.getuid?.() !== 0)
    throw new CliError(
      exitStatus.refused,
      'Only root can set up /etc/holdfast. Run this command with sudo, or add --dir FOLDER.',
    );
  try {
    const service = flags.dir === undefined ? await SystemService.find() : undefined;
    await work({ flags, service, env: process.env, note: (line) => session.output.note(line) });
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause;
    const status =
      cause instanceof ProvideError || 'syscall' in cause ? exitStatus.refused : serveExitStatus(cause);
    throw status === undefined ? cause : new CliError(status, cause.message, { cause });
  }
}

async function offerOwnership(setup: NodeSetup, config: Config): Promise<string | undefined> {
  const create = async (): Promise<string | undefined> => createOwnerLink(setup.configPath);
  if (await setup.isRunning()) return create();
  // One node of several may find no majority.
  if (Object.keys((await setup.readMember())?.peers ?? {}).length > 1) return undefined;
  const { runBriefly } = await import('../../../server/run-briefly.js');
  return runBriefly(config, process.env, create);
}

async function describe(
  setup: NodeSetup,
  config: Config,
  replaced?: string,
): Promise<{ readonly lines: string[]; readonly json: object }> {
  const { url = '', acme, tls, insecure, host, webPort, trustedProxies } = config;
  const { node, configPath, folder } = setup;
  const running = await setup.isRunning();
  const lines = [
    `The node ${node.id}${url && ` of ${url}`} is ${running ? 'running' : 'set up'}. Its configuration is ${configPath}.`,
  ];
  const dns = await describeOwnRecords(setup, config, replaced);
  lines.push(...dns.lines);
  if (acme && !config.dns)
    lines.push(
      `Point the DNS name ${acme.name} at this machine. The certificate is requested through port ${acme.httpPort}.`,
    );
  else if (insecure && !tls && !acme)
    lines.push("The node's client ports don't use TLS, so others on the network can read the traffic.");
  const { port, protocol } = new URL(url || `http://localhost:${webPort}`);
  const urlPort = Number(port) || (protocol === 'https:' ? 443 : 80);
  const isHidden = acme !== undefined && /^(localhost$|127\.|::1$)/.test(host);
  if (trustedProxies.length === 0 && (webPort !== urlPort || isHidden))
    lines.push(
      `The node listens on ${host}, port ${webPort}. If the public URL points somewhere else, run this command again with --host or --web-port.`,
    );
  const asUser = setup.options.service ? 'runuser -u holdfast -- ' : '';
  if (!running) lines.push('Start it:', `  ${asUser}${programName()} serve ${shellWord(configPath)}`);
  return {
    lines,
    json: {
      node_id: node.id,
      address: node.address,
      url,
      config: configPath,
      data: folder,
      running,
      ...dns.json,
    },
  };
}

async function readToken(argument: string | undefined, file: string | undefined): Promise<string> {
  if (argument !== undefined && file !== undefined)
    throw new CliError(exitStatus.usage, 'specify either a token or --token-file, not both');
  if (argument !== undefined && argument !== '-') return argument;
  const missing = new CliError(
    exitStatus.usage,
    `A join token is required. To create one, run "${programName()} node token" on a running node.`,
  );
  if ((argument ?? file) === undefined && process.stdin.isTTY) throw missing;
  const source = file === undefined || file === '-' ? process.stdin : createReadStream(file);
  let text = '';
  try {
    for await (const chunk of source) {
      text += String(chunk);
      if (text.length > maxTokenLength || (source === process.stdin && process.stdin.isTTY)) break;
    }
  } catch (cause) {
    throw new CliError(exitStatus.usage, `${file ?? 'the token'} cannot be read: ${whyUnreadable(cause)}`, {
      cause,
    });
  }
  if (text.trim() === '') throw missing;
  return text.trim();
}
