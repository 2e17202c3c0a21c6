import { it } from 'vitest';
import { randomRound } from '../testkit/cluster/random-round.js';

// `npm run test:long` has longer rounds on five nodes, with a new seed each time, and with damaged disks, whose repairs take long.
const faults =
  'writer,kill,crash,pause,halt,cut,cut-out,cut-in,hold,slow,handover,clock,restart,rolling-restart,replace,compact,defragment';

it('keeps every promise in a short round of random calls and faults (G1 to G10)', async () => {
  await randomRound(0.5, '--nodes', '3', '--seed', '1', '--faults', faults);
}, 600_000);
