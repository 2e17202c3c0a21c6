import type { Transaction } from '../../src/chat/store-access/transaction.js';
import type { Check } from '../../src/storage/kv/store.js';

/** The instrumented copy of the program passes its checks through here (sites.ts). */
class Probe {
  /** The site whose checks are left out. */
  removed: string | undefined;
  readonly reached = new Set<string>();
  /** The sites whose checks have refused a commit. Removing another site would have changed nothing. */
  readonly decisive = new Set<string>();
  readonly siteOf = new WeakMap<Check, string>();
  private readonly failed = new WeakSet<Check>();
  private readonly checksOf = new WeakMap<Transaction, Check[]>();

  keep(site: string, checks: Check[]): Check[] {
    this.reached.add(site);
    for (const check of checks) this.siteOf.set(check, site);
    return site === this.removed ? [] : checks;
  }

  /** Returns `tx` for one call at the site. */
  watch(site: string, tx: Transaction): Transaction {
    const all = this.checksOf.get(tx) ?? this.follow(tx);
    const check: Transaction['check'] = ({ key }, found) => {
      const checks = this.keep(site, [{ key, revision: found?.revision ?? null }]);
      all.push(...checks);
      tx.include({ checks });
    };
    return Object.assign(Object.create(tx) as Transaction, { check, put: tx.put.bind(tx) });
  }

  decide(checks: readonly Check[], holds: (check: Check) => boolean): boolean {
    const failed = checks.filter((check) => !holds(check));
    for (const check of failed) this.failed.add(check);
    const [only, ...others] = new Set(failed.map((check) => this.siteOf.get(check)));
    if (only !== undefined && others.length === 0) this.decisive.add(only);
    return failed.length === 0;
  }

  /** Checks are also compared above the store: for packed rows, and after a refusal. Then any site may be the cause. */
  private follow(tx: Transaction): Check[] {
    const checks: Check[] = [];
    const [commit, isOutdated] = [tx.commit.bind(tx), tx.isOutdated.bind(tx)];
    const suspectAll = (): void => checks.forEach((check) => this.decisive.add(this.siteOf.get(check) ?? ''));
    tx.commit = async (options) => {
      const result = await commit(options);
      if (!result.ok && !checks.some((check) => this.failed.has(check))) suspectAll();
      return result;
    };
    tx.isOutdated = async () => {
      const result = await isOutdated();
      if (result) suspectAll();
      return result;
    };
    this.checksOf.set(tx, checks);
    return checks;
  }
}

export const probe = new Probe();
