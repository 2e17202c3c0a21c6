import { Agent as HttpAgent } from 'node:http';
import type { AgentOptions } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { AddressRules } from './address-rules.js';
import { dial } from './dial.js';
import type { Detour, Guard } from './dial.js';

export type DetourAgentOptions = AgentOptions & {
  readonly detour: Detour;
  readonly guard?: { readonly name: Guard['name']; readonly rules: AddressRules };
  /** Ends an attempt to connect. Node.js fails a request that has no connection yet only after that. */
  readonly connecting: () => AbortSignal;
};

/** An agent whose connections can go through another node. TLS still ends here. `protocol`: of the URLs. */
export function detourAgent(
  protocol: string,
  { detour, guard, connecting, ...options }: DetourAgentOptions,
): HttpAgent {
  const isSecure = protocol === 'https:';
  const agent = isSecure ? new HttpsAgent(options) : new HttpAgent(options);
  const secure = agent.createConnection.bind(agent);
  agent.createConnection = (wanted, done) => {
    const destination = {
      host: wanted.host ?? '',
      port: Number(wanted.port),
      guard: guard && { name: guard.name, protocol },
    };
    dial(destination, guard?.rules, detour, connecting())
      .then((socket) =>
        isSecure ? (secure({ ...wanted, socket } as typeof wanted) ?? socket.destroy()) : socket,
      )
      .then(
        (socket) => done?.(null, socket),
        (error: unknown) => done?.(error as Error, undefined as never),
      );
    return undefined;
  };
  return agent;
}
