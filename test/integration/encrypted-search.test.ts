import { expect, it } from 'vitest';
import { SearchClient, type SearchRequest } from '../../src/client/rpc/search-client.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { startServer } from '../testkit/server/running-server.js';

it('a device searches an encrypted conversation as a server would, and says what it could not read', async () => {
  const servers = [(await startServer()).address];
  const ann = await EncryptingDevice.setUp(servers, 'ann');
  const ben = await EncryptingDevice.setUp(servers, 'ben');
  const { id } = await ann.encryption.createChannel({ title: 'Breach', usernames: ['ben'] });
  const first = await ann.say(id, 'The key is rotated');
  await ben.say(id, 'Which keys? See https://example.com', { threadSeq: first.seq });
  const gone = await ann.say(id, 'a deleted key');
  await ann.client.deleteMessages({ conversationId: id, seqs: [gone.seq], forEveryone: true });
  await ann.say(id, 'Monkeys did it');
  const search = async (query: string, request: Partial<SearchRequest> = {}, { client } = ben) =>
    SearchClient.of(client).messages({ conversationId: id, query, ...request });
  const texts = async (...given: Parameters<typeof search>) =>
    (await search(...given)).hits.map(({ message }) => message.text.split(' ')[0]);

  expect(await search('ROTATED')).toMatchObject({
    hits: [
      { message: { seq: first.seq }, excerpt: [{ text: 'The key is ' }, { text: 'rotated', found: true }] },
    ],
    nextPageToken: '',
    isCut: false,
    missingBefore: 0,
  });
  expect(await texts('key')).toEqual(['Monkeys', 'Which', 'The']);
  expect(await texts('key', { bestFirst: true })).toEqual(['The', 'Monkeys', 'Which']);
  expect([await texts('rotating keys', { wordForms: true }), await texts('rotating')]).toEqual([['The'], []]);
  expect(await texts('key* from:Ann')).toEqual(['The']);
  expect(await texts('key -from:me -monkey')).toEqual(['The']);
  expect(await texts('has:link in:thread')).toEqual(['Which']);
  expect(await texts('key before:2020')).toEqual([]);
  expect(await texts('encrypted OR ciphertext')).toEqual([]);
  await expect(search('on:2020 OR on:2021')).rejects.toMatchObject({ reason: 'QUERY_OR_INVALID' });
  for (const bestFirst of [false, true]) {
    const { nextPageToken: pageToken } = await search('key', { pageSize: 2, bestFirst });
    expect(await texts('key', { pageToken, bestFirst })).toEqual([bestFirst ? 'Which' : 'The']);
  }

  const laptop = await ben.signInElsewhere();
  await expect(search('key', {}, laptop)).rejects.toMatchObject({ reason: 'ENCRYPTION_DEVICE_UNAPPROVED' });
  await laptop.encryption.reset();
  expect(await search('key', {}, laptop)).toMatchObject({ hits: [], missingBefore: 0, hasUndecrypted: true });
});
