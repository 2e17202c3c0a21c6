import type { Store } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { Caller } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { callerAccount, transactAs } from '../../people/account-lookup.js';
import { read, readRow } from '../../store-access/read-rows.js';
import { hasApp, hasFactor, noFactors, type FactorsRecord } from '../../tables/factor-tables.js';
import { tables } from '../../tables/tables.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import type { FactorResponse, FactorChecks, Verdict } from './factor-checks.js';
import { fitsHost, type PageSite } from './passkey-domain.js';
import type { Passkeys } from './passkeys.js';
import type { ProofWays } from './second-factors.js';

/** Milliseconds for which a login or a proof is enough for sensitive changes. */
const lasting = 30 * 60_000;

/** Remembers when the owner of a session has last proven who they are, and asks again before sensitive changes. */
export class Reauthentication {
  constructor(
    private readonly context: ChatContext,
    private readonly guard: LoginGuard,
    private readonly passkeys: Passkeys,
    private readonly checks: FactorChecks,
  ) {}

  async start({ accountId }: Caller, { host }: PageSite): Promise<ProofWays> {
    const { store } = this.context;
    const { account } = await callerAccount(store, accountId);
    const record = await readFactors(store, accountId);
    const here = record.passkeys.filter(({ domain }) => fitsHost(domain, host));
    const [latest] = here.toSorted((a, b) => b.useTime - a.useTime);
    const offered = here.filter(({ domain }) => domain === latest?.domain);
    const hasPassword = account.record.passwordHash !== '';
    return {
      password: !hasFactor(record) && hasPassword,
      loginOnly: !hasFactor(record) && !hasPassword,
      codes: hasApp(record),
      passkey: latest ? await this.passkeys.request('prove', accountId, latest.domain, offered) : '',
    };
  }

  async prove(caller: Caller, answer: FactorResponse & { readonly password?: string }): Promise<void> {
    const { accountId, sessionId } = caller;
    const { store } = this.context;
    const before = await readFactors(store, accountId);
    if (!hasFactor(before)) await this.requirePassword(caller, answer.password ?? '');
    const done = await transactAs(store, accountId, async (tx) => {
      const place = tables.factors.at(accountId);
      const record = (await tx.readRow(place))?.record ?? noFactors;
      const check = { use: 'prove' as const, accountId, place: `session ${sessionId}` };
      const verdict: Verdict = hasFactor(record)
        ? await this.checks.check(check, answer, record)
        : { record };
      const next = verdict.refusal ? verdict.record : this.noted(verdict.record, sessionId);
      tx.put(place, next, { erase: true });
      tx.useReserve();
      return verdict;
    });
    if (done.refusal) throw done.refusal;
  }

  /** Throws PROOF_NEEDED. */
  async require({ accountId, sessionId }: Caller): Promise<void> {
    const { store, now } = this.context;
    const [session, factors] = await read(store, [
      tables.session.at(accountId, sessionId),
      tables.factors.at(accountId),
    ]);
    if (!session) throw new ChatError('SESSION_ENDED');
    const { proofs } = factors?.record ?? noFactors;
    const proof = proofs.find((one) => one.sessionId === sessionId);
    const last = Math.max(session.record.createTime, proof?.time ?? 0);
    if (now() - last < lasting) return;
    throw new ChatError('PROOF_NEEDED');
  }

  private noted(record: FactorsRecord, sessionId: string): FactorsRecord {
    const now = this.context.now();
    const others = record.proofs.filter((one) => one.sessionId !== sessionId && now - one.time < lasting);
    return { ...record, proofs: [...others, { sessionId, time: now }] };
  }

  private async requirePassword({ accountId, sessionId }: Caller, password: string): Promise<void> {
    const { folded, account } = await callerAccount(this.context.store, accountId);
    const from = { accountId, folded, origin: `session ${sessionId}`, own: true };
    const { passwordHash } = account.record;
    const hash = passwordHash === '' ? undefined : passwordHash;
    const right = await this.guard.compare(from, async () => this.context.hasher.verify(hash, password));
    if (!right) throw new ChatError('PASSWORD_WRONG');
  }
}

export async function readFactors(store: Store, accountId: string): Promise<FactorsRecord> {
  return (await readRow(store, tables.factors.at(accountId)))?.record ?? noFactors;
}
