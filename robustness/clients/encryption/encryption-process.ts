// The encrypted workload has a process of its own, because its computations would delay the other clients' requests.
import { HistoryWriter } from '../../history/history-writer.js';
import { Random } from '../../random.js';
import { EncryptedWorkload } from './encrypted-workload.js';

/** Each order is answered when it is done. `finish` stops the changes, and reads everything. */
export type EncryptionOrder =
  | {
      readonly order: 'start';
      readonly history: string;
      readonly folder: string;
      readonly seed: number;
      /** A factor for the pauses. */
      readonly slowdown: number;
      readonly servers: readonly string[];
      readonly accounts: readonly { readonly username: string; readonly password: string }[];
    }
  | { readonly order: 'finish' };

/** Average milliseconds between two changes, and between two other steps. That makes about one step per second. */
const pause = 2_000;

let finish: (() => Promise<void>) | undefined;

async function carryOut(order: EncryptionOrder): Promise<void> {
  if (order.order === 'finish') return finish?.();
  const history = new HistoryWriter(order.history);
  const workload = new EncryptedWorkload(
    { ...order, history, random: new Random(order.seed) },
    order.accounts,
  );
  await workload.prepare();
  let goesOn = true;
  const playing = workload.play(() => goesOn, pause * order.slowdown);
  playing.catch(() => undefined);
  finish = async () => {
    goesOn = false;
    try {
      await playing;
      await workload.finish();
    } finally {
      await workload.team.close();
      await history.close();
    }
  };
}

process.on('message', (order: EncryptionOrder) => {
  carryOut(order).then(
    () => process.send?.([]),
    (error: unknown) =>
      process.send?.([error instanceof Error ? (error.stack ?? error.message) : String(error)]),
  );
});
// The run has ended.
process.on('disconnect', () => process.exit());
