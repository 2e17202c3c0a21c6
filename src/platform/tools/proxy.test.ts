import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo, type Server } from 'node:net';
import { pipeline } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { serveHttp, startEtcdMirror } from '../../../test/testkit/etcd/etcd-mirror.js';
import { makeCertificate, readCertificate } from '../../../test/testkit/server/certificates.js';
import { download } from './download.js';
import { downloadRelease } from './etcd-release.js';
import { aptEnvironment } from './proxy.js';

async function listen(server: Server): Promise<string> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A proxy for loopback that responds to CONNECT with this status. At 0, it hangs up. */
async function startProxy(status = 200) {
  const requests: { target: string; login: string }[] = [];
  const server = createServer().on('connect', ({ url: target = '', headers }, socket) => {
    requests.push({ target, login: atob(headers['proxy-authorization']?.replace('Basic ', '') ?? '') });
    if (status !== 0) socket.write(`HTTP/1.1 ${status} Status\r\n\r\n`);
    if (status !== 200) socket.end();
    else pipeline(socket, connect(Number(target.split(':')[1]), '127.0.0.1'), socket, () => undefined);
  });
  return { address: await listen(server), requests };
}

it("downloads etcd's checksums and archive through the proxy, with the login from its URL", async () => {
  const [{ address, requests }, mirror] = [await startProxy(), await startEtcdMirror()];
  const env = { ...mirror.env, HTTP_PROXY: `http://ann:p%40ss@${address}` };
  expect(String(await downloadRelease(mirror.release, env, {}))).toContain('etcd Version');
  expect(requests.length).toBeGreaterThanOrEqual(2);
  expect(requests.filter(({ login }) => login !== 'ann:p@ss')).toEqual([]);
});

it.each(['HTTPS_PROXY', 'https_proxy'])(
  "uses %s, and still checks the server's certificate",
  async (name) => {
    const { address, requests } = await startProxy();
    const target = await listen(createTlsServer(await readCertificate(await makeCertificate())));
    await expect(download(`https://${target}`, { env: { [name]: address } })).rejects.toThrow(
      `through the proxy ${address}: the connection failed with SELF_SIGNED_CERT_IN_CHAIN`,
    );
    expect(requests).toEqual([{ target, login: '' }]);
  },
);

it.each(['NO_PROXY', 'no_proxy'])('goes directly to the hosts in %s', async (name) => {
  const { address, requests } = await startProxy();
  const url = await serveHttp((_request, response) => response.writeHead(404).end());
  const env = { HTTP_PROXY: address, [name]: 'example.org, 127.0.0.1' };
  await expect(download(url, { env })).rejects.toThrow(`${url}: HTTP status 404`);
  expect(requests).toEqual([]);
});

it.each([
  [407, 'the proxy requires a valid username and password'],
  [403, 'the proxy refused the connection with HTTP status 403'],
  [0, 'the connection failed'],
])('names a proxy that responds with %i, but not its password', async (status, reason) => {
  const { address } = await startProxy(status);
  const url = (await serveHttp(() => undefined)).replace('http', 'https');
  await expect(download(url, { env: { HTTPS_PROXY: `http://ann:secret@${address}` } })).rejects.toThrow(
    `${url} through the proxy ${address}: ${reason}`,
  );
});

it.each(['socks4://ann:secret@localhost', 'http://ann:secret@'])('refuses the proxy %s', async (proxy) => {
  const url = await serveHttp((_request, response) => response.end());
  await expect(download(url, { env: { HTTPS_PROXY: proxy } })).rejects.toThrow(
    /^HTTPS_PROXY must be a URL(?!.*secret)/,
  );
});

it('gives apt the variables in lower case', () => {
  expect(aptEnvironment({ HTTPS_PROXY: 'a', NO_PROXY: 'b', no_proxy: 'c' })).toMatchObject({
    https_proxy: 'a',
    no_proxy: 'c',
  });
});
