import type { ProviderState, WatchedProvider } from '../../model/content/contact-methods.js';
import type { Condition } from '../../node/conditions/conditions.js';

const names = { ntfy: 'ntfy', pushover: 'Pushover', sms: 'SMS', voice: 'phone calls' } as const;
const retest = 'This clears when a page or a test ("holdfast contact test") gets through.';

type Kind = Pick<Condition, 'id' | 'severity' | 'remedy'> & { readonly message: (kinds: string) => string };

/** All are warnings: a critical condition would page the admins through the provider that is failing. */
const kinds: Readonly<Record<Exclude<ProviderState, 'ready'> | 'low', Kind>> = {
  rejected: {
    id: 'PAGING_REJECTED',
    severity: 'warning',
    message: (list) =>
      `Pages by ${list} are failing, because the provider rejects the credentials or the account.`,
    remedy: `Run "holdfast admin paging" to see the error, then fix the provider's settings or the account (docs/admin/paging.md). ${retest}`,
  },
  failing: {
    id: 'PAGING_FAILING',
    severity: 'warning',
    message: (list) => `Pages by ${list} keep failing.`,
    remedy: `Run "holdfast admin paging" to see the error, and check the provider's status page. ${retest}`,
  },
  notConfigured: {
    id: 'PAGING_NOT_CONFIGURED',
    severity: 'warning',
    message: (list) => `Some people expect pages by ${list}, but the provider is not configured.`,
    remedy:
      'Ask an owner to set up the provider under Admin → Paging (docs/admin/paging.md), or ask people to remove those contact methods. After a restore, the provider needs its token or password again.',
  },
  low: {
    id: 'PAGING_BUDGET_LOW',
    severity: 'warning',
    message: (list) =>
      `The budget for ${list} is running out. Holdfast keeps the rest for new pages, and sends no repeats, notices or tests that way.`,
    remedy:
      'Find out what is paging so often. Then buy a larger quota from ntfy or Pushover, or raise the limit on texts or calls under Admin → Paging (docs/admin/paging.md#limits-and-quotas).',
  },
  limited: {
    id: 'PAGING_LIMIT_REACHED',
    severity: 'warning',
    message: (list) =>
      `The workspace has reached its daily limit for ${list}, so pages skip those contact methods.`,
    remedy: 'Find out what is paging so often. To raise the limit, run "holdfast admin paging --help".',
  },
};

/** Everybody can read a condition, so these name no person and quote no provider. */
export function pagingConditions(providers: readonly WatchedProvider[]): Condition[] {
  return Object.entries(kinds).flatMap(([state, { message, ...kind }]) => {
    const affected = providers.filter(
      (one) => stateOf(one) === state && (one.state !== 'notConfigured' || one.peopleCount > 0),
    );
    const list = affected.map((one) => names[one.kind]).join(' and ');
    return affected.length > 0 ? [{ ...kind, nodeId: '', message: message(list) }] : [];
  });
}

function stateOf({ state, isLow }: WatchedProvider): ProviderState | 'low' {
  return state === 'ready' && isLow ? 'low' : state;
}
