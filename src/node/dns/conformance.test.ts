// The tests of RFC 8906, section 8, with dig as an independent client.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { pino } from 'pino';
import { expect, it } from 'vitest';
import { sampleSource } from '../../../test/testkit/dns/sample-zone.js';
import { lifetime, shared } from '../../../test/testkit/lifetime.js';
import { NameServer } from './name-server.js';

const server = shared(async () => {
  const listen = ['127.0.0.1', '::1'];
  const started = new NameServer({ source: sampleSource(), port: 0, listen, log: pino({ level: 'silent' }) });
  lifetime()(async () => started.close());
  await started.start();
  return started;
});

const plain = '+noedns +noad +norec';
const extended = '+nocookie +noad +norec +noednsneg';
const opt = 'version: 0, flags:; udp: 1232';
const signed = 'version: 0, flags: do; udp: 1232';

it.each<[options: string, status: string, flags: string, answers: number, edns?: string]>([
  [`${plain} soa`, 'NOERROR', 'qr aa', 1],
  [`${plain} type1000`, 'NOERROR', 'qr aa', 0],
  [`${plain} +cd soa`, 'NOERROR', 'qr aa cd', 1],
  [`${plain} +ad soa`, 'NOERROR', 'qr aa', 1],
  [`${plain} +zflag soa`, 'NOERROR', 'qr aa', 1],
  [`${plain} +rec soa`, 'NOERROR', 'qr aa rd', 1],
  [`${plain} +opcode=15 +header-only`, 'NOTIMP', 'qr', 0],
  [`${plain} +tcp soa`, 'NOERROR', 'qr aa', 1],
  [`${extended} +edns=0 soa`, 'NOERROR', 'qr aa', 1, opt],
  [`${extended} +edns=1 soa`, 'BADVERS', 'qr', 0, opt],
  [`${extended} +edns=0 +ednsopt=100 soa`, 'NOERROR', 'qr aa', 1, opt],
  [`${extended} +edns=0 +ednsflags=0x40 soa`, 'NOERROR', 'qr aa', 1, opt],
  [`${extended} +edns=1 +ednsflags=0x40 soa`, 'BADVERS', 'qr', 0, opt],
  [`${extended} +edns=1 +ednsopt=100 soa`, 'BADVERS', 'qr', 0, opt],
  [`${extended} +dnssec +bufsize=512 +ignore dnskey`, 'NOERROR', 'qr aa', 0, signed],
  [`${extended} +edns=0 +dnssec soa`, 'NOERROR', 'qr aa', 1, signed],
  [`${extended} +edns=1 +dnssec soa`, 'BADVERS', 'qr', 0, signed],
  [`${extended} +edns=0 +cookie +nsid +expire +subnet=0.0.0.0/0 soa`, 'NOERROR', 'qr aa', 1, opt],
  // Beyond the RFC.
  [`${extended} +subnet=2001:db8::/56 +padding=468 +keepalive +tcp aaaa`, 'NOERROR', 'qr aa', 3, opt],
  [`${extended} +opcode=update soa`, 'NOTIMP', 'qr', 0, opt],
  [`${extended} +opcode=notify soa`, 'NOTIMP', 'qr', 0, opt],
  [`${extended} +header-only`, 'FORMERR', 'qr', 0, opt],
  [`${extended} ns`, 'NOERROR', 'qr aa', 5, opt],
  [`${extended} caa`, 'NOERROR', 'qr aa', 1, opt],
  [`${extended} any`, 'NOERROR', 'qr aa', 1, opt],
  [`${extended} https`, 'NOERROR', 'qr aa', 0, opt],
])('dig %s', async (options, status, flags, answers, edns) => {
  const { port, listening } = server().status();
  // A machine may lack IPv6.
  expect(listening).toContain('127.0.0.1');
  for (const address of listening) {
    const args = ['-r', `@${address}`, '-p', String(port), 'chat.test.', ...options.split(' ')];
    const { stdout } = await promisify(execFile)('dig', args);
    expect(stdout).toContain(`status: ${status},`);
    expect(stdout).toMatch(new RegExp(`;; flags: ${flags}; QUERY: [01], ANSWER: ${answers},`));
    // Options would follow on lines of their own.
    expect(/; EDNS: (.*(?:\n; .*)*)/.exec(stdout)?.[1]).toBe(edns);
    expect(stdout).not.toMatch(/MBZ|malformed|extra bytes|mismatch/);
  }
});
