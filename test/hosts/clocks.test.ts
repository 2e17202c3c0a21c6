import { join as joinPath } from 'node:path';
import { timestampMs } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { connect, join, login, refusalOf } from '../testkit/client/api-client.js';
import { joinSurely, patient } from '../testkit/client/patient-client.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { metricOf, statusOn } from '../testkit/hosts/operator-view.js';
import { describeOnBed, startBed } from '../testkit/hosts/test-bed.js';
import { itLong } from '../testkit/runner/how-often.js';
import { ServerProcess, program } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const year = 365 * 86_400_000;
const slowly = { interval: 500, timeout: 60_000 };

describeOnBed('a wrong clock (G13)', () => {
  it('on one node of three locks nobody out and dates nothing, even when another node is dead', async () => {
    const cluster = await TestCluster.onHosts(3, {}, { delay: 5 });
    const [right, wrong] = [cluster.node(0), cluster.node(1)];
    await wrong.host.setClock(year);
    await cluster.start();
    const ann = await joinSurely(right.client, 'ann');
    const expectTrueTime = async (text: string) => {
      await login(patient(wrong.client), 'ann');
      const request = { target: { case: 'username' as const, value: 'ann' }, text, clientMessageId: text };
      const { message } = await patient(wrong.client).messages.sendMessage(request, ann);
      expect(Math.abs((message?.createTime ? timestampMs(message.createTime) : 0) - Date.now())).toBeLessThan(
        600_000,
      );
    };
    await expectTrueTime('started');
    const headers = [(await fetch(`${wrong.webAddress}/healthz`)).headers];
    await patient(wrong.client).sessions.listSessions({}, { ...ann, onHeader: (one) => headers.push(one) });
    for (const date of headers.flatMap((one) => [one.get('date'), one.get('holdfast-date')]))
      expect(Math.abs(Date.parse(date ?? '') - Date.now())).toBeLessThan(600_000);
    await expect
      .poll(async () => statusOn(right), slowly)
      .toContain(
        'The clock on node2 is off by +365 d, so the node is using the time that most nodes agree on',
      );
    expect(await metricOf(wrong, 'holdfast_clock_offset_seconds')).toBeCloseTo(year / 1_000, -2);
    await expect.poll(() => wrong.log, slowly).toContain('The clock on node2 is more than a day ahead');

    await cluster.node(2).host.destroy();
    await wrong.kill();
    await wrong.start();
    await expectTrueTime('restarted');
    await expect.poll(async () => metricOf(right, 'holdfast_clock_confirmed'), slowly).toBe(0);
    await wrong.host.setClock(0);
    await expect.poll(async () => metricOf(right, 'holdfast_clock_confirmed'), slowly).toBe(1);
  });

  itLong('on a single server deletes no login until somebody confirms the date', async () => {
    const host = await (await startBed()).addHost('alpha');
    const folder = await temporaryFolder();
    const server = await ServerProcess.start(folder, { wrapper: host.wrapper, config: { port: 8888 } });
    const address = `127.0.0.1:${await host.forward('localhost', 8888)}`;
    const ann = await join(connect(address), 'ann');
    const holdfast = async (...words: string[]) =>
      host.run([process.execPath, program, ...words, '--config', joinPath(folder, 'config.json')]);
    const confirm = async (time: number) =>
      holdfast('admin', 'confirm-date', new Date(time).toISOString().slice(0, 10));
    /** A login deletes the expired sessions of its account. */
    const firstSession = async () => {
      const client = connect(address);
      await login(client, 'ann');
      return refusalOf(client.sessions.listSessions({}, ann));
    };
    await server.stop();
    await host.setClock(year);
    // By the second start, the database has been written under the wrong clock.
    for (let start = 0; start < 2; start += 1) {
      await server.stop();
      await server.start();
      expect(await firstSession()).toBe('Unauthenticated SESSION_EXPIRED');
    }
    await expect.poll(() => server.log, slowly).toContain('admin confirm-date');
    expect(await holdfast('status')).toContain('jumped by +365 d');
    await expect(confirm(Date.now())).rejects.toThrow("This date doesn't match the server's clock");
    expect(await confirm(Date.now() + year)).toContain('will now be deleted');
    expect(await firstSession()).toBe('Unauthenticated SESSION_ENDED');
    await expect.poll(() => server.log, slowly).toContain('CLOCK_JUMPED is resolved');
    await server.stop();
    await server.start();
    expect(await holdfast('status')).not.toContain('jumped');
  });
});
