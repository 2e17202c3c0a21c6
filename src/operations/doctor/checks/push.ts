import { isIP } from 'node:net';
import { AddressRules } from '../../../adapters/outbound-http/address-rules.js';
import { isPublicContact } from '../../../adapters/push/contact.js';
import { hostOf } from '../../../transport/network/bind-address.js';
import type { CheckContext } from '../check-context.js';
import { ok, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { endpointOf, type Network } from '../probes/network.js';

/** Users choose their endpoints, so there can be any number of them. */
const maxServices = 16;

/** Connects to the push services of existing subscriptions, under the server's rules for addresses. Sends no request. */
export async function checkPush({ config, stored, network }: CheckContext): Promise<Finding[]> {
  const { push, url, tls, webAddresses } = config;
  if (!push) return [skipped('Not checked', 'push notifications are turned off')];
  const findings: Finding[] = [];
  // Without HTTPS no device subscribes.
  const isSecure = tls !== undefined || [url, ...webAddresses].some((page) => page?.startsWith('https:'));
  if (isSecure && !isPublicContact(push.contact))
    findings.push(
      warning(
        'PUSH_CONTACT',
        `iPhones and Safari may not receive notifications because the push contact ${push.contact} has no public domain.`,
        'Set push.contact to mailto:NAME@DOMAIN.',
      ),
    );
  const facts = await stored;
  if (facts instanceof Unavailable) return [...findings, skipped('Push services', facts.reason)];
  const { pushOrigins } = facts;
  if (pushOrigins.length === 0) findings.push(skipped('Push services', 'no device has subscribed'));
  if (pushOrigins.length > maxServices)
    findings.push(skipped('Other push services', `only the ${maxServices} most used are checked`));
  const rules = new AddressRules(push.allowed);
  const services = pushOrigins
    .slice(0, maxServices)
    .map(async (origin) => checkService(new URL(origin), rules, network));
  return [...findings, ...(await Promise.all(services))];
}

async function checkService(url: URL, rules: AddressRules, network: Network): Promise<Finding> {
  // A warning, because any user can subscribe at a service that does not exist.
  const unreachable = (reason: string): Finding =>
    warning(
      'PUSH_UNREACHABLE',
      `${url.origin} cannot be reached (${reason}).`,
      'Allow outgoing connections from this machine to that service (docs/admin/notifications.md).',
    );
  const addresses = await network.resolve(hostOf(url.hostname));
  if (addresses instanceof Unavailable) return unreachable(addresses.reason);
  const allowed = addresses.filter((address) => rules.mayConnect(address, url.protocol));
  if (allowed.length === 0)
    return warning(
      'PUSH_FORBIDDEN',
      `${url.origin} has no address that the server is allowed to connect to.`,
      'If you run this push service yourself, add its address to push.allowed_addresses.',
    );
  // This machine may have only one of the two families.
  const probed = [4, 6].flatMap((family) => allowed.find((address) => isIP(address) === family) ?? []);
  const results = await Promise.all(probed.map(async (address) => network.connect(endpointOf(url, address))));
  const reasons = results.map((result) => (result instanceof Unavailable ? result.reason : result.distrust));
  return reasons.includes(undefined)
    ? ok(`${url.origin} can be reached. Nothing was sent.`)
    : unreachable(reasons.join('; '));
}
