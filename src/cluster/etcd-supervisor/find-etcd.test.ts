import { chmod, cp, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { findEtcd, takenFlags } from './find-etcd.js';

async function fake(script: string, name = 'etcd'): Promise<{ folder: string; program: string }> {
  const folder = await temporaryFolder();
  const program = join(folder, name);
  await writeFile(program, `#!/bin/sh\n${script}\n`);
  await chmod(program, 0o755);
  return { folder, program };
}

describe('finding etcd', () => {
  it('takes the newest, wherever it is; a configured one before any other', async () => {
    const old = await fake('echo "etcd Version: 3.5.16"');
    const newest = await fake('echo "etcd Version: 3.99.1"');
    const broken = await fake('exit 3');
    const path = ['/nowhere', broken.folder, old.folder, newest.folder].join(delimiter);
    const found = await findEtcd({ path });
    expect(found[0]).toEqual({ path: newest.program, version: '3.99.1' });
    expect(found).toContainEqual({ path: old.program, version: '3.5.16' });
    expect(await findEtcd({ configured: old.program, path })).toEqual([
      { path: old.program, version: '3.5.16' },
    ]);
  });

  it('marks the programs that Holdfast provides, unless one is configured', async () => {
    const data = await temporaryFolder();
    vi.stubEnv('XDG_DATA_HOME', data);
    onTestFinished(() => void vi.unstubAllEnvs());
    const folder = join(data, 'holdfast', 'etcd', '3.99');
    await cp((await fake('echo "etcd Version: 3.99.1"')).folder, folder, { recursive: true });
    const program = { path: join(folder, 'etcd'), version: '3.99.1' };
    expect(await findEtcd({ path: '' })).toContainEqual({ ...program, provided: true });
    expect(await findEtcd({ configured: program.path, path: '' })).toEqual([program]);
  });

  it('passes the flags that a program takes, by the first name that it knows', async () => {
    const { program } = await fake('for flag; do case "$flag" in --new*) exit 2;; esac; done');
    expect(
      await takenFlags(program, [[['--new=1'], ['--old=1']], [['--new-only']], [['--both', '--of-them']]]),
    ).toEqual(['--old=1', '--both', '--of-them']);
  });

  it.each([
    ['exit 3', 'NO_PROGRAM', 'cannot be run'],
    ['echo hello', 'NO_PROGRAM', 'does not appear to be etcd'],
    ['echo "etcd Version: 3.3.27"', 'PROGRAM_TOO_OLD', 'older than 3.4'],
  ])('refuses "%s" in one line', async (script, code, text) => {
    const { program } = await fake(script);
    const refused = findEtcd({ configured: program, path: undefined });
    await expect(refused).rejects.toMatchObject({ code, message: expect.stringContaining(text) as string });
    await expect(refused).rejects.toMatchObject({ message: expect.not.stringContaining('\n') as string });
  });

  it('says how to get one when the configured one is not there', async () => {
    await expect(findEtcd({ configured: '/nowhere/etcd', path: process.env.PATH })).rejects.toMatchObject({
      code: 'NO_PROGRAM',
      message: expect.stringMatching(/\/nowhere\/etcd .*install etcd/) as string,
    });
  });
});
