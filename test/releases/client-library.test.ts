import { execFile } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { sourceAliases } from '../../scripts/client-aliases.js';
import { publicExports } from '../../scripts/public-exports.js';
import { root } from '../../scripts/tests/needs.js';
import { shared } from '../testkit/lifetime.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Names by the path of their module. */
type Exports = Readonly<Record<string, readonly string[]>>;

/** The modules that the manuals of releases name, or whose exports they name, with the types among these. */
const documented: Exports = {
  'client-node/file-copies.js': [],
  'client-node/outbox-folder.js': [],
  'client/admin-calls.js': [],
  'client/block-calls.js': [],
  'client/call-signals.js': [],
  'client/chat-client.js': [],
  'client/chat-model.js': [],
  'client/chat-session.js': [],
  'client/client-error.js': [],
  'client/event-stream.js': ['StreamOptions'],
  'client/file-calls.js': [],
  'client/file-transfer.js': ['FileTransfer'],
  'client/grpc-file-transfer.js': [],
  'client/kept-chat.js': ['KeptTexts'],
  'client/notifier.js': [],
  'client/outbox-files.js': [],
  'client/outbox-storage.js': ['OutboxStorage'],
  'client/outbox.js': [],
  'client/people.js': [],
  'client/personal-calls.js': [],
  'client/preview-calls.js': [],
  'client/reader-calls.js': [],
  'client/scheduled-calls.js': [],
  'client/security-calls.js': [],
  'client/shared-drafts.js': [],
  'client/thread-key.js': [],
  'client/thread-list.js': [],
  'client/timeline.js': [],
  'client/types.js': ['ChatEvent', 'Message'],
  'client/who-has-read.js': [],
};

const recordOf = (version: string): string => join(import.meta.dirname, version, 'client-exports.json');
const versions = readdirSync(import.meta.dirname).filter((version) => existsSync(recordOf(version)));

/** What a program prints as JSON. It runs in plain Node.js, because Vitest tolerates re-exports of missing names. */
async function outputOf(...args: string[]): Promise<unknown> {
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root, timeout: 60_000 });
  return JSON.parse(stdout);
}

const exportsOfDist = shared(async () => {
  const script = `import { clientExports } from "./scripts/client-exports.js";
    console.log(JSON.stringify(await clientExports("dist")));`;
  return (await outputOf('--input-type=module', '--eval', script)) as Exports;
}, 60_000);

function expectInDist(expected: Exports): void {
  const current = exportsOfDist();
  for (const [path, names] of Object.entries(expected))
    expect.soft(current[path], path).toEqual(expect.arrayContaining([...names]));
  expect(Object.keys(expected).filter((path) => !(path in current))).toEqual([]);
}

describe.each(versions)('the client library of release %s', (version) => {
  const released = JSON.parse(readFileSync(recordOf(version), 'utf8')) as Exports;

  it('has all its paths and exports in dist', () => {
    expectInDist(released);
  });

  it.each(Object.entries(documented))('has %s in src', async (path, types) => {
    const file = join(root, 'src', path.replace(/js$/, 'ts'));
    const module = (await import(file)) as Record<string, unknown>;
    expect(released[path]?.filter((name) => module[name] === undefined)).toEqual([]);
    for (const type of types)
      expect(readFileSync(file, 'utf8')).toMatch(new RegExp(`^export type (\\{[^}]*)?\\b${type}\\b`, 'm'));
  });
});

describe('the record of the next release', () => {
  const record = publicExports(root);

  it('has only paths and exports that are in dist', () => {
    expectInDist(record);
  });

  it('has the exports of 0.4.0 and of the manual, and no others', () => {
    expect(record['client/people.js']).toContain('unsupported');
    expect(record['client/rpc/notice-client.js']).toEqual(['NoticeClient']);
    expect(record['client/rpc/service-client.js']).toBeUndefined();
  });

  it('has every class and module that the manual mentions', () => {
    const manual = ['client.md', 'client-state.md']
      .map((page) => readFileSync(join(root, 'docs', 'api', page), 'utf8'))
      .join('');
    const publicNames = new Set(Object.values(record).flat());
    const current = exportsOfDist();
    const classes = Object.values(current)
      .flat()
      .filter((name) => /^[A-Z]/.test(name) && !publicNames.has(name));
    const modules = Object.keys(current).filter((path) => !(path in record));
    expect(classes.filter((name) => new RegExp(`(\`|new )${name}\\b`).test(manual))).toEqual([]);
    expect(modules.filter((path) => manual.includes(path.slice(path.indexOf('/') + 1)))).toEqual([]);
  });
});

describe('the client library', () => {
  it('runs a program that was written for 0.3.0', async () => {
    const server = await ServerProcess.start(await temporaryFolder());
    const program = join(import.meta.dirname, '0.3.0', 'client-program.js');
    expect(await outputOf(program, join(root, 'dist'), server.address)).toEqual({
      markup: ['bold'],
      saved: ['*hello*'],
      file: ['plan.txt', 4],
      blocked: ['ben'],
    });
  });

  it('has the suite for storages of an outbox at its released path', async () => {
    expect(await import('../../src/client/contract/outbox-storage.js')).toHaveProperty(
      'describeOutboxStorage',
    );
  });

  it('is not imported through its aliases in this project', () => {
    const aliases = sourceAliases.map((name) => join(root, 'src', 'client', name));
    const importers = ['src', 'web/src', 'web/worker', 'test', 'harness', 'robustness', 'bench', 'examples']
      .flatMap((folder) =>
        readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
          join(root, folder, name),
        ),
      )
      .filter((file) => /\.tsx?$/.test(file))
      .filter((file) =>
        [...readFileSync(file, 'utf8').matchAll(/'(\.[^']*)\.js'/g)].some(([, path = '']) =>
          aliases.includes(join(dirname(file), `${path}.ts`)),
        ),
      );
    expect(importers).toEqual([]);
  });
});
