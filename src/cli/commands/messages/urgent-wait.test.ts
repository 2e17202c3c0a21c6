import { expect, it } from 'vitest';
import { ClientError } from '../../../client/client-error.js';
import type { UrgentState } from '../../../client/rpc/urgent-client.js';
import type { Message } from '../../../client/types.js';
import { untilAcknowledged } from './urgent-wait.js';

const message = (state: UrgentState, createTime = 1) =>
  ({ seq: 3, createTime, content: { type: 'urgent', mode: 'any', state } }) as Message;

/** The time is over after the last answer. */
async function wait(...answers: (Message | ClientError)[]) {
  const timeout = new AbortController();
  const read = async () => {
    const answer = answers.shift() ?? ClientError.lost();
    if (answers.length === 0) timeout.abort();
    return answer instanceof ClientError ? Promise.reject(answer) : [answer];
  };
  return untilAcknowledged(message('open'), read, { wait: () => Promise.resolve() }, timeout.signal);
}

it('waits through an outage of all servers', async () => {
  const outage = [ClientError.lost(), ClientError.ofConnection('UNREACHABLE', undefined)];
  expect(await wait(...outage, message('open'), message('acknowledged'))).toEqual(message('acknowledged'));
  await expect(wait(...outage)).rejects.toMatchObject({ status: 8 });
});

it.each(['cancelled', 'resolved', 'expired'] as const)('fails if the message is %s', async (state) => {
  await expect(wait(message(state))).rejects.toMatchObject({ status: 7, details: { state } });
});

it('does not take the acknowledgement of another message that has the number after a restore', async () => {
  await expect(wait(message('acknowledged', 2))).rejects.toMatchObject({ status: 7 });
});
