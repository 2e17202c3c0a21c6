import { Code } from '@connectrpc/connect';
import { expect, it } from 'vitest';
import { ClientError } from '../../../../src/client/client-error.js';
import { LinkPreviews, maxCached } from './link-previews.js';

const preview = { title: 'Title', description: '', siteName: '', picture: new Uint8Array() };
const link = (url: string) => ({ conversationId: 'c', url });
const settled = async () => new Promise((resolve) => setTimeout(resolve));

function start() {
  const calls: { url: string; end: (error?: ClientError) => void }[] = [];
  const pauses: (() => void)[] = [];
  const answered: string[] = [];
  const previews = new LinkPreviews(
    {
      get: async ({ url }) =>
        new Promise((resolve, reject) =>
          calls.push({ url, end: (error) => (error ? reject(error) : resolve(preview)) }),
        ),
    },
    { wait: async () => new Promise((resolve) => pauses.push(resolve)) },
  );
  const want = (url: string) => previews.want(link(url), (one) => answered.push(`${url} ${one?.title}`));
  const end = async (at: number, error?: ClientError) => {
    calls[at]?.end(error);
    await settled();
  };
  return { previews, want, end, pauses, answered, asked: () => calls.map(({ url }) => url || '?').join('') };
}

it('asks for three links at a time, once for each, and not for those that have left the screen', async () => {
  const { want, end, asked, answered } = start();
  for (const url of 'aabcde') want(url);
  want('f')();
  expect(asked()).toBe('?');
  await end(0);
  expect(asked()).toBe('?edc');
  for (const at of [1, 2, 3, 4, 5]) await end(at);
  expect(asked()).toBe('?edcba');
  expect(answered).toEqual(Array.from('edcbaa', (url) => `${url} Title`));
});

it('asks no more if previews are off', async () => {
  const { want, end, asked } = start();
  for (const url of 'ab') want(url);
  await end(0, new ClientError(Code.FailedPrecondition, 'LINK_PREVIEWS_OFF', ''));
  want('c');
  expect(asked()).toBe('?');
});

it('asks again after a pause if no server has answered', async () => {
  const { want, end, asked, pauses, answered } = start();
  want('a');
  await end(0);
  await end(1, new ClientError(Code.Unavailable, 'UNREACHABLE', ''));
  expect(asked()).toBe('?a');
  pauses[0]?.();
  await settled();
  await end(2);
  expect(answered).toEqual(['a Title']);
});

it('forgets the answer that was not used for the longest time', async () => {
  const { previews, want, end } = start();
  for (let at = 0; at <= maxCached; at += 1) {
    want(String(at));
    if (at === 0) await end(0);
    await end(at + 1);
    previews.known(link('0'));
  }
  expect(['0', '1', '2'].map((url) => previews.known(link(url)))).toEqual([preview, undefined, preview]);
});
