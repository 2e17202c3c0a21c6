import { chmod, mkdir, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { logPeopleIn } from '../testkit/cli/cli-people.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { shared } from '../testkit/lifetime.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

describe('holdfast admin', () => {
  /** A server whose data folder has a path that is too long for a socket. */
  const started = shared(async () => {
    const home = await temporaryFolder();
    const data = join(home, 'long'.repeat(20), 'longer'.repeat(10));
    const server = await startServer({ server_data: data });
    const config = join(home, 'config.json');
    await writeFile(config, JSON.stringify({ server_data: data }));
    const shell = new CommandLine(home, server.address);
    return { home, data, config, server, shell };
  });

  it('works through a socket in the data folder that nobody else can open', async () => {
    const { home, data, config, server, shell } = started();
    const people = await logPeopleIn(shell, home, [server.address], ['ann', 'ben', 'cat'] as const);
    const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
    expect(await admin('role', 'ann', 'owner')).toEqual({
      status: 0,
      out: 'ann is now an owner.\n',
      err: '',
    });
    const socket = await stat(join(data, 'admin.socket'));
    expect([socket.isSocket(), socket.mode & 0o777]).toEqual([true, 0o600]);
    // An owner needs no access to the machine.
    expect((await people.ann.run(['admin', 'disable', 'ben'])).out).toBe(
      'Disabled ben and signed them out everywhere.\n',
    );
    expect((await people.ben.run(['status'])).err).toContain('SESSION_ENDED');
    const refused = await people.cat.run(['admin', 'enable', 'ben']);
    expect([refused.status, refused.err]).toEqual([
      1,
      'holdfast: Only workspace admins can do this. Ask an admin for help. (ADMINISTRATORS_ONLY)\n',
    ]);
    expect((await admin('accounts')).out).toBe('ann  owner\nben  member  disabled\ncat  member\n');
    await people.cat.run(['channel', 'create', '#new', '--open']);
    await people.cat.run(['channel', 'create', '#old', '--open', '--preview', 'off']);
    const unconfirmed = await admin('channel-preview', '--all');
    expect([unconfirmed.status, unconfirmed.out]).toEqual([2, '']);
    expect(unconfirmed.err).toContain('read and search #old without joining');
    expect((await admin('channel-preview', '--all', '--yes')).out).toBe('#old can be read before joining.\n');
    expect((await admin('role', 'ann', 'member')).err).toContain('LAST_SERVICE_OWNER');
    // What a command recommends works with the same server.
    const [, next = ''] =
      /^More: npx holdfast (.+)\n$/.exec((await admin('accounts', '--limit', '2')).err) ?? [];
    expect((await shell.run(next.replace("'*'", '*').split(' '))).out).toBe('cat  member\n');
    expect((await admin('registration', 'open')).out).not.toContain('npx');
    expect((await admin('registration', 'invited')).out).toContain(
      `: npx holdfast admin invite --config ${config}\n`,
    );
    await admin('registration', 'open');
    expect((await admin('delete', 'ben')).err).toContain(
      'This permanently deletes the account ben. Add --yes',
    );
  });

  it('sends a test page to the system channel', async () => {
    const home = await temporaryFolder();
    const config = join(home, 'config.json');
    const settings = { server_data: join(home, 'data') };
    await writeFile(config, JSON.stringify(settings));
    const server = await startServer(settings);
    const shell = new CommandLine(home, server.address);
    const { ann } = await logPeopleIn(shell, home, [server.address], ['ann'] as const);
    const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
    expect((await admin('alerts')).err).toContain('SYSTEM_CHANNEL_NO_OWNER');
    await admin('role', 'ann', 'owner');
    const { status, out, err } = await admin('alerts', '--test');
    expect([status, out.split('\n')[1]]).toEqual([0, 'ann  only while the app is open']);
    expect(err).toContain('Sent a test page.');
    const conversationId = /channel (\S+)\./.exec(out)?.[1] ?? '';
    const { items } = await ann.client.listMessages({ target: { conversationId } });
    expect(items).toContainEqual(
      expect.objectContaining({
        sender: 'Holdfast[bot]',
        content: expect.objectContaining({ state: 'open' }) as unknown,
      }),
    );
  });

  it('finds people by the names that others see, and shows who has no password', async () => {
    const { home, config, shell } = started();
    const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
    const table = join(home, 'named.csv');
    await writeFile(table, 'username,name\nx01,Jürgen Weiß\nx02,Mia Weiß\n');
    expect((await admin('import', table)).status).toBe(0);
    expect((await admin('accounts', 'weiss, jürgen')).out).toBe('x01  member  no password  Jürgen Weiß\n');
    expect((await admin('accounts', '02')).out).toBe('x02  member  no password  Mia Weiß\n');
    expect((await admin('accounts', 'x0?', '--limit', '1')).out).toContain('x01');
  });

  it('shows the state of a server on this machine to whoever has no account', async () => {
    const { config, server } = started();
    const shell = new CommandLine(await temporaryFolder(), server.address);
    const { status, out } = await shell.run(['status', '--config', config]);
    expect([status, out]).toEqual([
      0,
      expect.stringContaining('This is a single server, so it has no fault tolerance.'),
    ]);
    expect((await shell.run(['status'])).err).toContain('You are not signed in');
    expect((await shell.run(['--as', 'ann', 'status'])).err).toContain(
      'ann is not signed in on this machine',
    );
  });

  it('shows what people have reported, and ends it', async () => {
    const { home, config, server, shell } = started();
    const { gil, hal } = await logPeopleIn(shell, home, [server.address], ['gil', 'hal'] as const);
    const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
    expect((await admin('reports')).err).toBe('There are no reported messages.\n');
    await hal.run(['send', 'gil', 'I know where\nyou live']);
    await hal.run(['send', 'gil', 'Sorry']);
    expect((await gil.run(['report', 'hal', '1', 'This', 'scares', 'me.'])).out).toBe(
      'The workspace admins can now see your report.\n',
    );
    await gil.run(['report', 'hal', '2']);
    await hal.run(['edit', 'gil', '2', 'Really sorry']);
    const listed = (await admin('reports')).out;
    const [, id = ''] = /^(\S+) 2 /.exec(listed) ?? [];
    const time = String.raw`\d{4}-\d\d-\d\d \d\d:\d\d`;
    expect(listed.replaceAll(id, 'ID').replaceAll(new RegExp(time, 'g'), 'TIME')).toBe(
      `ID 2  TIME, in a direct message, edited TIME
       hal: Really sorry
       reported by gil
ID 1  TIME, in a direct message
       hal: I know where
     | you live
       reported by gil: This scares me.
`,
    );
    expect((await admin('dismiss', id, '2')).out).toBe(
      'Dismissed the reports about message 2. The message was not deleted.\n',
    );
    expect((await admin('erase', 'hal', '1')).err).toContain('Conversation not found. ');
    await admin('erase', id, '1');
    expect((await admin('reports')).err).toBe('There are no reported messages.\n');
  });

  it('stores the addresses of imported people, so that an invitation finds their accounts', async () => {
    const { home, config, shell } = started();
    const table = join(home, 'addresses.csv');
    const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
    await writeFile(table, 'Email,Name\numa@x.org,Uma\n');
    expect((await admin('import', table)).err).not.toContain('No address');
    expect((await admin('invite-email', '--file', table, '--dry-run')).out).toBe(
      'uma@x.org (uma): claims the account\n',
    );
  });

  it('names a table that Excel has saved in a code page, and says how to save it', async () => {
    const { home, config, shell } = started();
    const table = join(home, 'excel.csv');
    await writeFile(table, 'Email;Name\r\njg@x.org;Jürgen Groß\r\n', 'latin1');
    for (const [command, wanted] of [
      [['import'], 2],
      [['invite-email', '--file'], 1],
    ] as const) {
      const { status, err } = await shell.run(['admin', ...command, table, '--config', config]);
      expect([status, err]).toEqual([wanted, expect.stringMatching(/excel\.csv: .*UTF-8.*"CSV UTF-8"/)]);
    }
  });

  it('creates accounts for everybody in a table, or for nobody, and can be repeated', async () => {
    const { home, config, server, shell } = started();
    const table = join(home, 'people.csv');
    const admin = async (...args: string[]) =>
      shell.run(['admin', 'import', table, '--config', config, ...args]);
    await writeFile(table, 'Username;Name;Role;Phone\ndan;Dan;boss\neva;Eva\nEVA;Eva\nf g;;\n');
    const refused = await admin();
    expect([refused.status, refused.out, refused.err.replace(table, 'FILE')]).toEqual([
      2,
      '',
      `Ignored columns: Phone.
line 2: dan: boss is not a valid role. Choose one of: owner, administrator, member, guest
line 4: EVA: this username is already on line 3
line 5: f g: This username isn't valid. Use only letters a to z, numbers, periods, underscores and hyphens.
holdfast: FILE has errors, so no accounts were created.
`,
    ]);
    await writeFile(table, 'Username;Role;Status\ndan;Owner;\neva;;\nflo;;Retired\n');
    const { err } = await admin('--dry-run');
    expect(err).toMatch(
      /inactive:\n {2}line 4: flo \(Status: Retired\)\n.* admin disable NAME.*\nThe file gives the owner role to: dan\.\n/,
    );
    for (const status of ['0', 'Suspended for now', 'Staged']) {
      await writeFile(table, `Email;Status\ndan@x.org;Active\neva@x.org;${status}\n`);
      const unclear = await admin();
      expect([unclear.status, unclear.out]).toEqual([2, '']);
      expect(unclear.err).toContain(`line 3: eva: Holdfast doesn't know "Status: ${status}". Add --include`);
    }
    for (const answer of ['y', '']) {
      const terminal = shell.onTerminal(['admin', 'import', table, '--dry-run', '--config', config]);
      await terminal.shows('"Status: Staged". Include the 1 user with this status? [y/N, or g for guests]');
      terminal.type(`${answer}\r`);
      const { status, out } = await terminal.ended();
      expect([status, /^eva\r?$/m.test(out), out.includes('line 3: eva')]).toEqual([
        0,
        answer === 'y',
        answer === '',
      ]);
    }
    expect((await admin('--dry-run', '--include-status', 'staged')).out).toBe('dan\neva\n');
    expect((await admin('--dry-run', '--skip-status', 'Status: Staged')).out).toBe('dan\n');
    const invite = async (...args: string[]) =>
      shell.run(['admin', 'invite-email', '--file', table, '--dry-run', '--config', config, ...args]);
    const asked = await invite();
    expect([asked.status, asked.out]).toEqual([1, expect.stringContaining('Line 3 skipped (unknown status')]);
    expect((await invite('--skip-status', 'staged')).status).toBe(0);
    expect(await invite('--include-status', 'staged')).toMatchObject({
      status: 0,
      out: 'dan@x.org: gets a new account\neva@x.org: gets a new account\n',
    });
    await writeFile(table, 'Dan Lee\tdan@x.org\t123\tDeactivated\nEva Roy\teva@x.org\t456\tPartner\n');
    const untitled = await invite('--guest-status', 'partner');
    expect([untitled.status, untitled.out]).toEqual([
      0,
      'eva@x.org: gets a new account as a guest\nLine 1 skipped (deactivated, or a bot; "Deactivated"): Dan Lee, dan@x.org\n',
    ]);
    expect(untitled.err).toContain('Ignored columns: column 3 ("123").');
    await writeFile(table, 'Username;Kind\ndan;Staff\neva;External\n');
    expect((await admin('--dry-run')).status).toBe(2);
    const asking = shell.onTerminal([
      'admin',
      'invite-email',
      'Eva Roy;eva@x.org;Partner',
      '--dry-run',
      '--config',
      config,
    ]);
    await asking.shows('"Partner". Include the 1 user');
    asking.type('g\r');
    expect((await asking.ended()).out).toContain('eva@x.org: gets a new account as a guest');
    await writeFile(table, 'Username;Name;Role;Password\ndan;Dan Ahmed;guest\neva;Eva;;correct horse 7\n');
    expect(await admin('--dry-run')).toMatchObject({ status: 0, out: 'dan\neva\n' });
    const done = await admin();
    expect(done.out).toMatch(/^dan {2}\S+#\/reset\/\S+\neva\n$/);
    expect(done.err).toMatch(/^2 accounts created\.\nSend each person their own link to set a password\./);
    expect((await admin()).err).toBe(
      'These accounts already exist: dan, eva.\nAdd --new-links to get new password links for accounts that have no password yet.\n0 accounts created.\n',
    );
    expect((await admin('--json')).out.split('\n')[0]).toBe(
      '{"username":"dan","created":false,"exists":true}',
    );

    const [link = ''] = /\S+#\S+/.exec(done.out) ?? [];
    const dan = new CommandLine(await temporaryFolder(), server.address);
    const reset = await dan.run(['account', 'reset', link], 'a good long one\na good long one\n');
    expect(reset.status).toBe(0);
    // A spent link is refused before it asks for a password.
    expect((await dan.run(['account', 'reset', link])).err).toContain(
      'This link has expired, was already used, or was replaced',
    );
    expect((await dan.run(['account', 'show', 'eva'])).out).toMatch(/^name +Eva$/m);
  });

  it('says what is wrong where there is no server, or that of somebody else', async () => {
    const home = await temporaryFolder();
    const shell = new CommandLine(home, '');
    const config = join(home, 'config.json');
    const data = join(home, 'data');
    await writeFile(config, JSON.stringify({ server_data: data }));
    const args = ['admin', 'accounts', '--config', config];
    const absent = await shell.run(args);
    expect([absent.status, absent.err]).toEqual([
      1,
      `holdfast: no server is running with the data in ${data}. Start it, or use --config to specify another server's configuration.\n`,
    ]);
    await mkdir(data);
    await chmod(data, 0o000);
    // Root can open every folder.
    const foreign = process.getuid?.() === 0 ? 'no server is running with' : 'belongs to another user';
    expect((await shell.run(args)).err).toContain(foreign);
    await chmod(data, 0o700);
    const missing = await shell.run(['admin', 'accounts', '--config', join(home, 'none.json')]);
    expect([missing.status, missing.err]).toEqual([2, expect.stringContaining('there is no such file')]);
  });
});
