import type { Command } from 'commander';
import {
  deviceStateTexts,
  encryptionAdvice,
  keylessResetText,
  resetEffect,
} from '../../../client-node/encryption-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { localTime, table } from '../../output/lines.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { addApprovalCommands } from './approval.js';
import { commandsOf, withKeys, type EncryptionUser } from './encryption-action.js';
import { addTrustCommands } from './trust.js';

type Confirmed = { readonly yes?: boolean };

export function addEncryptionCommands(program: Command): void {
  const parent = program
    .command('encryption')
    .description('set up end-to-end encryption, approve devices and verify people')
    .addHelpText('after', '\nFor what encryption protects, see docs/user/encryption.md.');
  const command = commandsOf(parent);

  command('setup', 'create your encryption keys, and print your recovery key once', 'setup').action(
    withKeys(async ({ session, encryption }) => printRecoveryKey(session, await encryption.setUp())),
  );

  command('status', 'show whether this device has your keys, and list your devices', 'status').action(
    withKeys(printStatus),
  );

  command(
    'recover',
    'get your keys on this device by entering your recovery key',
    'recover',
    'recover < recovery-key.txt',
  ).action(
    withKeys(async ({ session, encryption }) => {
      await session.passwords.readKnown(
        'Recovery key: ',
        async (key) => encryption.recover(key),
        'recovery key',
      );
      session.output.print(deviceStateTexts.ready, { state: 'ready' });
    }),
  );

  addApprovalCommands(parent);
  addTrustCommands(parent);

  command('new-recovery-key', 'replace a recovery key that you have lost', 'new-recovery-key')
    .option('--yes', 'skip the confirmation')
    .action(
      withKeys<Confirmed>(async ({ session, encryption }, _, { yes }) => {
        const effect = `Your current recovery key will stop working. If someone else may have seen it, use "encryption reset" instead`;
        await confirm(session, { question: `${effect}. Create a new one?`, effect, yes });
        printRecoveryKey(session, await encryption.replaceRecoveryKey());
      }),
    );

  command(
    'stolen',
    'sign out a stolen device, and replace your keys',
    'stolen 8f14e45fceea167a5a36dedd4bea2543',
  )
    .argument('<device>', 'the ID of the device, as shown by "encryption status"')
    .option('--yes', 'skip the confirmation')
    .action(
      withKeys<Confirmed>(async (user, [id = ''], { yes }) => {
        const { session, client, encryption } = user;
        const device = (await client.listSessions()).find((one) => one.id === id && !one.current);
        if (!device) {
          const { output } = session;
          const hint = `To list them: ${output.commandLine('encryption status')}. If the device is already signed out: ${output.commandLine('encryption reset')}`;
          throw new CliError(exitStatus.refused, 'None of your other devices has this ID.', { hint });
        }
        await confirmReset(user, `This signs out "${printable(device.deviceName)}". `, yes);
        printRecoveryKey(session, await encryption.reportStolen(id));
        session.output.note(`Now change your password: ${session.output.commandLine('account password')}`);
      }),
    );

  command('reset', 'replace your keys and your recovery key', 'reset')
    .option('--yes', 'skip the confirmation')
    .action(
      withKeys<Confirmed>(async (user, _, { yes }) => {
        await confirmReset(user, '', yes);
        printRecoveryKey(user.session, await user.encryption.reset());
      }),
    );
}

async function confirmReset(
  { session, encryption }: EncryptionUser,
  start: string,
  yes: boolean | undefined,
) {
  const effect = start + resetEffect((await encryption.status()).state === 'locked');
  await confirm(session, { question: `${effect}. Continue?`, effect, yes });
}

function printRecoveryKey({ output }: CliSession, key: string): void {
  output.print(key, { recovery_key: key });
  output.note(encryptionAdvice.recoveryKey);
}

async function printStatus({ session: { output }, client, encryption }: EncryptionUser): Promise<void> {
  const [status, sessions] = await Promise.all([encryption.status(), client.listSessions()]);
  const { state, isAllowed, lacksRecoveryKey, devices } = status;
  const listed = sessions.map(({ id, deviceName, current }) => {
    const { isApproved = false, requestTime } = devices.find(({ sessionId }) => sessionId === id) ?? {};
    return { id, device_name: deviceName, current, approved: isApproved, waiting: requestTime !== undefined };
  });
  const rows = listed.map((one) => [
    printable(one.id),
    printable(one.device_name) + (one.current ? ' (this device)' : ''),
    one.approved ? 'has your keys' : one.waiting ? 'waiting for approval' : 'no keys',
  ]);
  const lines = [deviceStateTexts[state], ...(state === 'new' ? [] : ['', table(rows)])];
  output.print(lines.join('\n'), {
    state,
    allowed: isAllowed,
    lacks_recovery_key: lacksRecoveryKey,
    devices: listed,
  });
  const next = (words: string) => output.commandLine(`encryption ${words}`);
  const reset = keylessResetText(status, localTime);
  if (reset !== '') output.note(reset);
  if (lacksRecoveryKey) output.note(`${encryptionAdvice.unseenKey} Run: ${next('new-recovery-key')}`);
  if (!isAllowed)
    output.note("Your workspace's admins don't allow new setups or new encrypted conversations.");
  else if (state === 'new') output.note(`To set it up: ${next('setup')}`);
  if (state === 'locked' || state === 'replaced')
    output.note(`To enter your recovery key: ${next('recover')}\nTo ask another device: ${next('request')}`);
  else if (listed.some(({ waiting }) => waiting)) output.note(`To approve a device: ${next('approve')}`);
}
