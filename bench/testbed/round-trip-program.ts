// Runs on a host of the test bed, and prints the milliseconds of round trips to the address in its argument. The other
// host's kernel refuses each connection, so no program there adds to the time.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const closedPort = 9;
const [, , host] = process.argv;
if (host === undefined) throw new Error('the address of a host is missing');

for (;;) {
  const socket = connect({ host, port: closedPort });
  const begin = performance.now();
  const [error] = (await once(socket, 'error')) as [NodeJS.ErrnoException];
  if (error.code !== 'ECONNREFUSED') throw error;
  process.stdout.write(`${performance.now() - begin}\n`);
  await sleep(100);
}
