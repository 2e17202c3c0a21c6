import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { objects, startPeople, type Person } from '../testkit/cli/cli-people.js';
import type { Outcome } from '../testkit/cli/command-here.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { password } from '../testkit/client/chat-user.js';
import { itLong } from '../testkit/runner/how-often.js';
import { program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

async function succeeds(running: Promise<Outcome>): Promise<string> {
  const { status, out, err } = await running;
  expect({ status, err: status === 0 ? '' : err }).toEqual({ status: 0, err: '' });
  return out;
}

async function refusal(running: Promise<Outcome>): Promise<string> {
  const { status, err } = await running;
  expect(status).not.toBe(0);
  return err;
}

async function textsIn({ run }: Pick<Person, 'run'>, ...who: string[]): Promise<unknown[]> {
  const messages = objects(await succeeds(run(['--json', 'read', ...who])));
  return messages.filter((one) => !one.group_event).map(({ text }) => text);
}

async function breach() {
  const machine = await startPeople('ben', 'ann');
  const { ann, ben } = machine.people;
  await succeeds(ann.run(['encryption', 'setup']));
  const recoveryKey = await succeeds(ben.run(['encryption', 'setup']));
  const created = await succeeds(ann.run(['--json', 'channel', 'create', '#breach', 'ben', '--encrypted']));
  return { ...machine, ann, ben, recoveryKey, id: String(objects(created)[0]?.id) };
}

it('people set up encryption, talk, and add devices, from the shell', async () => {
  const { server, shell, ann, ben, recoveryKey } = await breach();
  expect(recoveryKey).toMatch(/^[A-Z\d -]+\n$/);

  const watch = shell.spawn(process.execPath, [program, '--json', 'watch', '#breach']);
  await watch.shows('"connected"');
  await succeeds(shell.start(['send', '#breach', 'The key is rotated']));
  await succeeds(ben.run(['send', '#breach', '--thread', '2', 'Good']));
  await watch.shows('"text":"The key is rotated"');
  await watch.shows('"text":"Good"');
  await watch.kill();

  const folder = await temporaryFolder();
  const [photo, copy] = [join(folder, 'rack.jpg'), join(folder, 'copy.jpg')];
  await sharp({ create: { width: 40, height: 30, channels: 3, background: 'red' } })
    .withExif({ IFD0: { Artist: 'private detail' } })
    .toFile(photo);
  const sent = await succeeds(ann.run(['--json', 'send', '#breach', '--file', photo, 'Look']));
  expect(objects(sent)).toMatchObject([
    { encryption: 'confirmed', files: [{ name: 'rack.jpg', type: 'image/jpeg', width: 40 }] },
  ]);
  await succeeds(ben.run(['download', '#breach', '4', '--to', copy]));
  expect(await readFile(copy, 'latin1')).not.toContain('private detail');

  const urgent = await succeeds(ann.run(['--json', 'send', 'ben', '--encrypted', '--urgent', 'secret']));
  expect(objects(urgent)).toMatchObject([{ unreachable: ['ben'] }]);
  await succeeds(ann.run(['send', 'ben', 'plain']));
  expect(await refusal(ann.run(['send', 'ben', 'two', 'words', '--encrypted']))).toContain(
    'Nothing was sent',
  );
  expect([await textsIn(ben, 'encrypted:ann'), await textsIn(ben, 'ann')]).toEqual([['secret'], ['plain']]);
  expect(await succeeds(ben.run(['conversations']))).toMatch(
    /^'?encrypted:ann.*\(encrypted\) +ann.*: secret$/m,
  );

  const laptopHome = await temporaryFolder();
  const laptop = new CommandLine(laptopHome, server.address);
  const secrets = join(laptopHome, 'keys', ben.saved.accountId, 'device');
  await succeeds(laptop.run(['login', 'ben'], password));
  const locked = await laptop.run(['read', '#breach']);
  expect(locked.out).toContain("ann [can't decrypt: this device doesn't have your encryption keys]");
  expect(locked.err).toContain('3 messages could not be decrypted');
  expect(await succeeds(laptop.run(['transcript', '#breach', '--since', '1h']))).toContain('Warning: can');
  await succeeds(laptop.run(['encryption', 'recover'], recoveryKey));
  expect(await textsIn({ run: async (args) => laptop.run(args) }, '#breach')).toEqual([
    'The key is rotated',
    'Good',
    'Look',
  ]);

  const devices = objects(await succeeds(laptop.run(['--json', 'devices'])));
  const stolenId = String(devices.find(({ current }) => current)?.id);
  await succeeds(ben.run(['encryption', 'stolen', stolenId, '--yes']));
  await readFile(secrets);
  await refusal(laptop.run(['read', '#breach']));
  await expect(readFile(secrets)).rejects.toThrow('ENOENT');
  expect(await refusal(ann.run(['send', '#breach', 'Blocked']))).toContain("encryption members '#breach'");
  const [member] = objects(await succeeds(ann.run(['--json', 'encryption', 'members', '#breach'])));
  expect(member).toMatchObject({ username: 'ben', standing: 'changed', needs_decision: true });
  const confirm = ['encryption', 'confirm', '#breach', 'ben'];
  expect(await refusal(ann.run(confirm))).toContain('--key');
  expect(await refusal(ann.run([...confirm, '--key', 'another']))).toContain('KEY_DIFFERS');
  await succeeds(ann.run([...confirm, '--key', String(member?.key)]));
  await succeeds(ann.run(['send', '#breach', 'Welcome back']));
  const verify = ['encryption', 'verify', 'ben', '--safety-number'];
  expect(await refusal(ann.run([...verify, '12345']))).toContain('SAFETY_NUMBER_WRONG');
  const number = await succeeds(ben.run(['encryption', 'verify', 'ann']));
  expect(await succeeds(ann.run([...verify, number]))).toBe('Verified ben.\n');

  await succeeds(laptop.run(['login', 'ben'], password));
  const request = laptop.spawn(process.execPath, [program, 'encryption', 'request']);
  const status = async () => succeeds(ben.run(['encryption', 'status']));
  await eventually('the laptop waits', async () => (await status()).includes('waiting for approval'));
  const approve = shell.onTerminal(['--as', 'ben', 'encryption', 'approve']);
  await approve.shows('[y/N]');
  request.type(`${approve.out.match(/(?<=^\S+ {2})[A-Z].*/gmu)?.join(', ')}\n`);
  approve.type('y\n');
  await Promise.all([succeeds(request.ended()), succeeds(approve.ended())]);
  expect(await succeeds(laptop.run(['read', '#breach']))).toContain('Welcome back');

  expect(await succeeds(ann.run(['encryption', 'new-recovery-key', '--yes']))).toHaveLength(
    recoveryKey.length,
  );
  await succeeds(ann.run(['encryption', 'reset', '--yes']));
  expect(await succeeds(ben.run(['encryption', 'exclude', '#breach', 'ann']))).toContain(
    'you send without them',
  );
  const { key } = JSON.parse(await refusal(ben.run(['--json', 'encryption', 'accept', 'ann']))) as {
    key: string;
  };
  await succeeds(ben.run(['encryption', 'accept', 'ann', '--key', key]));
  expect(await succeeds(ben.run(['encryption', 'members', '#breach']))).toContain('can read your messages');

  expect((await laptop.run(['logout'])).err).toBe('');
  await expect(readFile(secrets)).rejects.toThrow('ENOENT');
  expect((await ben.run(['logout'])).err).toContain('your only device with encryption keys');
  expect((await shell.run(['login', 'ann'], password)).err).toContain(
    "deletes this device's encryption keys",
  );
});

it('sends nothing to another channel that gets the name of an encrypted one', async () => {
  const { home, shell, ann, ben, id } = await breach();
  const outbox = join(home, 'outbox', ann.saved.accountId);
  await refusal(shell.hasty.run(['--server', 'localhost:1', 'send', '#breach', 'queued']));
  const [name = '', ...others] = await readdir(outbox);
  expect([name, others]).toEqual([expect.stringMatching(/\.encrypted$/), []]);
  // An entry that has only the name, as an older program leaves it.
  const { record } = JSON.parse(await readFile(join(outbox, name), 'utf8')) as { record: object };
  const unresolved = { ...record, key: 'old', clientMessageId: 'old', target: { group: '#breach' } };
  await writeFile(join(outbox, 'old.json'), JSON.stringify({ version: 1, record: unresolved }));

  await ann.client.groups.update({ conversationId: id, handle: 'old', title: 'Old' });
  await ben.client.groups.create({ title: 'breach', handle: 'breach', usernames: ['ann'] });
  expect((await ann.run(['outbox', '--send'])).out).toContain('ENCRYPTED_NAME_MOVED');
  for (const words of [
    ['send', '#Breach', 'secret'],
    ['send', '#"breach"', '--file', program],
    ['search', 'in:#breach', 'secret'],
    ['schedule', '#breach', '1h', 'secret'],
  ])
    expect(await refusal(ann.run(words))).toContain('ENCRYPTED_NAME_MOVED');

  await succeeds(ann.run(['encryption', 'forget', '#breach', '--yes']));
  expect(await refusal(ann.run(['send', '#breach', '--encrypted', 'secret']))).toContain('NOT_ENCRYPTED');
  await succeeds(ann.run(['send', '#breach', 'public']));
  expect([await textsIn(ben, '#breach'), await textsIn(ben, '#old')]).toEqual([['public'], ['queued']]);
  expect(await succeeds(ann.run(['search', 'in:#old', 'queued']))).toContain('ann: queued');
});

itLong('loads no code for encryption until an encrypted conversation turns up', async () => {
  const { home } = await startPeople('ben', 'ann');
  const hook = join(home, 'loaded.cjs');
  await writeFile(hook, "process.on('exit', () => console.error(Object.keys(require.cache).join()));");
  const shell = new CommandLine(home, '', { NODE_OPTIONS: `--require ${hook}` });
  const libraries = /matrix-sdk-crypto|fake-indexeddb/;
  expect((await shell.start(['send', 'ben', 'Hello'])).err).not.toMatch(libraries);
  expect((await shell.start(['encryption', 'status'])).err).toMatch(libraries);
});
