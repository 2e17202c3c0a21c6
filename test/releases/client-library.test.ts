import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { publicExports } from '../../scripts/public-exports.js';
import { root } from '../../scripts/tests/needs.js';
import { startPeople } from '../testkit/cli/cli-people.js';
import { shared } from '../testkit/lifetime.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Names by the path of their module. */
type Exports = Readonly<Record<string, readonly string[]>>;

const execute = promisify(execFile);
const read = (...path: string[]): string => readFileSync(join(root, ...path), 'utf8');
const recordOf = (version: string): string => join(import.meta.dirname, version, 'client-exports.json');
const versions = readdirSync(import.meta.dirname).filter((version) => existsSync(recordOf(version)));

/** A project outside the clone, with what `npm pack` makes and only the package's own dependencies. */
const project = shared(async () => {
  const folder = await temporaryFolder();
  const packed = join(folder, 'node_modules', 'holdfast');
  await mkdir(packed, { recursive: true });
  const { files, dependencies } = JSON.parse(read('package.json')) as {
    files: string[];
    dependencies: object;
  };
  // npm would run the build, which rewrites package.json under the other tests. So it packs a copy.
  const copy = await temporaryFolder();
  const built = files.filter((name) => name.startsWith('dist/'));
  await execute('cp', ['-R', '--parents', ...built, copy], { cwd: root });
  await writeFile(
    join(copy, 'package.json'),
    JSON.stringify({ ...(JSON.parse(read('package.json')) as object), scripts: {} }),
  );
  const { stdout } = await execute('npm', ['pack', '--silent', '--offline'], { cwd: copy });
  await execute('tar', ['-xzf', join(copy, stdout.trim()), '-C', packed, '--strip-components=1']);
  for (const name of Object.keys(dependencies)) {
    const link = join(folder, 'node_modules', name);
    await mkdir(dirname(link), { recursive: true });
    await symlink(join(root, 'node_modules', name), link);
  }
  return folder;
}, 120_000);

/** What a program in the project prints. */
async function outputOf(program: string): Promise<string> {
  const args = ['--input-type=module', '--eval', program];
  return (await execute(process.execPath, args, { cwd: project(), timeout: 60_000 })).stdout;
}

async function missingInPackage(expected: Exports): Promise<unknown> {
  return JSON.parse(
    await outputOf(`const missing = [];
      for (const [path, names] of Object.entries(${JSON.stringify(expected)})) {
        const module = await import('holdfast/dist/' + path);
        missing.push(...names.filter((name) => module[name] === undefined));
      }
      console.log(JSON.stringify(missing));`),
  );
}

it("has the exports of the manual's tables and examples in the package", async () => {
  expect(await missingInPackage(publicExports(root))).toEqual([]);
  expect(await outputOf("console.log(typeof (await import('holdfast/client')).connect)")).toBe('function\n');
});

it.each(versions)('has the exports of the manual of %s in the package', async (version) => {
  expect(await missingInPackage(JSON.parse(readFileSync(recordOf(version), 'utf8')) as Exports)).toEqual([]);
});

it('counts every module and class that the manual or an example names as public', async () => {
  const filesIn = async (folder: string) =>
    (await readdir(join(root, folder), { recursive: true }))
      .filter((name) => /\.(md|ts)$/.test(name) && !name.startsWith('reference/'))
      .map((name) => read(folder, name));
  const textOf = async (...folders: string[]) => (await Promise.all(folders.map(filesIn))).flat().join('\n');
  const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name = '']) => name);
  const record = publicExports(root);
  const modules = matches(
    await textOf('docs/api', 'docs/user', 'examples'),
    /(?:`|dist\/)((?:api|client|client-node)\/[\w/-]+\.js)/g,
  );
  expect(new Set(modules)).toEqual(new Set(Object.keys(record)));

  const manual = ['client', 'client-state', 'encryption']
    .map((page) => read('docs/api', `${page}.md`))
    .join();
  const mentioned = matches(await textOf('src/client', 'src/client-node'), /^export class (\w+)/gm).filter(
    (name) => new RegExp(`(\`|new )${name}\\b`).test(manual),
  );
  expect(Object.values(record).flat()).toEqual(expect.arrayContaining(mentioned));
});

it("runs the manual's example for encryption from the package", async () => {
  const { server, people } = await startPeople('ann', 'ben');
  await people.ben.run(['encryption', 'setup']);
  const [, example = ''] = /```ts\n([^]*?)```/.exec(read('docs/api/encryption.md')) ?? [];
  const output = await outputOf(`import { ChatClient } from 'holdfast/dist/client/chat-client.js';
    import { GrpcTransports } from 'holdfast/dist/client-node/grpc-transports.js';
    const { saved, servers, stateFolder } = ${JSON.stringify({ saved: people.ann.saved, servers: [server.address], stateFolder: await temporaryFolder() })};
    const transports = new GrpcTransports();
    const client = ChatClient.create({ servers, addresses: 'grpc', createTransport: transports.create }).as(saved.token);
    ${example}
    const [{ text, encryption: trust }] = (await client.listMessages({ target: { conversationId: id } })).items;
    console.log(text, trust);
    transports.close();`);
  expect(output).toMatch(/^Recovery key: .+\nRotate the keys confirmed\n$/);
});
