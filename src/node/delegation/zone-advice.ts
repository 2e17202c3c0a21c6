import { isPrivateAddress } from '../dns/public-addresses.js';
import type { DelegatedNode } from './dns-records.js';

/** Whether the name is set aside for tests and examples (RFC 2606), so that public DNS never delegates it. */
export function isReservedName(zone: string): boolean {
  return /(^|\.)(test|example|invalid|localhost|example\.(com|net|org))$/.test(zone);
}

function isInternalName(zone: string): boolean {
  return /\.(test|localhost|internal|local|lan|home|corp|intranet|home\.arpa)$/.test(zone);
}

/** Whether the zone is a whole registered domain. `probably`: it looks like example.co.uk. */
export function isApex(zone: string): 'yes' | 'probably' | 'no' {
  if (isInternalName(zone)) return 'no';
  if (zone.split('.').length === 2) return 'yes';
  return /^[^.]+\.(ac|co|com|edu|go|gov|ltd|me|ne|net|or|org)\.[a-z]{2}$/.test(zone) ? 'probably' : 'no';
}

export function apexRisk(zone: string): string {
  return (
    `Delegating ${zone} to the nodes would turn off its other records, including those for email. ` +
    `Use a subdomain, such as chat.${zone}.`
  );
}

/** Why visitors may not reach the node at its addresses. Undefined if there is no reason to doubt it. */
export function addressDoubt(zone: string, { id, addresses }: DelegatedNode): string | undefined {
  if (addresses.length === 0) return `No public address is known for ${id}.`;
  const hidden = isInternalName(zone) ? undefined : addresses.find(isPrivateAddress);
  return hidden && `${id} has the private address ${hidden}, which can't be reached from the internet.`;
}
