import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import sharp from 'sharp';
import { expect, it, onTestFinished } from 'vitest';
import { WebLinkReader } from '../../src/adapters/link-previews/web-link-reader.js';
import { WebPictures } from '../../src/adapters/pictures/web-pictures.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const html = { 'content-type': 'text/html' };
const never = new AbortController().signal;

/** A site on a loopback address. */
async function site(answer: RequestListener, host = '127.0.0.1') {
  const asked: string[] = [];
  const server = createServer((request, response) => {
    asked.push(request.url ?? '');
    answer(request, response);
  }).listen(0, host);
  await once(server, 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const { port } = server.address() as AddressInfo;
  return { url: `http://${host}:${port}`, port, asked };
}

async function reader(allowed = ['127.0.0.1'], patience?: number) {
  const pictures = await WebPictures.open(await temporaryFolder(), process.env.PATH);
  onTestFinished(() => pictures.close());
  return new WebLinkReader({ allowed, pictures, ...(patience && { patience }) });
}

it('follows redirects, unpacks, and makes a small copy of the picture', async () => {
  const photo = await sharp({ create: { width: 1_200, height: 600, channels: 3, background: 'teal' } })
    .png()
    .toBuffer();
  const { url } = await site(({ url: path }, response) => {
    if (path === '/short') response.writeHead(302, { location: '/blog/post' }).end();
    else if (path === '/blog/photo') response.writeHead(200, { 'content-type': 'image/png' }).end(photo);
    else if (path === '/blog/drawing')
      response.writeHead(200, { 'content-type': 'image/png' }).end('<svg width="9" height="9"/>');
    else {
      const page = `<title>Post</title><meta property="og:image" content="${path === '/blog/post' ? 'photo' : 'drawing'}">`;
      response.writeHead(200, { ...html, 'content-encoding': 'gzip' }).end(gzipSync(page));
    }
  });
  const links = await reader();
  const preview = await links.read(`${url}/short#part`, never);
  expect(preview?.title).toBe('Post');
  expect(await sharp(preview?.picture).metadata()).toMatchObject({ format: 'webp', width: 320, height: 160 });
  expect(await links.read(`${url}/blog/photo`, never)).toMatchObject({
    title: '',
    picture: preview?.picture,
  });
  expect(await links.read(`${url}/blog/other`, never)).toMatchObject({
    title: 'Post',
    picture: new Uint8Array(),
  });
});

it('makes a card of a careless site', async () => {
  const photo = await sharp({ create: { width: 9, height: 9, channels: 3, background: 'teal' } })
    .png()
    .toBuffer();
  const { url } = await site(({ url: path }, response) => {
    if (path === '/short')
      response.writeHead(302, { location: Buffer.from('/Köln').toString('latin1') }).end();
    else if (path === '/photo') response.writeHead(200, { 'content-type': 'binary/octet-stream' }).end(photo);
    else if (path !== '/K%C3%B6ln') response.writeHead(404).end();
    else
      response
        .writeHead(200, html)
        .write('<title>Cut off</title><meta property="og:image" content="/photo">', () =>
          response.socket?.end(),
        );
  });
  const preview = await (await reader()).read(`${url}/short`, never);
  expect(preview?.title).toBe('Cut off');
  expect(await sharp(preview?.picture).metadata()).toMatchObject({ format: 'webp' });
});

it('calls no address that is neither public nor named, by no detour', async () => {
  const inner = await site(
    (_, response) => response.writeHead(200, html).end('<title>Inside</title>'),
    '127.0.0.2',
  );
  const outer = await site(({ url: path }, response) => {
    if (path === '/redirect') response.writeHead(302, { location: inner.url }).end();
    else
      response
        .writeHead(200, html)
        .end(`<title>Outer</title><meta property="og:image" content="${inner.url}/a">`);
  });
  const links = await reader();
  for (const url of [
    inner.url,
    inner.url.replace('http', 'https'),
    `${outer.url}/redirect`,
    'file:///x',
    'nonsense',
  ])
    expect(await links.read(url, never)).toBeUndefined();
  expect(await links.read(outer.url, never)).toMatchObject({ title: 'Outer', picture: new Uint8Array() });
  expect(inner.asked).toEqual([]);
  const asked = outer.asked.length;
  const strict = await reader(['127.0.0.2']);
  expect(await strict.read(`http://localhost:${outer.port}`, never)).toBeUndefined();
  expect(outer.asked).toHaveLength(asked);
  expect((await strict.read(inner.url, never))?.title).toBe('Inside');
});

it('gives up on sites that are endless, silent or go round in circles', async () => {
  const { url, asked } = await site(({ url: path }, response) => {
    if (path === '/circle') response.writeHead(301, { location: '/circle' }).end();
    if (path === '/switch') response.writeHead(101, { connection: 'upgrade', upgrade: 'other' }).end();
    if (path === '/missing') response.writeHead(404, html).end('<title>Not found</title>');
    if (path !== '/endless') return;
    response.writeHead(200, html).write('<title>Endless</title>');
    const more = () => response.write(Buffer.alloc(262_144, ' '));
    response.on('drain', more);
    more();
  });
  const links = await reader();
  expect((await links.read(`${url}/endless`, never))?.title).toBe('Endless');
  expect(await links.read(`${url}/missing`, never)).toBeUndefined();
  expect(await links.read(`${url}/switch`, never)).toBeUndefined();
  expect(await links.read(`${url}/circle`, never)).toBeUndefined();
  expect(asked.filter((path) => path === '/circle')).toHaveLength(6);
  expect(await (await reader(undefined, 50)).read(`${url}/silent`, never)).toBeUndefined();
});

it('fetches a link once for each conversation, for its members only, and not without end', async () => {
  const { url, asked } = await site((_, response) =>
    response.writeHead(200, html).end('<title>Page</title>'),
  );
  const { chat, join } = await startChat({ links: await reader() });
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const { conversationId: id } = await say(chat, ann, 'ben', url);
  const both = await Promise.all([ann, ben].map(async (one) => chat.linkPreviews.get(one, id, url)));
  expect([...both, await chat.linkPreviews.get(ben, id, url)].map((one) => one?.title)).toEqual([
    'Page',
    'Page',
    'Page',
  ]);
  await expect(chat.linkPreviews.get(cat, id, url)).rejects.toMatchObject({
    reason: 'CONVERSATION_NOT_FOUND',
  });
  expect(asked).toHaveLength(1);
  const { conversationId: other } = await say(chat, cat, 'ben', url);
  await chat.linkPreviews.get(cat, other, url);
  expect(asked).toHaveLength(2);
  for (let i = 1; i < 60; i += 1) await chat.linkPreviews.get(cat, other, `${url}/${i}`);
  await expect(chat.linkPreviews.get(cat, other, `${url}/more`)).rejects.toMatchObject({
    reason: 'CALLS_TOO_MANY',
  });
});
