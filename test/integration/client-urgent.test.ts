import { expect, it } from 'vitest';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { startPeople } from '../testkit/cli/cli-people.js';

const request = {
  target: { username: 'ben' },
  text: 'the pump stands',
  clientMessageId: 'm',
  content: { type: 'urgent', mode: 'any' },
} as const;

it('sends, edits, forwards and acknowledges an urgent message', async () => {
  const { ann, ben } = (await startPeople('ann', 'ben')).people;
  const [anns, bens] = [UrgentClient.of(ann.client), UrgentClient.of(ben.client)];
  const sent = await ann.client.sendMessage(request);
  expect(sent).toMatchObject({ text: request.text, content: { state: 'open', addressedCount: 1 } });
  expect((await anns.get(sent)).recipients).toMatchObject([{ username: 'ben', reach: 'noDevice' }]);
  expect((await bens.get(sent)).recipients[0]).not.toHaveProperty('reach');
  await ann.client.changes.edit({ ...sent, text: 'both stand' });
  const forward = { target: request.target, text: '', clientMessageId: 'f', forward: sent };
  expect(await ann.client.sendMessage(forward)).not.toHaveProperty('content');
  expect(await bens.listPending()).toMatchObject([{ message: { text: 'both stand' }, mayRing: true }]);
  expect((await bens.acknowledge(sent)).content).toMatchObject({ state: 'acknowledged', endedBy: 'ben' });
  expect(await bens.listPending()).toEqual([]);
});

it('refuses an urgent message whose ID and text an ordinary one has', async () => {
  const { client } = (await startPeople('ann', 'ben')).people.ann;
  await client.sendMessage({ ...request, content: undefined });
  await expect(client.sendMessage(request)).rejects.toMatchObject({
    reason: 'CLIENT_MESSAGE_ID_REUSED',
    final: true,
  });
});
