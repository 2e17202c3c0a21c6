import type { Core } from '../../../chat/chat-host.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';

/** Entries among which an earlier record of a rotation is looked for. */
const recentEntries = 200;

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
  constructor(
    private readonly service: ServiceStore,
    private readonly store: Core['context']['store'],
  ) {}

  /** `operator`: undefined for a joining machine, which has an `address` instead. */
  async write(
    { action, tokenId, node = '' }: JoinEvent,
    operator: string | undefined,
    address: string,
  ): Promise<void> {
    const actor = operator === undefined ? undefined : ({ kind: 'operator', name: operator } as const);
    await this.service.log(actor, { action, subject: tokenId, after: node, address });
  }

  /** A rotation of the cluster's authority, which revokes all tokens. */
  async writeRotation(operator: string): Promise<void> {
    await this.service.log({ kind: 'operator', name: operator }, { action: 'authority.rotate' });
  }

  /** Writes one entry, however many nodes call this. `fingerprint`: of the new key. `strays`: the machines that have caused it. */
  async writeAutomaticRotation({
    fingerprint,
    strays,
  }: {
    fingerprint: string;
    strays: readonly string[];
  }): Promise<void> {
    const note = { action: 'authority.rotate', subjectId: fingerprint, after: strays.join(', ') } as const;
    for (let isDone = false; !isDone;) {
      const [seen, recent] = await read(this.store, [
        tables.logHead.at(),
        tables.log.range().last(recentEntries),
      ]);
      if (recent.some(({ record }) => record.subjectId === fingerprint)) return;
      isDone = await this.service.change({
        reads: [tables.logHead.at()],
        apply: (tx, [head]) => {
          // Another node may have written the entry meanwhile.
          if (head?.revision !== seen?.revision) return false;
          tx.log(undefined, note);
          return true;
        },
      });
    }
  }
}
