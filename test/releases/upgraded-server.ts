import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { clockAt, fixture, type State } from './recording.js';
import { ReleaseClient } from './release-client.js';

export type UpgradedServer = {
  readonly version: string;
  readonly server: ServerProcess;
  /** Has the files of `state.tar.gz`. */
  readonly folder: string;
  readonly state: State;
  /** Sets a program's clock to the server's. */
  readonly env: Readonly<Record<string, string>>;
};

/** Starts today's server on the data folder of a release, at the time of the recording. It ends with its test. */
export async function startUpgraded(version: string): Promise<UpgradedServer> {
  const folder = await temporaryFolder();
  // The files keep their times, with which a server compares its clock.
  await promisify(execFile)('tar', ['-xzf', fixture(version, 'state.tar.gz'), '-C', folder]);
  const state = JSON.parse(await readFile(join(folder, 'state.json'), 'utf8')) as State;
  const env = await clockAt(state.time, folder);
  const server = await ServerProcess.start(folder, { env, config: { host: '127.0.0.1' } });
  return { version, server, folder, state, env };
}

/** The IDs of a person's devices with encryption keys. A client that can't read its keys would silently create new ones. */
export async function devicesOf(
  username: string,
  { server, state, version }: UpgradedServer,
): Promise<string[]> {
  if (!state.encrypted) return [];
  const client = new ReleaseClient(fixture(version, 'api.binpb.gz'), server.address);
  try {
    const response = await client.request(
      'EncryptionService.GetKeys',
      { usernames: [username] },
      state.tokens.ann,
    );
    const { people } = response as { people: { devices: { deviceId: string }[] }[] };
    return people.flatMap(({ devices }) => devices.map(({ deviceId }) => deviceId));
  } finally {
    client.close();
  }
}
