import { spawnSync } from 'node:child_process';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { shared } from '../testkit/lifetime.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const root = fileURLToPath(new URL('../..', import.meta.url));
const limit = 600_000;

/** What the tests install. A git URL has what is committed. */
const made = shared(async () => {
  const folder = await temporaryFolder();
  expect(run(root, 'npm', 'pack', '--pack-destination', folder)).toMatchObject({ status: 0 });
  const [file = ''] = await readdir(folder);
  return { file: join(folder, file), url: `git+file://${root}` };
});

function run(cwd: string, command: string, ...args: string[]): { status: number | null; said: string } {
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd,
    encoding: 'utf8',
    env: ownEnvironment(),
  });
  return { status, said: stdout + stderr };
}

/** Of a person, who did not start npm by npm. */
function ownEnvironment(): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_|^NODE_ENV$/.test(name));
  return { ...Object.fromEntries(inherited), HOLDFAST_ETCD_MIRROR: 'off' };
}

/** Starts a server with an installed program, and lets two people write to each other with its commands. */
async function expectConversation(...words: readonly [string, ...string[]]): Promise<void> {
  const folder = await temporaryFolder();
  const config = join(folder, 'config.json');
  await writeFile(config, JSON.stringify({ port: 0, web_port: 0, server_data: join(folder, 'data') }));
  const [command, ...program] = words;
  const server = new CommandLine(folder, '').spawn(command, [...program, '--json', 'serve', config]);
  await server.shows('"event":"serving"');
  const facts = JSON.parse(server.out) as { readonly server_address: string; readonly web_address: string };
  const shell = new CommandLine(join(folder, 'home'), facts.server_address);
  const say = async (input: string, ...args: string[]) => {
    const running = shell.spawn(command, [...program, ...args]);
    running.child.stdin?.end(input);
    const { status, out, err } = await running.ended();
    expect([args, status, err]).toEqual([args, 0, expect.anything()]);
    return out;
  };
  for (const name of ['ann', 'ben']) await say('correct horse\n', 'account', 'create', name);
  await say('', '--as', 'ann', 'send', 'ben', 'hello');
  expect(await say('', '--as', 'ben', 'read', 'ann')).toContain('hello');
  expect(await (await fetch(facts.web_address)).text()).toContain('<script');
  expect(await (await fetch(new URL('/help/', facts.web_address))).text()).toContain('Manual');
  expect(await say('', '--as', 'ann', 'encryption', 'setup')).toMatch(/^[A-Z\d -]+\n$/);
  server.signal('SIGTERM');
  expect((await server.ended()).status).toBe(0);
}

it.each(['file', 'url'] as const)(
  'runs from a project into which npm has installed it: %s',
  async (kind) => {
    const project = await temporaryFolder();
    await writeFile(join(project, 'package.json'), '{"private":true}');
    expect(run(project, 'npm', 'install', made()[kind])).toMatchObject({ status: 0 });
    await expectConversation(join(project, 'node_modules', '.bin', 'holdfast'));
  },
  limit,
);

it(
  'runs when npm has installed its packed file globally',
  async () => {
    const prefix = await temporaryFolder();
    const args = ['install', '--global', '--prefix', prefix, made().file];
    expect(run(prefix, 'npm', ...args)).toMatchObject({ status: 0 });
    await expectConversation(join(prefix, 'bin', 'holdfast'));
  },
  limit,
);

it(
  'says what to do instead of a global installation from a git URL, and leaves nothing of it',
  async () => {
    const prefix = await temporaryFolder();
    const { status, said } = run(prefix, 'npm', 'install', '--global', '--prefix', prefix, made().url);
    expect(status).toBe(1);
    expect(said).toMatch(
      /holdfast: npm cannot install Holdfast globally from a git URL\. Run npm pack GIT-URL, then/,
    );
    expect(await readdir(prefix, { recursive: true })).toEqual(['lib']);
  },
  limit,
);

it(
  'runs from its Debian package with the Node.js and the etcd that are in it',
  async () => {
    const folder = await temporaryFolder();
    const script = join(root, 'scripts', 'package.js');
    const built = run(root, process.execPath, script, '--deb', '--out', folder);
    expect(built).toMatchObject({ status: 0 });
    const name = (await readdir(folder)).find((file) => file.endsWith('.deb')) ?? '';
    const tree = join(folder, 'tree');
    await mkdir(tree);
    expect(run(folder, 'dpkg-deb', '-x', name, tree)).toMatchObject({ status: 0 });
    const program = join(tree, 'opt', 'holdfast');
    expect(run(folder, join(program, '.setup', 'etcd', 'bin', 'etcd'), '--version')).toMatchObject({
      status: 0,
    });
    await expectConversation(join(program, 'node', 'bin', 'node'), join(program, 'bin', 'holdfast.js'));
  },
  limit,
);
