import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { connect, login, refusalOf } from '../testkit/client/api-client.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { uploadWeb } from '../testkit/client/web-files.js';
import { TestCluster, type TestNode } from '../testkit/cluster/test-cluster.js';
import { metricOf, statusOn } from '../testkit/hosts/operator-view.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';

const slowly = { interval: 500, timeout: 90_000 };
const target = { case: 'username' as const, value: 'ann' };

async function piecesOn({ dataFolder }: TestNode) {
  const paths = await readdir(join(dataFolder, 'files'), { recursive: true });
  return paths.filter((path) => /^..\//.test(path)).sort();
}

async function upload(
  { client, webAddress }: TestNode,
  caller: Awaited<ReturnType<typeof login>>,
  name: string,
) {
  const { file } = await patient(client).files.createFile({ name, size: 1_000n, clientFileId: name }, caller);
  return uploadWeb(webAddress, caller, { fileId: file?.id ?? '', offset: 0, bytes: randomBytes(1_000) });
}

describeOnBed('nodes that serve clients on localhost only', () => {
  it('copy files and packs over TLS, say what a firewall keeps from them, and repair their copies (G1)', async () => {
    const certificate = await makeCertificate('node1.example', 'node2.example', 'node3.example');
    const settings = { raft_tls: certificate, packing: { keep_messages: 8, interval_seconds: 1 } };
    const cluster = await TestCluster.onHosts(3, settings, { proxied: true, delay: 5 });
    const { bed } = cluster.network;
    const [first, second, third] = [cluster.node(0), cluster.node(1), cluster.node(2)];
    await cluster.start();
    const ann = await joinSurely(first.client, 'ann');
    await upload(first, ann, 'one');
    expect([...(await piecesOn(second)), ...(await piecesOn(third))]).not.toEqual([]);

    const outside = connect(
      `127.0.0.1:${await bed.expose(first.host, 8888)}`,
      (await readCertificate(certificate)).ca,
    );
    expect(await refusalOf(login(outside, 'ann'))).toBe('Unimplemented METHOD_UNKNOWN');

    for (let i = 0; i < 24; i += 1)
      await patient(first.client).messages.sendMessage(
        { target, text: `${i}`, clientMessageId: `${i}` },
        ann,
      );
    await expect.poll(async () => metricOf(first, 'holdfast_packed_messages'), slowly).toBeGreaterThan(0);
    await third.stop();
    await rm(join(third.dataFolder, 'files'), { recursive: true });
    for (const { host } of [first, second]) await bed.cut(third.host, host, 8888);
    await third.start();
    await expect.poll(async () => metricOf(third, 'holdfast_peer_links_broken'), slowly).toBe(2);
    await expect.poll(async () => metricOf(third, 'holdfast_files_under_replicated'), slowly).toBe(1);
    expect(await metricOf(third, 'holdfast_packs_under_replicated')).toBe(1);
    // The Raft port is enough to compare clocks.
    await expect.poll(async () => metricOf(third, 'holdfast_clock_confirmed'), slowly).toBe(1);
    await expect
      .poll(async () => statusOn(third), slowly)
      .toMatch(
        /node3 can't reach node1 at node1\.example:8888 \(timed out\).*node3 is missing its copy of 1 file and 1 pack/s,
      );
    await expect
      .poll(() => third.log, slowly)
      .toContain('node2 responds on its Raft port, but not at node2.example:8888');

    for (const { host } of [first, second]) await bed.heal(third.host, host, 8888);
    await expect.poll(async () => (await piecesOn(third)).length, slowly).toBeGreaterThanOrEqual(2);
    await expect.poll(async () => statusOn(third), slowly).not.toMatch(/can(not|'t) reach|Under-replicated/);
  });

  it('open `peer_port` if it is set', async () => {
    const cluster = await TestCluster.onHosts(2, { peer_port: 9999 }, { proxied: true });
    const [first, second] = [cluster.node(0), cluster.node(1)];
    await cluster.network.bed.cut(first.host, second.host, 8888);
    await cluster.start();
    await upload(first, await joinSurely(first.client, 'ann'), 'one');
    expect(await piecesOn(second)).toHaveLength(1);
    expect(second.log).toContain('"port":9999');
  });

  it('use another port if a proxy has theirs, and have every feature once a majority has started', async () => {
    const cluster = await TestCluster.onHosts(3, {}, { proxied: true });
    const [first, second] = [cluster.node(0), cluster.node(1)];
    const proxy = `net.createServer((one) => one.destroy()).listen(8888, '${second.host.address}', () => console.log('up'))`;
    await (await second.host.launch([process.execPath, '-e', proxy])).printed(/up/);
    await cluster.network.open();
    await Promise.all([first.start(), second.start()]);
    expect(second.log).toMatch(/port 8888 is in use by .*, so the other nodes will use port \d+/);
    const ann = await joinSurely(first.client, 'ann');
    await first.client.conversations.createGroup({ title: 'Ops', clientGroupId: 'ops' }, ann);
    await upload(first, ann, 'one');
    expect(await piecesOn(second)).toHaveLength(1);
  });
});
