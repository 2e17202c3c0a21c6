import { readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { databaseIn } from '../../src/storage/lmdb/data-folder.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import { clockAt, fixture, versions, type Recording } from './recording.js';
import { ReleaseClient } from './release-client.js';

describe.each(versions)('release %s', (version) => {
  it.each([
    ['restore', 'data.backup'],
    ['import', 'export.jsonl'],
  ])('%s of its %s gives the responses that the release gave', async (command, file) => {
    const recording = JSON.parse(await readFile(fixture(version, 'recording.json'), 'utf8')) as Recording;
    const folder = await temporaryFolder();
    const env = await clockAt(recording.time, folder);
    const config = join(folder, 'config.json');
    await writeFile(config, JSON.stringify({ server_data: join(folder, 'data') }));
    const { status, err } = await new CommandLine(folder, 'localhost:1', env).start([
      command,
      fixture(version, file),
      config,
    ]);
    expect(status, err).toBe(0);
    // A server ignores a clock that is more than a week behind its database's last write.
    const written = new Date(recording.time);
    await utimes(databaseIn(join(folder, 'data')), written, written);

    const server = await ServerProcess.start(folder, { env });
    const client = new ReleaseClient(fixture(version, 'api.binpb.gz'), server.address);
    onTestFinished(() => client.close());
    const tokens = { ...recording.tokens };
    for (const username of Object.keys(tokens)) {
      const login = await client.request('SessionService.Login', { username, password: recording.password });
      // Only a backup has the sessions.
      if (command === 'import') tokens[username] = (login as { token: string }).token;
    }
    for (const { user, rpc, request, response } of recording.reads) {
      // A restore ends maintenance windows, so that none that was ended since the backup silences alerts again.
      const expected = command === 'restore' && rpc.endsWith('.ListMaintenanceWindows') ? {} : response;
      expect.soft(await client.request(rpc, request, tokens[user]), `${rpc} as ${user}`).toEqual(expected);
    }

    if (!recording.encrypted) return;
    const { user, recoveryKey, channel, text } = recording.encrypted;
    const device = new CommandLine(join(folder, 'device'), server.address, env);
    await device.start(['login', user], recording.password);
    expect(await device.start(['encryption', 'recover'], recoveryKey)).toMatchObject({ status: 0 });
    expect((await device.start(['read', channel])).out).toContain(text);
  });
});
