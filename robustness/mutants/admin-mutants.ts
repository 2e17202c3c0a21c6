import type { Mutant } from './mutant.js';

const faults = ['restart', 'kill'] as const;

/** Servers that apply administrators' decisions wrongly. */
export const adminMutants: readonly Mutant[] = [
  {
    name: 'disabled-goes-on',
    does: 'disables accounts and leaves their sessions',
    breaks: ['G6', 'G11'],
    faults,
    edits: [
      {
        file: 'features/workspace/admin/account-orders.js',
        find: "await this.parts.sessions.endAll(accountId, '', async () => this.isThere(order));",
        replace: ';',
      },
    ],
  },
  {
    name: 'role-outlasts-its-end',
    does: "acknowledges that an administrator's role was taken, and leaves it",
    breaks: ['G11'],
    faults,
    edits: [
      {
        file: 'features/workspace/admin/administration.js',
        find: 'if (runs || tx.staff.roleOf(id))',
        replace: 'if (runs)',
      },
    ],
  },
];
