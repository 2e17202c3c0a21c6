import { isIP } from 'node:net';
import { AddressBook } from '../../../cluster/names/address-book.js';
import type { CheckContext } from '../check-context.js';
import { about, failure, ok, orOk, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';

/** Whether `host` and the names of the members resolve on this machine. */
export async function checkNames({
  config,
  folder,
  self,
  others,
  network,
}: CheckContext): Promise<Finding[]> {
  const members = self ? [self, ...others] : others;
  const names = [...new Set([config.host, ...members.map(({ host }) => host)])].filter(
    (name) => isIP(name) === 0,
  );
  if (names.length === 0) return [ok('Only IP addresses are in use.')];
  const resolved = await Promise.all(
    names.map(async (name) => ({ name, addresses: await network.resolve(name) })),
  );
  const book = await AddressBook.read(folder);
  const findings = resolved.flatMap(({ name, addresses }) => {
    const lastKnown = book.lastKnown(name)?.join(', ');
    const nodeId = members.find(({ host }) => host === name)?.id;
    if (addresses instanceof Unavailable) {
      const finding = failure(
        'NAME_UNRESOLVED',
        `${name} does not resolve (${addresses.reason}).` +
          (lastKnown === undefined ? '' : ` This node uses its last known address, ${lastKnown}.`),
        lastKnown === undefined
          ? 'Add the name to DNS, or to /etc/hosts on every node.'
          : 'Fix DNS, or add the name to /etc/hosts on every node.',
      );
      const isCutOff = nodeId !== undefined && lastKnown === undefined;
      return [isCutOff ? { ...finding, nodeId, topic: 'NODE_NAME_UNRESOLVED' } : finding];
    }
    // Nodes that share a machine have different ports, or different loopback addresses.
    const twin = others.find(({ host, port }) => host === name && port === self?.port);
    const own = resolved.find((one) => one.name === self?.host)?.addresses ?? [self?.host];
    const shared = own instanceof Unavailable ? undefined : addresses.find((one) => own.includes(one));
    return twin && shared !== undefined
      ? [
          about(
            twin.id,
            failure(
              'NAME_MISDIRECTED',
              `${name} resolves to ${shared}, which is this node's address. The name should point to ${twin.id}.`,
              'Correct the entry in DNS or /etc/hosts.',
            ),
          ),
        ]
      : [];
  });
  return orOk(findings, `These names resolve: ${names.join(', ')}.`);
}
