import { encryptionAdvice } from '../../../client-node/encryption-text.js';
import { hasKeyFiles, isLastDevice } from '../../../client-node/node-encryption.js';
import { logOut } from '../../../client/login/log-out.js';
import type { Command } from 'commander';
import { openBrowser } from '../../../client-node/open-browser.js';
import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import { clientText } from '../../../client/display-text/session-text.js';
import type { ShownCode } from '../../../client/login/sso-login.js';
import { SecurityClient } from '../../../client/rpc/security-client.js';
import type { Session } from '../../../client/types.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { sessionJson } from '../../json/chat-json.js';
import { localTime } from '../../output/lines.js';
import { howToBe } from '../../output/output.js';
import { act, examples } from '../../session/command.js';
import { canAsk, confirm as askToConfirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';

/** Tells what concerns the person's second factor: it was removed, or there has to be one soon. */
async function tellSecurity(session: CliSession): Promise<void> {
  const { client } = session;
  if (session.options.json || !client) return;
  const calls = SecurityClient.of(client);
  const security = await calls.get({ patience: 0 }).catch((error: unknown) => {
    // The sign-in itself has worked.
    if (error instanceof ClientError) return undefined;
    throw error;
  });
  const { resetTime, requiredTime, codesTime, passkeys = [] } = security ?? {};
  const how = session.output.commandLine('account codes');
  if (resetTime !== undefined) {
    session.output.note(
      `An admin reset your two-factor authentication on ${localTime(resetTime)}. If you didn't ask for this, change your password. To turn two-factor authentication back on, run: ${how}`,
    );
    await calls.dismissReset();
  } else if (requiredTime !== undefined && codesTime === undefined && passkeys.length === 0) {
    session.output.note(
      `Two-factor authentication is required starting ${localTime(requiredTime)}. To set it up: ${how}`,
    );
  }
}

/** Shows what to do in a browser, and opens the one of this machine, if there is one. */
function showCode({ output }: CliSession, { url, code, urlWithCode }: ShownCode, browser: boolean): void {
  const isOpened = browser && openBrowser(urlWithCode);
  const how = isOpened ? "Finish signing in with your browser. If it didn't open" : 'To sign in';
  const line = `${how}, go to ${url} and enter this code: ${code}`;
  output.incomplete(line, { url, code, url_with_code: urlWithCode });
}

/** A device's keys belong to its session. */
async function warnAboutKeys(session: CliSession, username: string): Promise<void> {
  // Signing in also replaces a damaged file.
  const saved = await session.file.find(username || undefined).catch(() => undefined);
  if (!saved || !(await hasKeyFiles(session.stateFolder, saved.accountId))) return;
  const effect = encryptionAdvice.secondSignIn;
  if (canAsk(session))
    await askToConfirm(session, { question: `${effect}\nSign in again?`, effect, yes: false });
  else session.output.incomplete(effect, { deletes_encryption_keys: true });
}

export function addSessionCommands(program: Command): void {
  program
    .command('login')
    .argument('[username]', 'your username; with single sign-on, it is only used to name a new account')
    .option('--with <provider>', 'sign in through a browser, using this single sign-on provider')
    .option('--no-browser', 'for single sign-on, print the URL and code instead of opening a browser')
    .description('sign in, and stay signed in for later commands')
    .addHelpText(
      'after',
      examples(
        'holdfast login alice',
        'holdfast --server chat.example:8888 login alice',
        'echo "$PASSWORD" | holdfast login alice',
        `printf '%s\\n' "$PASSWORD" "$CODE" | holdfast login alice`,
        'holdfast login --with work',
      ),
    )
    .action(
      act<{ with?: string; browser: boolean }>(async (session, [username = ''], options) => {
        const { with: provider, browser } = options;
        if (username === '' && provider === undefined)
          throw new CliError(exitStatus.usage, "missing required argument 'username'", {
            hint: 'To use single sign-on instead, add --with PROVIDER.',
          });
        await session.file.requireWritable(username);
        await warnAboutKeys(session, username);
        const account =
          provider === undefined
            ? await session.logIn(username)
            : await session.logInWith(provider, username, (code) => showCode(session, code, browser));
        session.output.print(`Signed in as ${printable(account.username)}.`, {
          username: account.username,
          id: account.id,
        });
        await tellSecurity(session);
      }),
    );

  program
    .command('logout')
    .description('sign out on this device')
    .addHelpText('after', examples('holdfast logout', 'holdfast --as alice logout'))
    .action(
      act(async (session) => {
        const { client, saved } = await session.loggedIn();
        if (await isLastDevice(client, session.stateFolder, saved.accountId)) {
          const effect = encryptionAdvice.lastDevice;
          const renew = session.output.commandLine('encryption new-recovery-key');
          const question = `${effect}\nIf you've lost it, run this first: ${renew}\nSign out?`;
          if (canAsk(session)) await askToConfirm(session, { question, effect, yes: false });
          else session.output.incomplete(effect, { last_encryption_device: true });
        }
        if (!(await logOut(client)))
          session.output.note(
            'You are signed out on this device, but the session could not be ended on the server.',
          );
        await session.logOut(saved);
        session.output.print(`Signed out ${printable(saved.username)}.`, { username: saved.username });
      }),
    );

  program
    .command('whoami')
    .description('show which user you are signed in as')
    .addHelpText('after', examples('holdfast whoami', 'holdfast --json whoami | jq -r .username'))
    .action(
      act(async (session) => {
        const { saved } = await session.loggedIn();
        const others = await session.others(saved);
        session.output.print(printable(saved.username), {
          username: saved.username,
          id: saved.accountId,
          others,
        });
        if (others.length > 0)
          session.output.note(`Also signed in on this machine: ${others.join(', ')}. ${howToBe(others)}`);
      }),
    );

  program
    .command('devices')
    .argument('[name]', 'the new device name, if you use "--rename"')
    .option('--revoke <id>', 'sign out the device with this ID')
    .option('--revoke-others', 'sign out all other devices')
    .option('--rename <id>', 'rename the device with this ID')
    .option('--confirm <id>', 'confirm that the new device with this ID is yours')
    .description('list, rename or sign out your devices')
    .addHelpText(
      'after',
      examples(
        'holdfast devices',
        'holdfast devices --revoke 8f14e45fceea167a5a36dedd4bea2543',
        'holdfast devices --rename 8f14e45fceea167a5a36dedd4bea2543 "my laptop"',
      ),
    )
    .action(
      act<SessionOptions>(async (session, [name], { revoke, revokeOthers, rename, confirm }) => {
        const { client } = await session.loggedIn();
        const { output } = session;
        if ([revoke, revokeOthers, rename, confirm].filter((one) => one !== undefined).length > 1)
          throw new CliError(
            exitStatus.usage,
            'use only one of --revoke, --revoke-others, --rename and --confirm',
          );
        if ((rename === undefined) !== (name === undefined))
          throw new CliError(exitStatus.usage, '--rename needs an ID and a name: devices --rename ID NAME');
        if (revoke !== undefined) {
          await client.revokeSession(revoke);
          output.print('Signed out the device.', { revoked: revoke });
          return;
        }
        if (revokeOthers) {
          const tokens = (await client.listSessions()).filter((one) => one.onCallToken);
          await client.revokeOtherSessions();
          output.print('Signed out all other devices.', { revoked: 'others' });
          for (const { deviceName } of tokens)
            output.note(
              `The on-call token "${printable(deviceName)}" was revoked too. To replace it, run: ${output.commandLine('oncall token create NAME')}`,
            );
          return;
        }
        const changed = rename ?? confirm;
        if (changed !== undefined) {
          const request = {
            sessionId: changed,
            ...(name !== undefined ? { deviceName: name } : { confirm: true }),
          };
          const one = await client.updateSession(request);
          output.print(lineOf(one), sessionJson(one));
          return;
        }
        const sessions = await client.listSessions();
        for (const one of sessions) output.print(lineOf(one), sessionJson(one));
        const strange = sessions.find(({ isNew = false, current }) => isNew && !current);
        if (strange) {
          const line = (words: string) => output.commandLine(`${words} ${strange.id}`);
          output.note(
            `A new device has signed in. If it's yours, run: ${line('devices --confirm')}\nIf it isn't, sign it out: ${line('devices --revoke')}\nAfter signing it out, change your password: ${output.commandLine('account password')}`,
          );
        }
      }),
    );
}

type SessionOptions = {
  readonly revoke?: string;
  readonly revokeOthers?: true;
  readonly rename?: string;
  readonly confirm?: string;
};

function lineOf(one: Session): string {
  const { id, createTime, useTime, deviceName, address = '', current, isNew = false } = one;
  const parts = [clientText(one), address, `last used ${localTime(useTime).slice(0, 10)}`];
  const about = parts.filter((part) => part !== '' && part !== deviceName).join(', ');
  const mark = current ? '  (this device)' : isNew ? '  (new device)' : '';
  return `${printable(id)}  since ${localTime(createTime)}  ${printable(deviceName)}${mark}  ${printable(about)}`;
}
