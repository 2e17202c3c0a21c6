import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError, createClient, type Client, type Transport } from '@connectrpc/connect';
import { Option, type Command } from 'commander';
import { AuthorityService, RotationStep } from '../../../api/holdfast/internal/v1/authority_pb.js';
import { JoinTokenService, type JoinTokenInfo } from '../../../api/holdfast/internal/v1/join_token_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { retry } from '../../../platform/retry/retry.js';
import { programName } from '../../../platform/text/program-name.js';
import { duration } from '../../arguments/duration.js';
import { countFrom1 } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { localTime, table } from '../../output/lines.js';
import type { Output } from '../../output/output.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { withOperatorSocket } from '../../session/operator-service.js';
import { followRotation } from './rotate-authority.js';

type TokenClient = Client<typeof JoinTokenService>;
type TokenOptions = ServerOptions & {
  readonly ttl?: number;
  readonly uses?: number;
  readonly list?: boolean;
  readonly revoke?: string;
};

/** Milliseconds for one request, and for waiting until a starting node serves. */
const timeoutMs = 15_000;
const maxUint32 = 2 ** 32 - 1;

class TokenRefusal extends CliError {}

export function addTokenCommand(node: Command): void {
  withServerOptions(node.command('token'))
    .description('create a token that lets machines join the cluster')
    .option('--ttl <time>', 'how long the token is valid, such as 30m, 8h or 2d (default: 2h)', duration)
    .option('--uses <count>', 'how many machines can use the token (default: 6)', countFrom1)
    .addOption(new Option('--list', 'list active tokens').conflicts(['ttl', 'uses', 'revoke']))
    .addOption(
      new Option('--revoke <id>', 'revoke a token, given its ID or the token itself').conflicts([
        'ttl',
        'uses',
      ]),
    )
    .addHelpText(
      'after',
      examples(
        'holdfast node token',
        'holdfast node token --uses 1 --ttl 10m',
        'holdfast node token --list',
        'holdfast node token --revoke 3f9c2a71b0de',
      ),
    )
    .action(
      act<TokenOptions>(async ({ options: global, output }, _, options) => {
        const refusal =
          'Join tokens can only be managed on a cluster node. Run this command there, without --as and --server.';
        await withOperatorSocket({ ...options, ...global }, refusal, async (transport) => {
          const client = createClient(JoinTokenService, transport);
          if (options.list) await list(client, output);
          else if (options.revoke === undefined)
            await aroundRotation(transport, output, async () => create(client, output, options));
          else await revoke(client, output, options.revoke);
        });
      }),
    );
}

/** A cluster makes no token while it rotates its authority, which a removal may just have caused. */
async function aroundRotation(
  transport: Transport,
  output: Output,
  work: () => Promise<void>,
): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof TokenRefusal)) throw error;
    const client = createClient(AuthorityService, transport);
    const { step, waiting } = await followRotation(client, output, (state) => state.waiting !== '');
    if (step !== RotationStep.UNSPECIFIED)
      throw new CliError(
        exitStatus.refused,
        `Machines can't join while the certificate authority (CA) is being rotated. ${printable(waiting)}`,
      );
    await work();
  }
}

async function create(
  client: TokenClient,
  output: Output,
  { ttl = 2 * 3_600_000, uses = 6 }: TokenOptions,
): Promise<void> {
  const request = { lifetimeSeconds: ttl / 1_000, maxUses: Math.min(uses, maxUint32) };
  const { token, info } = await ask(async () => client.createJoinToken(request, { timeoutMs }));
  if (!info) throw new Error("the server's response has no token details");
  output.print(token, { token, ...tokenJson(info) });
  output.note(
    `This token (ID ${info.id}) lets ${uses === 1 ? 'one machine' : `${uses} machines`} join until ${localTime(info.expireTime)}. Keep it secret, because any machine that joins gets a copy of all your data.\n` +
      `On each new machine, run: ${programName()} join TOKEN --address HOST`,
  );
}

async function list(client: TokenClient, output: Output): Promise<void> {
  const { tokens } = await ask(async () => client.listJoinTokens({}, { timeoutMs }));
  const rows = tokens.map(({ id, expireTime, uses, maxUses, pendingNodes }) => [
    id,
    localTime(expireTime),
    `${uses} of ${maxUses}`,
    pendingNodes.join(', '),
  ]);
  const text =
    rows.length > 0
      ? table([['id', 'expires', 'used', 'not started yet'], ...rows])
      : 'The cluster has no active tokens.';
  output.print(text, { tokens: tokens.map(tokenJson) });
}

async function revoke(client: TokenClient, output: Output, typed: string): Promise<void> {
  const id = await idOf(typed.trim());
  const { info } = await ask(async () => client.revokeJoinToken({ id }, { timeoutMs }));
  if (!info) throw new Error("the server's response has no token details");
  const ended = info.pendingNodes.length > 0 ? `, so ${info.pendingNodes.join(', ')} can no longer join` : '';
  output.print(`Revoked the token ${id}${ended}.`, tokenJson(info));
  if (info.uses > 0)
    output.note(
      `Nodes that already joined with this token stay in the cluster. To review them, run "${programName()} node list". If any other machine used the token, the cluster will lock it out by rotating the certificate authority (CA).`,
    );
}

async function idOf(typed: string): Promise<string> {
  if (!typed.startsWith('holdfast')) return typed;
  const { parseJoinToken, tokenId } = await import('../../../node/enrolment/join-token.js');
  try {
    return tokenId(parseJoinToken(typed).secret);
  } catch (cause) {
    throw new CliError(exitStatus.usage, (cause as Error).message, { cause });
  }
}

/** A repeated creation can leave a token whose secret nobody has, which is harmless. */
async function ask<T extends { readonly refusal: string }>(request: () => Promise<T>): Promise<T> {
  const end = performance.now() + timeoutMs;
  const response = await retry(request, async (cause) => {
    if (!(cause instanceof ConnectError)) throw cause;
    if (cause.code !== Code.Unavailable && cause.code !== Code.DeadlineExceeded)
      throw new CliError(exitStatus.refused, cause.rawMessage, { cause });
    if (performance.now() > end)
      throw new CliError(
        exitStatus.unreachable,
        "This node is still starting, or can't reach a majority of the cluster. Try again, or use another node.",
        { cause },
      );
    await sleep(500);
  });
  if (response.refusal !== '') throw new TokenRefusal(exitStatus.refused, response.refusal);
  return response;
}

function tokenJson({ id, createTime, expireTime, uses, maxUses, pendingNodes }: JoinTokenInfo): object {
  return {
    id,
    create_time: new Date(createTime).toISOString(),
    expire_time: new Date(expireTime).toISOString(),
    uses,
    max_uses: maxUses,
    pending_nodes: pendingNodes,
  };
}
