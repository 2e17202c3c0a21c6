import { assert, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { startPebble } from '../testkit/external/pebble.js';
import { shownCertificate } from '../testkit/network/shown-certificate.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const name = 'chat.example.test';

it('five nodes share a certificate, renew it with two dead, and show it without a majority', async () => {
  const hosts = [1, 2, 3, 4, 5].map((number) => `127.0.0.${number}`);
  const pebble = await startPebble({ names: { [name]: hosts } });
  const [port = 0, webPort = 0, peerPort = 0, raftPort = 0] = await freePorts(4);
  const settings = {
    url: `https://${name}`,
    acme: pebble.settings,
    refuse_when_cut_off: false,
    search: false,
    port,
    web_port: webPort,
    peer_port: peerPort,
    distributed_mode: true,
    peers: Object.fromEntries(hosts.map((host, index) => [`node${index}`, `${host}:${raftPort}`])),
  };
  const nodes = await Promise.all(
    hosts.map(async (host, index) =>
      ServerProcess.launch(await temporaryFolder(), {
        nodeId: `node${index}`,
        config: { ...settings, host },
      }),
    ),
  );
  const last = nodes[4];
  assert(last);
  const commonSerial = async (some: readonly string[]) => {
    let serials: (string | undefined)[] = [];
    const agree = async () => {
      const shown = await Promise.all(
        some.map(async (host) => shownCertificate(host, webPort, name, pebble.root)),
      );
      serials = shown.map((certificate) => certificate?.serialNumber);
      return serials.every((serial) => serial !== undefined && serial === serials[0]);
    };
    await eventually('the nodes show one trusted certificate', agree, 150_000, 500);
    return serials[0];
  };
  const first = await commonSerial(hosts);
  expect(pebble.program.output.match(/Issued certificate serial/g)).toHaveLength(1);

  // The next two validations go to the dead nodes.
  await pebble.setNames({ [name]: [1, 0, 2, 3, 4].map((index) => hosts[index] ?? '') });
  await Promise.all(nodes.slice(0, 2).map(async (node) => node.kill()));
  const shell = new CommandLine(await temporaryFolder(), '');
  const renew = async () => shell.run(['certs', 'renew', '--config', last.configPath, '--node-id', 'node4']);
  await eventually(
    'the cluster has a leader',
    async () => {
      const outcome = await renew();
      if (outcome.status !== 3) expect(outcome).toMatchObject({ status: 0 });
      return outcome.status === 0;
    },
    90_000,
    500,
  );
  const second = await commonSerial(hosts.slice(2));
  expect(second).not.toBe(first);

  await Promise.all(nodes.slice(2).map(async (node) => node.kill()));
  await last.launch();
  expect(await commonSerial(hosts.slice(4))).toBe(second);
  // Until then, it has nothing to close, and leaves the signal to the system.
  await eventually('it waits for its cluster', () => last.output.includes('is starting'));
  expect(await last.stop(), last.log).toBe(0);
}, 360_000);
