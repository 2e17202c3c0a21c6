import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { grpcFileTransfer, grpcFiles } from '../../src/client/files/grpc-file-transfer.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const longest = 'é'.repeat(8_192);
const bytes = Buffer.from('secret '.repeat(1_000));

/** Ann's keys are only in her backup, Ben's in his dehydrated device's inbox, and Cleo's in her history inbox. */
async function populate(address: string) {
  const ann = await EncryptingDevice.setUp([address], 'ann');
  const ben = await EncryptingDevice.setUp([address], 'ben');
  const cleo = await EncryptingDevice.setUp([address], 'cleo');
  await ann.encryption.verify(await ann.encryption.person('ben'));
  const { id } = await ann.encryption.createChannel({ title: 'Breach', usernames: ['ben'], history: 'all' });
  for (const { client } of [ben, cleo]) await client.logOut();
  const { seq } = await ann.say(id, longest);
  await ann.client.changes.edit({ conversationId: id, seq, text: 'edited' });
  await ann.say(id, longest, { threadSeq: seq });
  const content = grpcFileTransfer.memory.wrap(bytes);
  const upload = { conversationId: id, name: 'dump.txt', clientFileId: 'f', content };
  const { id: fileId } = await grpcFiles(ann.client).upload(upload);
  const withFile = await ann.say(id, '', { fileIds: [fileId] });
  await ann.client.groups.addMembers({ conversationId: id, usernames: ['cleo'] });
  return { people: [ann, ben, cleo], id, seq, place: { conversationId: id, seq: withFile.seq, fileId } };
}

async function recoverAt(address: string, { saved: { username }, recoveryKey }: EncryptingDevice) {
  const { saved } = await clientOf([address]).logIn({ username, password, deviceName: 'new' });
  const device = await EncryptingDevice.open({ ...saved, servers: [address] });
  await device.encryption.recover(recoveryKey);
  return device;
}

it.each([
  ['export', 'import', []],
  ['backup', 'restore', ['--no-sessions']],
])('after %s and %s, the recovery key opens everything', async (save, load, flags) => {
  const folder = await temporaryFolder();
  const configOf = (name: string) => ({ server_data: join(folder, name) });
  const run = async (name: string, command: string, ...more: string[]) => {
    const path = join(folder, `${name}.json`);
    await writeFile(path, JSON.stringify(configOf(name)));
    const outcome = await new CommandLine(folder, '').run([command, join(folder, 'file'), path, ...more]);
    expect(outcome.status, outcome.err).toBe(0);
  };
  const old = await startServer(configOf('old'));
  const { people, id, seq, place } = await populate(old.address);
  for (const { encryption } of people) await encryption.close();
  await old.close();
  await run('old', save);
  await run('new', load, ...flags);

  const { address } = await startServer(configOf('new'));
  const devices: EncryptingDevice[] = [];
  for (const person of people) devices.push(await recoverAt(address, person));
  const [ann, ben, cleo] = devices;
  await cleo.say(id, 'moved');
  for (const device of devices) {
    expect(await device.read(id)).toEqual(['edited', longest, 'dump.txt', 'moved']);
    expect((await device.encryption.status()).devices).toHaveLength(1);
  }
  const versions = await ben.client.changes.listVersions({ conversationId: id, seq });
  expect(versions.map(({ text }) => text)).toEqual([longest, 'edited']);
  const parts = [];
  for await (const part of grpcFiles(cleo.client).download({ place })) parts.push(part);
  expect(Buffer.concat(parts).equals(bytes)).toBe(true);
  expect(await ann.encryption.person('ben')).toMatchObject({ isVerified: true });
  await ann.encryption.openDirect('ben');
});
