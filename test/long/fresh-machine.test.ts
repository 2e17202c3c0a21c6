import { expect, it } from 'vitest';
import { freeStartPort } from '../../harness/free-port.js';
import { DebianRoot } from '../testkit/hosts/debian-root.js';
import { shared } from '../testkit/lifetime.js';

const limit = 1_800_000;
const machine = shared(() => DebianRoot.create(), limit);

/** Each command gets a clone of its own, and so has to set up all that it needs. */
const inClone = (name: string, line: string) =>
  `git -c advice.detachedHead=false clone --quiet holdfast.bundle ${name} && cd ${name} && ${line}`;

async function expectConversation(clone: string, address: string) {
  const lines = [
    `cd ${clone}`,
    `export HOLDFAST_SERVER=${address} HOLDFAST_HOME=$HOME/${clone}-logins`,
    ...['ann', 'ben'].map((name) => `echo correct horse | npx holdfast account create ${name}`),
    'npx holdfast --as ann send ben hello',
    'npx holdfast --as ben read ann',
  ];
  expect(await machine().run(lines.join(' && '))).toContain('ann: hello');
}

it('has an ordinary user with only Node.js and git', async () => {
  const programs = 'node git micromamba etcd chromium python3 make cc curl sudo';
  expect(await machine().run(`id -un; for name in ${programs}; do command -v $name; done; true`)).toBe(
    'ann\n/usr/local/bin/node\n/usr/bin/git\n',
  );
});

it(
  'passes npm test, and skips nothing',
  async () => {
    const began = performance.now();
    const output = await machine().run(inClone('tested', 'HOLDFAST_NO_SKIPS=1 npm test'));
    expect(output).toMatch(/Tests +\d{4,} passed/);
    console.log(`npm test on a fresh machine: ${Math.round((performance.now() - began) / 1_000)} s`);
  },
  limit,
);

it(
  'serves with npm start, and names the tests whose tool cannot be had',
  async () => {
    const config = `echo '{"port":0,"web_port":0}' > own.json`;
    const server = await machine().start(inClone('single', `${config} && npm start -- own.json --json`));
    const [, address = ''] = await server.printed(/"server_address":"([^"]+)"/);
    const [, page = ''] = await server.printed(/"web_address":"([^"]+)"/);
    expect(await (await fetch(page)).text()).toContain('<script');
    await expectConversation('single', address);

    const tests = 'npm test -- s3-blobs.test src/chat/pagination/wildcard.test';
    const output = await machine().run(`cd single && ${tests}`);
    expect(output).toMatch(/Test Files +1 passed/);
    expect(output).toMatch(
      /SKIPPED without minio.*\n +src\/storage\/blobs\/s3\/s3-blobs.test.ts\n +To get it: /,
    );
    await expect(machine().run(`cd single && HOLDFAST_NO_SKIPS=1 ${tests}`)).rejects.toThrow('skipped tests');
  },
  limit,
);

it(
  'runs five nodes with npm run cluster',
  async () => {
    const port = await freeStartPort(
      [0, 1_000, -808].flatMap((first) => [0, 1, 2, 3, 4].map((i) => first + i)),
    );
    const cluster = await machine().start(inClone('five', `npm run cluster -- --start-port ${port} --json`));
    await cluster.printed(/"majority":true/);
    await expect.poll(async () => (await fetch(`http://localhost:${port - 808}/readyz`)).status).toBe(200);
    await expectConversation('five', `localhost:${port}`);
  },
  limit,
);
