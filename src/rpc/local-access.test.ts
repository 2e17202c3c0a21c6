import { expect, it } from 'vitest';
import { isLocalRequest, isPrivateServer, type Exposure, type RequestSource } from './local-access.js';

it.each<[Partial<Exposure>, boolean]>([
  [{}, true],
  [{ listening: ['::1', '127.0.0.2'] }, true],
  [
    { announced: ['http://localhost:8080', '127.0.0.11:8888', 'http://[::1]:82', 'https://a.localhost'] },
    true,
  ],
  [{ host: 'Laptop', announced: ['http://laptop:8080'] }, true],
  [{ listening: ['0.0.0.0'] }, false],
  [{ listening: ['127.0.0.1', '10.0.0.1'] }, false],
  [{ announced: ['http://localhost', 'chat.example.org:8888'] }, false],
  [{ trustedProxies: ['127.0.0.1'] }, false],
])('a server with %j is private: %s', (exposure, expected) => {
  const usual = { host: 'localhost', listening: ['127.0.0.1'], announced: [], trustedProxies: [] };
  expect(isPrivateServer({ ...usual, ...exposure })).toBe(expected);
});

it.each<[Partial<RequestSource>, boolean]>([
  [{}, true],
  [{ peer: '::ffff:127.0.0.1', host: '[::1]:8080' }, true],
  [{ headers: { origin: 'http://localhost:8081' } }, true],
  [{ peer: '192.0.2.1' }, false],
  [{ peer: '' }, false],
  [{ host: '' }, false],
  [{ host: 'localhost.example' }, false],
  [{ host: 'notlocalhost' }, false],
  [{ host: '127.0.0.1.example' }, false],
  [{ headers: { origin: 'null' } }, false],
  [{ headers: { origin: 'https://elsewhere.example' } }, false],
  ...['forwarded', 'via', 'x-forwarded-proto', 'x-real-ip', 'cf-connecting-ip', 'holdfast-sender'].map(
    (name): [Partial<RequestSource>, boolean] => [{ headers: { [name]: '127.0.0.1' } }, false],
  ),
])('a request with %j is local: %s', (source, expected) => {
  const usual = { peer: '127.0.0.1', host: 'localhost:8080', headers: {} };
  expect(isLocalRequest({ ...usual, ...source }, 'localhost')).toBe(expected);
});
