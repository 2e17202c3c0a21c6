import { isIP } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
import { errorMessage } from '../../platform/text/error-message.js';

export type Interfaces = NodeJS.Dict<readonly Pick<NetworkInterfaceInfo, 'address'>[]>;

/** libvirt, LXC, Incus, Multipass and Podman run a DNS server for their guests on these bridges. */
const guestBridge = /^(virbr|lxcbr|lxdbr|incusbr|mpqemubr|podman|cni-podman)\d/;
const linkLocal = /^(fe[89ab].:|169\.254\.)/i;
const loopback = /^(127\.|::1$)/;
const wildcards = new Set(['0.0.0.0', '::']);

/**
 * The addresses that get a socket. By default, they are the machine's addresses except those where its own resolvers
 * listen. A wildcard stands for each address of its family. A socket on the wildcard itself would conflict with
 * systemd-resolved, and Node.js could not make it respond from the address that was asked.
 */
export function listenAddresses(
  listen: readonly string[] | undefined,
  interfaces: () => Interfaces,
): string[] {
  const own = () =>
    Object.entries(interfaces())
      .flatMap(([name, entries = []]) => entries.map(({ address }) => ({ name, address })))
      .filter(({ address }) => !linkLocal.test(address));
  const addresses =
    listen?.flatMap((given) =>
      wildcards.has(given)
        ? own().filter(({ address }) => isIP(address) === isIP(given))
        : { address: given },
    ) ?? own().filter(({ name, address }) => !guestBridge.test(name) && !loopback.test(address));
  return [...new Set(addresses.map(({ address }) => address))];
}

/** Says what failed and what to do about it. */
export function listenProblem(error: unknown, address: string, port: number): string {
  const failed = `Can't answer DNS queries on port ${port} of ${address}`;
  switch ((error as NodeJS.ErrnoException).code) {
    case 'EADDRINUSE':
      return `${failed}, because another program is using it. Find the program with "ss -lntup sport = :${port}" and stop it, or set dns.listen to other addresses.`;
    case 'EACCES':
    case 'EPERM':
      return `${failed}, because this process may not use the port. Give it the capability CAP_NET_BIND_SERVICE, as the packaged systemd unit does, or set dns.port to a port above 1023 and forward port 53 to it.`;
    case 'EADDRNOTAVAIL':
    case 'EAFNOSUPPORT':
      return `${failed}, because this machine doesn't have that address. Correct dns.listen. Behind NAT, the public address belongs in dns.addresses instead.`;
    default:
      return `${failed}: ${errorMessage(error)}. Check dns.listen and dns.port.`;
  }
}
