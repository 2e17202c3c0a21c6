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
import type { CliSession } from '../../session/session.js';

/** Tells what concerns the person's second factor: it was removed, or there has to be one soon. */
async function tellSecurity(session: CliSession): Promise<void> {
  const { client } = session;
  if (session.options.json || !client) return;
  const calls = SecurityClient.of(client);
  const security = await calls.get({ patience: 0 }).catch((error: unknown) => {
    // Older servers do not know this.
    if (error instanceof ClientError) return undefined;
    throw error;
  });
  const { resetTime, requiredTime, codesTime, passkeys = [] } = security ?? {};
  const how = session.output.commandLine('account codes');
  if (resetTime !== undefined) {
    session.output.note(
      `An administrator has removed your second factor on ${localTime(resetTime)}. If you did not ask for it, change your password. ${how} sets it up again.`,
    );
    await calls.dismissReset();
  } else if (requiredTime !== undefined && codesTime === undefined && passkeys.length === 0) {
    session.output.note(`From ${localTime(requiredTime)} on, logging in needs a second factor: ${how}`);
  }
}

/** Shows what to do in a browser, and opens the one of this machine, if there is one. */
function showCode({ output }: CliSession, { url, code, urlWithCode }: ShownCode, browser: boolean): void {
  const isOpened = browser && openBrowser(urlWithCode);
  const how = isOpened ? 'Sign in in the browser. If none has opened' : 'To sign in';
  const line = `${how}, open ${url} and type this code: ${code}`;
  output.incomplete(line, { url, code, url_with_code: urlWithCode });
}

export function addSessionCommands(program: Command): void {
  program
    .command('login')
    .argument('[username]', 'whose account; with --with, the username of a new one')
    .option('--with <provider>', "log in through your organisation's sign-in service, in a browser")
    .option('--no-browser', 'with --with: only show the address and a code, for a browser elsewhere')
    .description('log in; later commands act as this user')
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
            hint: 'Or name a provider: --with PROVIDER',
          });
        await session.file.requireWritable(username);
        const account =
          provider === undefined
            ? await session.logIn(username)
            : await session.logInWith(provider, username, (code) => showCode(session, code, browser));
        session.output.print(`You are logged in as ${printable(account.username)}.`, {
          username: account.username,
          id: account.id,
        });
        await tellSecurity(session);
      }),
    );

  program
    .command('logout')
    .description('log out on this device')
    .addHelpText('after', examples('holdfast logout', 'holdfast --as alice logout'))
    .action(
      act(async (session) => {
        const { client, saved } = await session.loggedIn();
        if (!(await logOut(client)))
          session.output.note('No server could end the session: it is only removed from this device.');
        await session.logOut(saved);
        session.output.print(`${printable(saved.username)} is logged out.`, { username: saved.username });
      }),
    );

  program
    .command('whoami')
    .description('show who commands act as')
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
          session.output.note(`Also logged in on this machine: ${others.join(', ')}. ${howToBe(others)}`);
      }),
    );

  addDevicesCommand(program.command('devices'));
  // Scripts use this name.
  addDevicesCommand(program.command('sessions', { hidden: true }));
}

function addDevicesCommand(command: Command): void {
  command
    .argument('[name]', 'with --rename: the new name')
    .option('--revoke <id>', 'log out the device with this id')
    .option('--revoke-others', 'log out all devices but this one')
    .option('--rename <id>', 'give the device with this id another name')
    .option('--confirm <id>', 'the new device with this id is yours')
    .description('list the devices on which you are logged in, name them, or log them out')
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
            'give one of --revoke, --revoke-others, --rename and --confirm',
          );
        if ((rename === undefined) !== (name === undefined))
          throw new CliError(exitStatus.usage, '--rename needs an id and a name: devices --rename ID NAME');
        if (revoke !== undefined) {
          await client.revokeSession(revoke);
          output.print('The device is logged out.', { revoked: revoke });
          return;
        }
        if (revokeOthers) {
          await client.revokeOtherSessions();
          output.print('All other devices are logged out.', { revoked: 'others' });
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
            `A device is new. If it is yours: ${line('devices --confirm')}. If not: ${line('devices --revoke')}, and then ${output.commandLine('account password')}.`,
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
  const mark = current ? '  (this one)' : isNew ? '  (new device)' : '';
  return `${printable(id)}  since ${localTime(createTime)}  ${printable(deviceName)}${mark}  ${printable(about)}`;
}
