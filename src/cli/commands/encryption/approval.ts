import type { Command } from 'commander';
import { deviceStateTexts } from '../../../client-node/encryption-text.js';
import { printable } from '../../../client/display-text/printable.js';
import type { CompareEmoji } from '../../../client/encryption/approval.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { ask, askYesOrNo, canAsk } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { commandsOf, withKeys } from './encryption-action.js';

const forScripts = `
Both devices show seven emoji. Without a terminal, or with "--json", pass the
names that the other device shows as one line on standard input.`;

/** Adds both sides of an approval to `encryption`. */
export function addApprovalCommands(parent: Command): void {
  const command = commandsOf(parent);

  command('request', 'ask one of your other devices to approve this one', 'request')
    .addHelpText('after', forScripts)
    .action(
      withKeys(async ({ session, encryption }) => {
        const { output } = session;
        if ((await encryption.status()).state !== 'ready')
          output.note(
            `Waiting for approval. Open Holdfast on a device that has your keys, or run this there: ${output.commandLine('encryption approve')}`,
          );
        await untilInterrupted(async (signal) => encryption.requestApproval(comparer(session), { signal }));
        output.print(deviceStateTexts.ready, { state: 'ready' });
      }),
    );

  command('approve', 'give your keys to a new device that is waiting for approval', 'approve')
    .argument('[device]', 'the ID of the device, if several are waiting')
    .addHelpText('after', forScripts)
    .action(
      withKeys(async ({ session, client, encryption }, [id]) => {
        const { output } = session;
        const [device, other] = (await encryption.status()).devices.filter(
          ({ requestTime, isCurrent, sessionId }) =>
            requestTime && !isCurrent && sessionId === (id ?? sessionId),
        );
        if (!device) {
          const hint = `On the new device, run this first: ${output.commandLine('encryption request')}`;
          throw new CliError(exitStatus.refused, 'No such device is waiting for approval.', { hint });
        }
        if (other) {
          const hint = `To see their IDs: ${output.commandLine('encryption status')}`;
          throw new CliError(exitStatus.usage, 'Several devices are waiting. Add the ID of one.', { hint });
        }
        const { deviceName = '' } =
          (await client.listSessions()).find((one) => one.id === device.sessionId) ?? {};
        const name = `"${printable(deviceName)}"`;
        output.note(`Approving ${name}. It will be able to read all your encrypted messages.`);
        await untilInterrupted(async (signal) =>
          encryption.approve(device.deviceId, comparer(session), { signal }),
        );
        output.print(`Approved ${name}.`, { approved: device.sessionId });
      }),
    );
}

/** A script has to repeat the other device's emoji, so that no `yes` in a pipe can approve a stranger. */
function comparer(session: CliSession): CompareEmoji {
  return async (emoji, signal) => {
    const shown = emoji.map(({ symbol, name }) => ({ symbol, name }));
    session.output.print(shown.map(({ symbol, name }) => `${symbol}  ${name}`).join('\n'), { emoji: shown });
    if (canAsk(session))
      return askYesOrNo('Does your other device show the same emoji, in the same order?', signal);
    session.output.note("Enter the names of the other device's emoji, on one line.");
    return lettersOf(await ask('', signal)) === lettersOf(shown.map(({ name }) => name).join());
  };
}

function lettersOf(text: string): string {
  return text.toLowerCase().replace(/[^a-z]/g, '');
}

/** Lets Ctrl-C cancel in an orderly way, so that the other device stops waiting. */
async function untilInterrupted(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const stop = new AbortController();
  const abort = () => stop.abort(new CliError(exitStatus.interrupted, 'Interrupted.'));
  process.once('SIGINT', abort).once('SIGTERM', abort);
  try {
    await work(stop.signal);
  } finally {
    process.off('SIGINT', abort).off('SIGTERM', abort);
  }
}
