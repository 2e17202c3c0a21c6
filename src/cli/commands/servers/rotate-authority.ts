import { setTimeout as sleep } from 'node:timers/promises';
import { Code, ConnectError, createClient, type Client } from '@connectrpc/connect';
import type { Command } from 'commander';
import {
  AuthorityService,
  RotationStep,
  type GetAuthorityResponse,
} from '../../../api/holdfast/internal/v1/authority_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { programName } from '../../../platform/text/program-name.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { Output } from '../../output/output.js';
import { withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import { withOperatorSocket } from '../../session/operator-service.js';

const request = { timeoutMs: 30_000 };
/** Milliseconds between polls, and for which this node may be silent before that is said. A restart is usually shorter. */
const pollInterval = 1_000;
const reportAfter = 15_000;
/** Milliseconds without a response after which the command ends. A large member takes minutes to restart. */
const maxSilence = 300_000;

const stepLines = {
  [RotationStep.TRUST]: 'Step 1 of 3: adding the new CA to each node in turn.',
  [RotationStep.REISSUE]: 'Step 2 of 3: issuing new certificates to the nodes.',
  [RotationStep.DISTRUST]: 'Step 3 of 3: removing the old CA from each node in turn.',
};

export function addRotateAuthority(node: Command): void {
  withServerOptions(node.command('rotate-authority'))
    .description(
      "replace the cluster's certificate authority (CA) now, and wait until the change is complete",
    )
    .addHelpText('after', examples('holdfast node rotate-authority'))
    .action(
      act<ServerOptions>(async ({ options: global, output }, _, options) => {
        const refusal =
          'The certificate authority (CA) can only be rotated on a cluster node. Run this command there, without --as and --server.';
        await withOperatorSocket({ ...options, ...global }, refusal, async (transport) =>
          rotate(createClient(AuthorityService, transport), output),
        );
      }),
    );
}

async function rotate(client: Client<typeof AuthorityService>, output: Output): Promise<void> {
  try {
    const { refusal } = await client.rotateAuthority({}, request);
    if (refusal !== '') throw new CliError(exitStatus.refused, printable(refusal));
    const { fingerprint, members } = await followRotation(client, output, () => false);
    const nodes = printable(members.join(', '));
    const line = `Replaced the certificate authority (CA) on ${nodes}, and revoked all join tokens.`;
    output.print(line, { fingerprint, members });
    output.note(
      `If a machine or disk was stolen, also run "${programName()} admin rotate-secrets" (docs/admin/security.md).`,
    );
  } catch (cause) {
    if (!(cause instanceof ConnectError)) throw cause;
    const status =
      cause.code === Code.Unavailable || cause.code === Code.DeadlineExceeded
        ? exitStatus.unreachable
        : exitStatus.refused;
    const hint =
      'If the rotation has started, it continues automatically. Run this command again once the nodes are healthy.';
    throw new CliError(status, printable(cause.rawMessage), { cause, hint });
  }
}

/** Reports the progress, and resolves when the rotation has ended or `shouldStop` holds. */
export async function followRotation(
  client: Client<typeof AuthorityService>,
  output: Output,
  shouldStop: (state: GetAuthorityResponse) => boolean,
): Promise<GetAuthorityResponse> {
  const said = new Set<string>();
  const say = (line: string): void => {
    if (!said.has(line)) output.note(line);
    said.add(line);
  };
  let lastResponse = performance.now();
  for (; ; await sleep(pollInterval)) {
    const state = await client.getAuthority({}, request).catch((error: unknown) => {
      const silence = performance.now() - lastResponse;
      if (silence > maxSilence) throw error;
      if (silence > reportAfter) say('Waiting for this node to reconnect to a majority of the cluster.');
    });
    if (!state) continue;
    if (state.step === RotationStep.UNSPECIFIED || shouldStop(state)) return state;
    lastResponse = performance.now();
    say('Waiting for the cluster to rotate its certificate authority (CA).');
    if (state.members.length < 3)
      say('With fewer than three nodes, the workspace is briefly unavailable each time etcd restarts.');
    say(stepLines[state.step]);
    if (state.waiting !== '') say(printable(state.waiting));
  }
}
