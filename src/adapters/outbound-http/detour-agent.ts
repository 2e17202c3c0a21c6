import type { Agent, AgentOptions } from 'node:http';
import { proxySettings } from '../../platform/proxy/outgoing-proxy.js';
import { agentOver, proxyAgent } from '../../platform/proxy/proxy-agent.js';
import type { AddressRules } from './address-rules.js';
import { dial, dialDirectly, type Detour, type Guard } from './dial.js';

export type DetourAgentOptions = AgentOptions & {
  /** Undefined: only this node connects. */
  readonly detour: Detour | undefined;
  /** As in `Destination`. */
  readonly turn?: number | undefined;
  readonly guard?: { readonly name: Guard['name']; readonly rules: AddressRules };
  /** Ends an attempt to connect. Node.js fails a request that has no connection yet only after that. */
  readonly connecting: () => AbortSignal;
};

/** An agent whose connections can go through the proxy, and through another node. `protocol`: of the URLs. */
export function detourAgent(
  protocol: string,
  { detour, turn, guard, connecting, ...options }: DetourAgentOptions,
): Agent {
  if (!detour && !proxySettings()) return proxyAgent(protocol, options);
  return agentOver(protocol, options, async ({ host, port }) => {
    const destination = { host, port, protocol, turn, guard: guard && { name: guard.name, protocol } };
    return detour
      ? dial(destination, guard?.rules, detour, connecting())
      : dialDirectly(destination, guard?.rules, connecting());
  });
}
