// One of several processes with clients. The run starts it and sends it orders as messages.
import { Random } from '../random.js';
import { HistoryWriter } from '../history/history-writer.js';
import { Crowd, type CrowdSetup } from './crowd.js';

/**
 * An order to the process. `calm`: stop all clients except followers. `finish`: stop the followers once they
 * have received the last messages.
 */
export type ClientOrder =
  | ({ readonly order: 'start'; readonly history: string; readonly seed: number } & Omit<
      CrowdSetup,
      'random' | 'history'
    >)
  | { readonly order: 'calm' }
  | {
      readonly order: 'finish';
      readonly conversations: Readonly<Record<string, readonly string[]>>;
      readonly groups: Readonly<Record<string, readonly string[]>>;
      readonly changing: Readonly<Record<string, readonly string[]>>;
    };

/** The answer after an order was executed. `missing`: last messages that followers have not received. */
export type ClientAnswer = { readonly done: ClientOrder['order']; readonly missing?: readonly string[] };

let crowd: Crowd | undefined;
let history: HistoryWriter | undefined;

async function carryOut(order: ClientOrder): Promise<ClientAnswer> {
  if (order.order === 'start') {
    history = new HistoryWriter(order.history);
    crowd = new Crowd({ ...order, history, random: new Random(order.seed) });
    crowd.start();
    return { done: 'start' };
  }
  if (!crowd || !history) throw new Error('there is nobody yet');
  if (order.order === 'calm') {
    await crowd.calm();
    return { done: 'calm' };
  }
  const missing = await crowd.finish(order);
  await history.close();
  return { done: 'finish', missing };
}

process.on('message', (order: ClientOrder) => {
  carryOut(order).then(
    (answer) => process.send?.(answer),
    (error: unknown) => {
      process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
      process.exit(1);
    },
  );
});
// The run has ended.
process.on('disconnect', () => process.exit());
