import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TokenFile } from '../../src/adapters/smtp/token-file.js';
import { PagingProviderClient } from '../../src/client/integrations/paging-provider-client.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { connect, join, login, password, refusalOf } from '../testkit/client/api-client.js';
import { clientOf } from '../testkit/client/chat-user.js';
import { readWeb } from '../testkit/client/web-files.js';
import { ManagedCluster, succeeded } from '../testkit/cluster/managed-cluster.js';
import { PushService } from '../testkit/external/push-service.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const toAnn = { case: 'username' as const, value: 'ann' };

/** A running single server, in the folder of a cluster's first node. */
async function singleServer() {
  const cluster = new ManagedCluster();
  const node = await cluster.newNode();
  const data = joinPath(node.dir, 'server_data');
  const ports = { host: '127.0.0.1', port: node.ports.grpc, web_port: node.ports.web };
  await mkdir(node.dir);
  await writeFile(
    node.configPath,
    JSON.stringify({ ...ports, server_data: data, push: { allowed_addresses: ['127.0.0.1'] } }),
  );
  await node.start();
  return { cluster, node, data };
}

itLong(
  'init converts a single server with logins, files, bots and push, although it is killed after every step',
  async () => {
    const { cluster, node, data } = await singleServer();
    const home = await temporaryFolder();
    const shell = new CommandLine(joinPath(home, 'state'), node.address);
    const asAnn = async (...words: string[]) => {
      const { status, out, err } = await shell.start(words, `${password}\n`);
      expect(status, err).toBe(0);
      return out.trim();
    };
    const before = connect(node.address);
    const ben = await join(before, 'ben');
    await asAnn('account', 'create', 'ann');
    const content = randomBytes(300_000);
    await writeFile(joinPath(home, 'plan.bin'), content);
    await asAnn('send', 'ben', 'the plan', '--file', joinPath(home, 'plan.bin'));
    await asAnn('channel', 'create', '#ops');
    const webhook = await asAnn('bot', 'create', '#ops', 'alerts');
    const [message] = (await before.messages.listMessages({ target: toAnn }, ben)).messages;
    const place = {
      fileId: message?.files[0]?.id ?? '',
      conversationId: message?.conversationId ?? '',
      seq: 1n,
    };
    const { path: link } = await before.files.createFileLink({ place }, ben);
    const phone = (await PushService.start()).device();
    const { endpoint, key, secret, withText } = phone.subscription;
    const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
    await before.push.setPushSubscription({ subscription }, ben);
    await asAnn('admin', 'role', 'ann', 'owner', '--config', node.configPath);
    const { token } = await before.sessions.login({ username: 'ann', password, deviceName: 'test' });
    const providersOn = (address: string) => PagingProviderClient.of(clientOf([address]).as(token));
    const ntfy = { url: 'http://127.0.0.1', account: '', sender: '', sms: false, voice: false };
    await providersOn(node.address).set('ntfy', ntfy, 'tk_1');

    expect((await node.init()).stderr).toContain('Stop that program');
    await node.stop();
    await new TokenFile(data, { warn: () => expect.fail() }).save('entered', 'successor');
    const steps = joinPath(home, 'steps');
    await writeFile(steps, '');
    const killed = new CommandLine(home, '', {
      NODE_OPTIONS: `--import=${new URL('../testkit/server/kill-at-each-step.js', import.meta.url).href}`,
      STEPS_FILE: steps,
      STEPS_PATTERN: 'before-cluster|holdfast.json$|config.json$|/pki/|^rename .*/files/',
    });
    const texts = ['the plan'];
    let taken = '';
    for (;;) {
      const { status, err } = await killed.start(['init', ...node.flags, '--url', node.webAddress]);
      if (status === 0) break;
      const step = (await readFile(steps, 'utf8')).slice(taken.length);
      expect(step, err).not.toBe('');
      taken += step;
      if (step === `rename ${data}/before-cluster/data/holdfast.json\n`) {
        await node.start();
        await asAnn('send', 'ben', 'after the first backup');
        texts.unshift('after the first backup');
        await node.stop();
      } else if (step === `rename ${data}/before-cluster/data/data.mdb\n`) {
        expect((await node.command('serve', node.configPath)).stderr).toContain('Run "holdfast init" again');
      }
    }
    expect(texts).toHaveLength(2);
    expect(taken).toContain(`rename ${node.folder}/files/`);
    expect(taken).toContain(`rm ${data}/holdfast.json`);

    await node.start();
    const second = await cluster.add();
    const { messages } = await connect(second.address).messages.listMessages({ target: toAnn }, ben);
    expect(messages.map(({ text }) => text)).toEqual(texts);
    expect((await readWeb(second.webAddress, ben, place)).equals(content)).toBe(true);
    expect((await fetch(new URL(link, node.webAddress), { method: 'HEAD' })).status).toBe(200);
    expect((await fetch(webhook, { method: 'POST', body: '{"text":"disk full"}' })).status).toBe(200);
    expect(await asAnn('read', '#ops')).toContain('disk full');
    await asAnn('send', 'ben', 'from the cluster');
    await eventually('the phone is notified', () => phone.texts.includes('from the cluster'), 60_000);
    expect((await providersOn(second.address).list())[0]).toMatchObject({ settings: ntfy, hasSecret: true });
    for (const folder of [node.folder, joinPath(data, 'before-cluster', 'data')])
      expect(await TokenFile.readOnly(folder).read('entered'), folder).toBe('successor');

    const stranger = connect(second.address).accounts.createAccount({ username: 'eve', password });
    expect(await refusalOf(stranger)).toContain('REGISTRATION');

    const config = { server_data: joinPath(data, 'before-cluster', 'data') };
    const old = await ServerProcess.start(await temporaryFolder(), { config });
    expect(
      (await readWeb(old.webAddress, await login(connect(old.address), 'ben'), place)).equals(content),
    ).toBe(true);
  },
);

it('init begins a new service where a single server has no accounts', async () => {
  const { node, data } = await singleServer();
  await node.stop();
  expect(succeeded(await node.init())).toContain(`${node.webAddress}/#/signup/`);
  expect(existsSync(joinPath(data, 'data.mdb'))).toBe(false);
});
