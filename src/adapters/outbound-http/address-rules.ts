import { isIP } from 'node:net';
import { Networks } from '../../platform/networks.js';

/** Networks that are not on the Internet (RFC 6890 and its registries), and those that lead to IPv4 addresses. */
const inside = [
  ...['0.0.0.0/8', '10.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '169.254.0.0/16', '172.16.0.0/12'],
  ...['192.0.0.0/24', '192.0.2.0/24', '192.88.99.0/24', '192.168.0.0/16', '198.18.0.0/15'],
  ...['198.51.100.0/24', '203.0.113.0/24', '224.0.0.0/4', '240.0.0.0/4'],
  ...['::/96', '::ffff:0:0/96', '64:ff9b::/96', '64:ff9b:1::/48', '100::/64', '2001::/23', '2001:db8::/32'],
  ...['2002::/16', '3fff::/20', '5f00::/16', 'fc00::/7', 'fe80::/10', 'fec0::/10', 'ff00::/8'],
];

/** Endpoints of browsers have some 200 characters. */
const longestUrl = 2_048;

/** Tells which addresses the server may call on behalf of people, who could otherwise reach the operator's network. */
export class AddressRules {
  private readonly inside = new Networks(inside);
  private readonly allowed: Networks;
  private readonly hasNamed: boolean;

  /** `allowed`: addresses and networks (CIDR) inside that may be called all the same. */
  constructor(allowed: readonly string[]) {
    this.allowed = new Networks(allowed);
    this.hasNamed = allowed.length > 0;
  }

  /** Whether the configuration names the address. Only such services may be without TLS. */
  isNamed(address: string): boolean {
    return isIP(address) !== 0 && this.allowed.has(address);
  }

  /** Whether a URL may be called, as far as it tells. The addresses of names are looked up for each connection. */
  mayCallUrl(url: string): boolean {
    if (url.length > longestUrl || !URL.canParse(url)) return false;
    const { protocol, hostname, username, password } = new URL(url);
    if ((protocol !== 'https:' && protocol !== 'http:') || username !== '' || password !== '') return false;
    const address = hostname.replace(/^\[(.*)\]$/, '$1');
    if (isIP(address) !== 0) return this.mayConnect(address, protocol);
    return hostname !== '' && (protocol === 'https:' || this.hasNamed);
  }

  /** `protocol`: of the URL. */
  mayConnect(address: string, protocol: string): boolean {
    return protocol === 'https:' ? this.mayCall(address) : this.isNamed(address);
  }

  mayCall(address: string): boolean {
    if (isIP(address) === 0) return false;
    return this.isNamed(address) || !this.inside.has(address);
  }
}
