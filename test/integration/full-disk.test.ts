import { execFileSync } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { fetchMetrics } from '../../harness/metrics.js';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { noLimits } from '../../harness/no-limits.js';
import { Program } from '../../harness/program.js';
import { connect, join, login, password, refusalOf } from '../testkit/client/api-client.js';
import { pageWhileFull } from '../testkit/client/page-while-full.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const mebibyte = 1_024 * 1_024;

/** Whether the rule of ops/alerts.yaml, which compares one metric, holds for what the server tells now. */
async function fires(webAddress: string, alert: string): Promise<boolean> {
  const rules = await readFile(new URL('../../ops/alerts.yaml', import.meta.url), 'utf8');
  const [, metric = '', value = ''] =
    new RegExp(`alert: ${alert}\\n +expr: >-\\n +(\\w+) == (\\d+)\\n`).exec(rules) ?? [];
  expect(metric).not.toBe('');
  const page = await (await fetchMetrics(webAddress)).text();
  return page.split('\n').includes(`${metric} ${value}`);
}

it('refuses sends on a full disk, keeps what was acknowledged, and goes on once there is room', async () => {
  const folder = await temporaryFolder();
  const disk = await temporaryFolder();
  // The small disk is seen by the server alone and gone with it.
  const mount = 'mount -t tmpfs -o size=40m tmpfs "$0" && exec "$@"';
  const wrapper = ['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, disk];
  const config = { server_data: joinPath(disk, 'data'), limits: noLimits };
  const server = await ServerProcess.start(folder, { config, wrapper });
  const ballast = `/proc/${server.pid}/root${disk}/ballast`;
  await writeFile(ballast, Buffer.alloc(8 * mebibyte));
  const client = connect(server.address);
  const [ann, ben] = [await join(client, 'ann'), await join(client, 'ben')];
  const target = { case: 'username' as const, value: 'ben' };
  const acknowledged: string[] = [];
  let refusal = '';
  const send = async (number: number) => {
    const text = `${number} ${'x'.repeat(16_000)}`;
    const sending = client.messages.sendMessage({ target, text, clientMessageId: String(number) }, ann);
    const outcome = await refusalOf(sending);
    if (outcome === 'not refused') acknowledged.push(text);
    else refusal = outcome;
    return outcome;
  };
  for (let number = 0; refusal === ''; number += 1) {
    expect(number).toBeLessThan(4_000);
    await send(number);
  }
  expect(refusal).toBe('ResourceExhausted STORE_FULL');
  expect(acknowledged.length).toBeGreaterThan(100);
  await eventually('the alert of a full disk fires', () => fires(server.webAddress, 'HoldfastSpaceFull'));
  const stored = async () => {
    const texts: string[] = [];
    for (let pageToken = ''; ;) {
      const page = await client.messages.listMessages(
        { target, pageToken, pageSize: 200, afterSeq: 0n },
        ann,
      );
      texts.push(...page.messages.map(({ text }) => text));
      pageToken = page.nextPageToken;
      if (pageToken === '') return texts;
    }
  };
  expect(await stored()).toEqual(acknowledged);
  const [conversation] = (await client.conversations.listConversations({}, ben)).conversations;
  expect(conversation?.unreadCount).toBe(BigInt(acknowledged.length));
  // Deleting goes on, also to the last of them, and so do logins.
  const id = conversation?.id ?? '';
  const seqs = acknowledged.slice(0, 20).map((_, i) => BigInt(i + 1));
  await client.messages.deleteMessages({ conversationId: id, seqs, forEveryone: true }, ann);
  acknowledged.fill('', 0, 20);
  await login(client, 'ben');
  await rm(ballast);
  await eventually(
    'sends come back',
    async () => (await send(acknowledged.length + 10_000)) === 'not refused',
  );
  await eventually('the alert is over', async () => !(await fires(server.webAddress, 'HoldfastSpaceFull')));
  expect(await stored()).toEqual(acknowledged);
  expect(await server.stop()).toBe(0);
});

it('pages on a full disk, and a flood of alerts leaves room for other pages, acknowledging and deleting', async () => {
  const disk = await temporaryFolder();
  const mount = 'mount -t tmpfs -o size=12m tmpfs "$0" && exec "$@"';
  const wrapper = ['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, disk];
  const config = { server_data: joinPath(disk, 'data'), limits: noLimits };
  const server = await ServerProcess.start(await temporaryFolder(), { config, wrapper });
  const alert = await pageWhileFull(server);
  expect(await alert('[FIRING:1] db3')).toBeGreaterThan(0n);
}, 120_000);

itLong('logs in and deletes after another program has taken all space, also after a restart', async () => {
  const disk = await temporaryFolder();
  const mount = 'mount -t tmpfs -o size=24m tmpfs "$0" && echo mounted && exec tail -f /dev/null';
  const command = ['unshare', '--map-root-user', '--mount', 'sh', '-c', mount, disk];
  const holder = new Program({ name: 'the disk', command, env: { PATH: process.env.PATH } });
  onTestFinished(() => holder.end());
  await holder.launch();
  await holder.printed(/mounted/);
  const enter = ['--target', String(holder.pid), '--user', '--mount', '--preserve-credentials'];
  const fill = () => execFileSync('nsenter', [...enter, 'sh', '-c', '! cat /dev/zero >>"$0/log" 2>&-', disk]);
  const config = { server_data: joinPath(disk, 'data'), limits: noLimits };
  const server = await ServerProcess.start(await temporaryFolder(), {
    config,
    wrapper: ['nsenter', ...enter],
  });
  const first = connect(server.address);
  const ann = await join(first, 'ann');
  for (const name of ['ben', 'cat', 'dan']) await join(first, name);
  let sent = 0;
  for (const name of ['ben', 'cat']) {
    fill();
    const client = connect(server.address);
    const target = { case: 'username' as const, value: 'dan' };
    const send = () =>
      client.messages.sendMessage(
        { target, text: 'x'.repeat(16_000), clientMessageId: String((sent += 1)) },
        ann,
      );
    while ((await refusalOf(send())) === 'not refused') expect(sent).toBeLessThan(1_000);
    expect(await refusalOf(send())).toBe('ResourceExhausted STORE_FULL');
    for (let i = 0; i < 40; i += 1) await login(client, name);
    await client.accounts.deleteAccount({ password }, await login(client, name));
    await server.kill();
    fill();
    await server.start();
  }
});

it('serves although neither its log nor what it prints has room', async () => {
  const [port = 0, webPort = 0] = await freePorts(2);
  const config = { host: '127.0.0.1', port, web_port: webPort };
  const wrapper = ['sh', '-c', 'exec "$@" >/dev/full 2>&1', 'sh'];
  const server = await ServerProcess.launch(await temporaryFolder(), { config, wrapper });
  const isReady = async () => (await fetch(`http://127.0.0.1:${webPort}/readyz`)).ok;
  await eventually('it serves, or has ended', async () => server.pid === 0 || isReady().catch(() => false));
  const client = connect(`127.0.0.1:${port}`);
  const ann = await join(client, 'ann');
  expect((await client.conversations.listConversations({}, ann)).conversations).toEqual([]);
  expect(await server.stop()).toBe(0);
});
