import { BlockList, isIP } from 'node:net';

/**
 * A list of addresses and networks (CIDR). IPv4 addresses are in IPv4 networks only: a single BlockList would also find them
 * in ::ffff:0:0/96.
 */
export class Networks {
  private readonly lists = { ipv4: new BlockList(), ipv6: new BlockList() };

  constructor(networks: readonly string[]) {
    for (const network of networks) {
      const [address = '', bits] = network.split('/');
      const family = familyOf(address);
      if (bits === undefined) this.lists[family].addAddress(address, family);
      else this.lists[family].addSubnet(address, Number(bits), family);
    }
  }

  /** `address`: a valid one. */
  has(address: string): boolean {
    const family = familyOf(address);
    return this.lists[family].check(address, family);
  }
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4';
}
