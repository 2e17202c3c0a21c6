import { expect, it } from 'vitest';
import { makeCertificate } from '../../test/testkit/server/certificates.js';
import { pushSchema, readPush } from './push-config.js';

function contactOf(sources: Partial<Parameters<typeof readPush>[1]>): string | undefined {
  const usual = { host: '0.0.0.0', web_addresses: [], server_addresses: [] };
  return readPush(pushSchema.parse({}), { ...usual, ...sources })?.contact;
}

it.each([
  { web_addresses: ['https://localhost', 'https://10.0.0.1', 'https://[::1]', 'https://chat.example.org'] },
  { web_addresses: ['https://chat.local', 'http://chat.example.org:8080/'] },
  { mail: { from: 'chat@localhost', page: 'https://chat.example.org' } },
  { server_addresses: ['chat.example.org:8888'], tls: { cert: 'missing.pem' } },
  { host: 'chat.example.org' },
  { peers: { a: 'node1:9888', b: 'chat.example.org:9888' } },
])('finds a public domain for the contact in %j', (sources) => {
  expect(contactOf(sources)).toBe('https://chat.example.org');
});

it("takes the certificate's name, or the sender of mail", async () => {
  expect(contactOf({ tls: await makeCertificate('chat.example.org') })).toBe('https://chat.example.org');
  expect(contactOf({ mail: { from: 'Chat <chat@example.org>' } })).toBe('mailto:chat@example.org');
});
