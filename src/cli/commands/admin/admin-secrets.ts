import { Code, ConnectError, createClient, type Transport } from '@connectrpc/connect';
import type { Command } from 'commander';
import {
  SecretService,
  type RotateSecretsResponse,
  type SecretItem,
} from '../../../api/holdfast/internal/v1/secret_pb.js';
import { printable } from '../../../client/display-text/printable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import type { Output } from '../../output/output.js';
import { commandsOf, type ServerOptions } from '../../session/admin-session.js';
import { act } from '../../session/command.js';
import { askYesOrNo, canAsk } from '../../session/confirmation.js';
import { withOperatorSocket } from '../../session/operator-service.js';
import type { CliSession } from '../../session/session.js';
import { remainingText, replacedText } from './rotation-texts.js';

type Choices = { readonly endSessions: boolean; readonly resetTwoFactor: boolean };

const questions = {
  endSessions:
    'A thief may already be signed in. Signing everyone out ends all sessions and replaces the key for push\nnotifications. Devices then get no notifications or urgent messages until people sign in again.\nSign everyone out?',
  resetTwoFactor:
    'A stolen disk contains the secrets of authenticator apps. After a reset, people sign in with a passkey\nor a recovery code and set up their app again. Anyone who has neither needs help from an admin.\nReset all authenticator apps?',
};

export function addRotateSecretsCommand(admin: Command): void {
  commandsOf(admin)(
    'rotate-secrets',
    'replace the secrets that a stolen disk or backup would expose',
    'rotate-secrets',
    'rotate-secrets --end-sessions --reset-two-factor',
  )
    .option('--end-sessions', 'sign everyone out, and replace the key for push notifications')
    .option('--no-end-sessions', 'skip the prompt, and keep everyone signed in')
    .option('--reset-two-factor', 'make everyone set up their authenticator app again')
    .option('--no-reset-two-factor', "skip the prompt, and keep everyone's authenticator app")
    .action(
      act<ServerOptions & Partial<Choices>>(async (session, _, options) => {
        const refusal =
          "Secrets can only be rotated on a server's machine. Run this command there, without --as and --server.";
        await withOperatorSocket({ ...options, ...session.options }, refusal, async (transport) => {
          const choices = await choose(session, options);
          session.output.note('Replacing the secrets…');
          await print(session.output, await rotate(transport, choices));
        });
      }),
    );
}

async function choose(session: CliSession, given: Partial<Choices>): Promise<Choices> {
  const decide = async (name: keyof Choices) =>
    given[name] ?? (canAsk(session) && (await askYesOrNo(`\n${questions[name]}`)));
  return { endSessions: await decide('endSessions'), resetTwoFactor: await decide('resetTwoFactor') };
}

async function rotate(transport: Transport, choices: Choices): Promise<RotateSecretsResponse> {
  const stop = new AbortController();
  const interrupt = () => stop.abort();
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    return await createClient(SecretService, transport).rotateSecrets(choices, { signal: stop.signal });
  } catch (error) {
    const cause = ConnectError.from(error);
    const paging = choices.endSessions
      ? ', and some devices may already have stopped getting urgent messages'
      : '';
    const advice = `The rotation is not complete${paging}. Run the same command again.`;
    if (stop.signal.aborted) throw new CliError(exitStatus.interrupted, `Interrupted. ${advice}`, { cause });
    const status = cause.code === Code.FailedPrecondition ? exitStatus.refused : exitStatus.unreachable;
    throw new CliError(status, `${advice} Cause: ${printable(cause.rawMessage)}`, { cause });
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  }
}

async function print(output: Output, response: RotateSecretsResponse): Promise<void> {
  const { allSecrets } = await import('../../../features/features.js');
  const described = (items: readonly SecretItem[], textOf: typeof replacedText) =>
    items.map((item) => ({
      id: item.id,
      count: item.count,
      names: item.names,
      message: textOf(item, allSecrets),
    }));
  const replaced = described(response.replaced, replacedText);
  const remaining = described(response.remaining, remainingText);
  const section = (title: string, items: typeof replaced) =>
    items.length === 0 ? [] : [[title, ...items.map(({ message }) => `- ${message}`)].join('\n')];
  const text = [...section('Done:', replaced), ...section('Still to do:', remaining)].join('\n\n');
  output.print(text, { replaced, remaining });
}
