import { writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect } from 'vitest';
import type { Target } from '../../../src/data/repository/target.js';
import { writeSnapshot } from '../../../src/data/repository/write-snapshot.js';
import { DiskBlobs } from '../../../src/storage/blobs/disk-blobs.js';
import { LmdbMoment } from '../../../src/storage/lmdb/lmdb-moment.js';
import { CommandLine } from '../cli/command-line.js';
import { connect, join } from '../client/api-client.js';
import { ServerProcess } from '../server/server-process.js';
import { temporaryFolder } from '../temporary-folder.js';
import { noWait } from './transfer.js';

const toBen = { case: 'username' as const, value: 'ben' };

/** A stopped server on which ann has written to ben, with a plain backup and a pair of age keys. */
export async function backedUpServer() {
  const [folder, scratch] = [await temporaryFolder(), await temporaryFolder()];
  const at = (name: string): string => joinPath(folder, name);
  const shell = new CommandLine(folder, 'localhost:1', { TMPDIR: scratch, NODE_DISABLE_COMPILE_CACHE: '1' });
  const server = await ServerProcess.start(folder, { config: { server_data: at('old') } });
  const client = connect(server.address);
  const ann = await join(client, 'ann');
  await join(client, 'ben');
  await client.messages.sendMessage({ target: toBen, text: 'hello', clientMessageId: '1' }, ann);
  await server.stop();
  const [file, key] = [at('plain.backup'), at('key.txt')];
  expect(await shell.run(['backup', file, server.configPath])).toMatchObject({ status: 0 });
  const identity = await generateIdentity();
  const recipient = await identityToRecipient(identity);
  await writeFile(key, `${identity}\n`);
  return {
    at,
    scratch,
    shell,
    ann,
    file,
    key,
    identity,
    recipient,
    config: server.configPath,
    /** Of a server with its data in `at(name)`. */
    newConfig: async (name: string, settings: object = {}): Promise<string> => {
      await writeFile(
        at(`${name}.json`),
        JSON.stringify({ port: 0, web_port: 0, server_data: at(name), ...settings }),
      );
      return at(`${name}.json`);
    },
    /** With ann's session from before the backup. */
    readTexts: async (address: string): Promise<string[]> =>
      (await connect(address).messages.listMessages({ target: toBen }, ann)).messages.map(({ text }) => text),
    /** Returns the snapshot's name. */
    snapshot: async (target: Target, day: number): Promise<string> => {
      const moment = await LmdbMoment.open(at('old'));
      try {
        const contents = await DiskBlobs.open(at('old/files'), { beside: true });
        const now = (): number => Date.UTC(2026, 0, day);
        const options = { target, recipients: [recipient], contents, program: 'test', now, wait: noWait };
        return (await writeSnapshot(moment, options)).snapshot.name;
      } finally {
        await moment.close();
      }
    },
  };
}
