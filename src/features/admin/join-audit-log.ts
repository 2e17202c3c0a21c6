import type { ServiceStore } from '../../chat/service/service-store.js';

export type JoinEvent = {
  readonly action: `join-token.${'create' | 'use' | 'revoke'}`;
  readonly tokenId: string;
  /** The machine that has used the token. */
  readonly node?: string;
};

/** Records an event in the name of a request's caller. */
export type JoinAudit = (event: JoinEvent) => Promise<void>;

/** Writes what happens to a cluster's join tokens into the audit log. The tokens themselves are outside the store. */
export class JoinAuditLog {
  constructor(private readonly service: ServiceStore) {}

  /** `operator`: undefined for a joining machine, which has an `address` instead. */
  async write(
    { action, tokenId, node = '' }: JoinEvent,
    operator: string | undefined,
    address: string,
  ): Promise<void> {
    const actor = operator === undefined ? undefined : ({ kind: 'operator', name: operator } as const);
    await this.service.log(actor, { action, subject: tokenId, after: node, address });
  }

  /** A rotation of the cluster's authority, which revokes all tokens. `strays`: the machines that have caused it. */
  async writeRotation(operator: string | undefined, strays: readonly string[] = []): Promise<void> {
    const actor = operator === undefined ? undefined : ({ kind: 'operator', name: operator } as const);
    await this.service.log(actor, { action: 'authority.rotate', after: strays.join(', ') });
  }
}
