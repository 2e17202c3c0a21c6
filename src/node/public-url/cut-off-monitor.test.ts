import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { readConfig } from '../../config/config.js';
import type { TcpPort } from '../../transport/network/tcp-port.js';
import { CutOffMonitor } from './cut-off-monitor.js';

vi.mock('./shared-name.js', () => ({
  ownRecords: async () => Promise.resolve(['192.0.2.1']),
  unlistedAddresses: () => [],
}));

/** Enough to notice that the node is cut off. */
const checks = 14;

it.each([
  [undefined, 0],
  [true, 1],
] as const)('with dns and refuse_when_cut_off %s, closes the port %i times', async (refuses, times) => {
  const folder = await temporaryFolder();
  const path = join(folder, 'config.json');
  const node = { id: 'a', address: '127.0.0.1:9888' };
  await writeFile(
    path,
    JSON.stringify({ url: 'http://chat.test', node, dns: true, refuse_when_cut_off: refuses }),
  );
  const pause = vi.fn<TcpPort['pause']>();
  const runs: string[] = [];
  const monitor = new CutOffMonitor({
    config: readConfig(path, {}),
    folder,
    logger: pino({ enabled: false }),
    web: { ready: false, port: { pause } as unknown as TcpPort },
    addresses: () => ({ servers: [], webServers: [] }),
    observer: { onStart: () => undefined, onRun: (name) => runs.push(name) },
  });
  onTestFinished(async () => monitor.close());
  await monitor.start('192.0.2.1');
  await expect.poll(() => runs.filter((name) => name === 'web_port').length).toBeGreaterThan(checks);
  expect(pause).toHaveBeenCalledTimes(times);
});
