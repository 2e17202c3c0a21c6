import { readFile } from 'node:fs/promises';
import { SocketAddress, isIPv4, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { Networks } from '../../platform/networks.js';
import { isLoopback } from '../../transport/network/bind-address.js';

export type MachineAddress = {
  readonly address: string;
  /** Its interface has the default route. */
  readonly isRouted: boolean;
};

const privateNetworks = new Networks([
  ...['10.0.0.0/8', '100.64.0.0/10', '127.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'],
  ...['::1', 'fc00::/7', 'fec0::/10'],
]);
const linkLocal = new Networks(['169.254.0.0/16', 'fe80::/10']);
/** IFA_F_TEMPORARY, DADFAILED, DEPRECATED and TENTATIVE of Linux. */
const unstableFlags = 0x01 | 0x08 | 0x20 | 0x40;

/** Whether the internet cannot reach it. */
export function isPrivateAddress(address: string): boolean {
  return privateNetworks.has(address);
}

/**
 * Where visitors most likely reach a web port: at most one address of each family. `listening`: the port's IP address.
 * `raftHost`: that of the Raft port.
 */
export function choosePublicAddresses(
  listening: string,
  raftHost: string,
  machine: readonly MachineAddress[],
): readonly string[] {
  // Only a trial on one machine has both on loopback. Otherwise a proxy takes the visitors, and may lack IPv6.
  const isProxied = isLoopback(listening) && !isLoopback(raftHost);
  if (!isProxied && listening !== '0.0.0.0' && listening !== '::') return [listening];
  // A private address is often that of a container bridge, a VPN, or a network only for the nodes.
  const rank = ({ address, isRouted }: MachineAddress): number =>
    (isPrivateAddress(address) ? 0 : 4) + (isRouted ? 2 : 0) + (address === raftHost ? 1 : 0);
  const ranked = machine
    .filter(({ address }) => !linkLocal.has(address))
    .toSorted((a, b) => rank(b) - rank(a))
    .map(({ address }) => address);
  const v4 = ranked.find((address) => isIPv4(address));
  const v6 = listening === '::' ? ranked.find((address) => isIPv6(address)) : undefined;
  if (v4 === undefined) return v6 === undefined ? [] : [v6];
  return v6 === undefined || isPrivateAddress(v6) ? [v4] : [v4, v6];
}

/** Without loopback, and without IPv6 addresses that may be temporary. Never throws. */
export async function readMachineAddresses(): Promise<readonly MachineAddress[]> {
  // Under systemd's ProcSubset, /proc/net is hidden, but this folder is not.
  const read = async (name: string) => readFile(`/proc/self/net/${name}`, 'utf8').catch(() => '');
  const [routes, v6] = await Promise.all([read('route'), read('if_inet6')]);
  try {
    return machineAddresses(networkInterfaces(), routes, v6);
  } catch {
    return [];
  }
}

/** `routes` and `v6`: Linux's tables `route` and `if_inet6`. */
export function machineAddresses(
  interfaces: Readonly<Record<string, readonly { address: string; internal: boolean }[] | undefined>>,
  routes: string,
  v6: string,
): readonly MachineAddress[] {
  const rows = (table: string) => table.split('\n').map((line) => line.trim().split(/\s+/));
  const routed = rows(routes)
    .filter((row) => row[1] === '00000000' && row[7] === '00000000')
    .toSorted((a, b) => Number(a[6]) - Number(b[6]))[0]?.[0];
  const stable = rows(v6).flatMap(([hex = '', , , , flags = '']) => {
    if (!/^[0-9a-f]{32}$/.test(hex) || (Number.parseInt(flags, 16) & unstableFlags) !== 0) return [];
    return new SocketAddress({ address: hex.replaceAll(/(.{4})(?!$)/g, '$1:'), family: 'ipv6' }).address;
  });
  return Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses
      .filter(({ address, internal }) => !internal && (isIPv4(address) || stable.includes(address)))
      .map(({ address }) => ({ address, isRouted: name === routed })),
  );
}
