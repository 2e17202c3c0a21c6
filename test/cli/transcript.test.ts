import { expect, it } from 'vitest';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

it('prints a period with older roots, polls and acknowledgements, and marks nothing as read', async () => {
  const { ana, ben, cat } = (await startPeople('ben', 'cat', 'ana')).people;
  await ana.run(['channel', 'create', 'Ops', 'ben', 'cat', '--handle', 'ops']);
  const send = async (...words: string[]) =>
    objects((await ana.run(['--json', 'send', '#ops', ...words])).out)[0];
  await send('unrelated');
  const root = await send('old root');
  const target = { conversationId: String(root?.conversation_id) };
  const since = new Date(Date.parse(String(root?.create_time)) + 1);
  await expect.poll(() => Date.now()).toBeGreaterThan(since.getTime());
  await send('new reply', '--thread', String(root?.seq));
  await ana.run(['delete', '#ops', String((await send('secret'))?.seq), '--for-everyone']);
  await ana.run(['poll', 'create', '#ops', 'Lunch?', 'Pizza', 'Soup']);
  const { seq } = await ana.client.sendMessage({
    target,
    text: 'Fire',
    clientMessageId: 'u',
    content: { type: 'urgent', mode: 'each' },
  });
  await UrgentClient.of(ben.client).acknowledge({ ...target, seq });
  const { readSeq } = await cat.client.getConversation(target);

  const { out } = await cat.run(['transcript', '#ops', '--since', since.toISOString()]);
  expect(out).toMatch(/old root.*new reply.*was deleted.*Pizza.*Fire.*Messages in the period: 4\.\n$/s);
  expect(out).toMatch(/^Acknowledged .* by `ben`$/m);
  expect(out).toContain('A complete transcript ends with a count of its messages.');
  expect(out).toContain('This message is from before the period. Its thread continues below.');
  expect(out).toContain('Not acknowledged by `cat`');
  expect(out).not.toMatch(/unrelated|secret/);
  const document = (
    await cat.run(['transcript', '#ops', '--since', since.toISOString(), '--style', 'document'])
  ).out;
  expect(document).toMatch(
    /Participants.*old root.*\n {2}> new reply.*was deleted.*Pizza.*Fire.*the 3 messages/s,
  );
  expect(document).toMatch(/^ben acknowledged at \d\d:/m);
  expect(document).toContain("cat didn't acknowledge");
  expect(document).not.toMatch(/unrelated|secret/);
  expect(await cat.client.getConversation(target)).toMatchObject({ readSeq });
  expect((await ana.run(['transcript', '#ops', '--since', '1h'])).out).toContain('ana created the channel');
  expect((await cat.run(['transcript', '#ops', '--since', '1h', '--until', '2h'])).status).toBe(2);
});
