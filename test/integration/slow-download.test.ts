import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import type { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { connect, join } from '../testkit/client/api-client.js';
import { makeCertificate, readCertificate } from '../testkit/server/certificates.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const size = 12_000_000;
/** Begins with a single byte of a block. */
const from = 262_143;

/** Lets the server run ahead of the reader. */
async function readSlowly(stream: Readable): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) {
    chunks.push(chunk as Buffer);
    for (let i = 0; i < 20; i += 1) await setImmediate();
  }
  return Buffer.concat(chunks);
}

it('sends every byte of a file to slow readers, over HTTP, HTTP/2 and gRPC', async () => {
  const tls = await makeCertificate();
  const { ca } = await readCertificate(tls);
  const bytes = randomBytes(size);
  for (const secure of [false, true]) {
    const config = secure ? { host: '127.0.0.1', tls } : {};
    const server = await ServerProcess.start(await temporaryFolder(), { config });
    const client = connect(server.address, secure ? ca : undefined);
    const ann = await join(client, 'ann');
    const { file } = await client.files.createFile({ name: 'a', size: BigInt(size), clientFileId: 'a' }, ann);
    const fileId = file?.id ?? '';
    async function* parts() {
      yield await Promise.resolve({ fileId });
      for (let at = 0; at < size; at += 1_000_000) yield { data: bytes.subarray(at, at + 1_000_000) };
    }
    await client.files.upload(parts(), ann);

    const received: Buffer[] = [];
    for await (const { data } of client.files.download({ place: { fileId }, offset: BigInt(from) }, ann)) {
      received.push(Buffer.from(data));
      await setImmediate();
    }
    expect(bytes.subarray(from).equals(Buffer.concat(received))).toBe(true);

    const headers = { ...ann.headers, range: `bytes=${from}-` };
    const path = `/files/${fileId}`;
    let answer: Readable;
    if (secure) {
      const session = connectHttp2(server.webAddress, { ca });
      onTestFinished(() => session.destroy());
      answer = session.request({ ':path': path, ...headers });
    } else
      [answer] = (await once(get(`${server.webAddress}${path}`, { headers }), 'response')) as [
        IncomingMessage,
      ];
    expect(bytes.subarray(from).equals(await readSlowly(answer))).toBe(true);
  }
});
