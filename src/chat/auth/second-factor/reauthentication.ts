import type { ChatContext } from '../../context/chat-context.js';
import type { Caller } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { callerAccount, callerProfile, profileCheck } from '../../people/account-lookup.js';
import { hasApp, hasFactor, noFactors } from '../../tables/factor-tables.js';
import type { FactorsRecord } from '../../tables/factor-tables.js';
import { tables } from '../../tables/tables.js';
import { optimistically, storedRecord } from '../../store-access/optimistic.js';
import { hasSchema, requireSchema } from '../../store-access/schema.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import type { FactorResponse, FactorChecks, Verdict } from './factor-checks.js';
import { fitsHost } from './passkey-domain.js';
import type { PageSite } from './passkey-domain.js';
import type { Passkeys } from './passkeys.js';
import type { ProofWays } from './second-factors.js';
import { change } from './second-step.js';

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
    const { record } = await this.read(accountId);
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
    await requireSchema(store, 3);
    const { record: before } = await this.read(accountId);
    if (!hasFactor(before)) await this.requirePassword(caller, answer.password ?? '');
    const done = await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const { record, revision } = await this.read(accountId);
      const check = { use: 'prove' as const, accountId, place: `session ${sessionId}` };
      const verdict: Verdict = hasFactor(record)
        ? await this.checks.check(check, answer, record)
        : { record };
      const next = verdict.refusal ? verdict.record : this.noted(verdict.record, sessionId);
      const { checks, writes } = change(accountId, revision, next);
      const result = await store.commit({
        reserve: true,
        checks: [profileCheck(accountId, profile), ...checks],
        writes,
      });
      return result.ok ? verdict : undefined;
    });
    if (done.refusal) throw done.refusal;
  }

  /** Throws PROOF_NEEDED. */
  async require({ accountId, sessionId }: Caller): Promise<void> {
    const { store, now } = this.context;
    const requests = [
      { key: tables.session.key(accountId, sessionId) },
      { key: tables.factors.key(accountId) },
    ];
    const { results } = await store.read(requests);
    const session = storedRecord(results[0]?.[0], tables.session);
    if (!session) throw new ChatError('SESSION_ENDED');
    const { proofs } = storedRecord(results[1]?.[0], tables.factors)?.record ?? noFactors;
    const proof = proofs.find((one) => one.sessionId === sessionId);
    const last = Math.max(session.record.createTime, proof?.time ?? 0);
    if (now() - last < lasting) return;
    // Until all servers know this, nobody could prove anything.
    if (await hasSchema(store, 3)) throw new ChatError('PROOF_NEEDED');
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

  private async read(accountId: string) {
    const { results } = await this.context.store.read([{ key: tables.factors.key(accountId) }]);
    const stored = storedRecord(results[0]?.[0], tables.factors);
    return { record: stored?.record ?? noFactors, revision: stored?.revision ?? null };
  }
}
