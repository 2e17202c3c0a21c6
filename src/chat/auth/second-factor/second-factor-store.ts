import type { ChatContext } from '../../context/chat-context.js';
import type { Caller } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { callerAccount, callerProfile, transactAs } from '../../people/account-lookup.js';
import { cleanLabel } from '../../people/profile-text.js';
import { read } from '../../store-access/read-rows.js';
import { hasApp, hasFactor, noFactors, type FactorsRecord } from '../../tables/factor-tables.js';
import { tables } from '../../tables/tables.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import { SharedSecret } from '../secrets/shared-secret.js';
import { FactorChecks, type FactorResponse } from './factor-checks.js';
import { policyQueries, requirementFor } from './factor-policy.js';
import { FactorSetup } from './factor-setup.js';
import { passkeyDomain, type PageSite } from './passkey-domain.js';
import { Passkeys } from './passkeys.js';
import { Reauthentication, readFactors } from './reauthentication.js';
import type { NewCodes, ProofWays, SecondFactorState } from './second-factors.js';
import { SecondStep } from './second-step.js';

const maxPasskeys = 20;
const maxPasskeyName = 64;

/** The second factors of an account, and proofs for sensitive changes. */
export class SecondFactorStore {
  readonly step: SecondStep;
  readonly passkeys: Passkeys;
  private readonly proofs: Reauthentication;
  private readonly setup: FactorSetup;
  private readonly checks: FactorChecks;

  constructor(
    private readonly context: ChatContext,
    guard: LoginGuard,
    private readonly loginRule: { hasProvider(accountId: string): Promise<boolean> },
  ) {
    const secret = new SharedSecret(context);
    this.passkeys = new Passkeys(context, secret);
    this.checks = new FactorChecks(context, this.passkeys);
    this.setup = new FactorSetup(context, secret);
    this.proofs = new Reauthentication(context, guard, this.passkeys, this.checks);
    this.step = new SecondStep(context, guard, secret, this.passkeys, this.checks);
  }

  async startProof(caller: Caller, site: PageSite): Promise<ProofWays> {
    return this.proofs.start(caller, site);
  }

  /**
   * Proves again who uses the session. Accounts with a second factor need it: whoever has found an open browser and knows the
   * password must not be able to replace it. Throws PASSWORD_WRONG, LOGIN_DELAYED or the errors of a second step.
   */
  async prove(caller: Caller, answer: FactorResponse & { readonly password?: string }): Promise<void> {
    await this.proofs.prove(caller, answer);
  }

  /** Throws PROOF_NEEDED unless the person has logged in or proven who they are within the last half hour. */
  async requireProof(caller: Caller): Promise<void> {
    await this.proofs.require(caller);
  }

  async state({ accountId }: Caller): Promise<SecondFactorState> {
    const { store } = this.context;
    const { record: profile } = await callerProfile(store, accountId);
    const [factors, policy] = await read(store, [tables.factors.at(accountId), policyQueries]);
    const record = factors?.record ?? noFactors;
    const { isRequired, until } = requirementFor({ ...profile, id: accountId }, policy);
    return {
      codesTime: hasApp(record) ? record.secretTime : 0,
      passkeys: record.passkeys.map(({ id, name, domain, createTime, useTime, synced }) => {
        return { id, name, domain, createTime, useTime, synced };
      }),
      recoveryCodes: record.recoveryCodes.length,
      recoveryTime: record.recoveryTime,
      isRequired,
      requiredTime: isRequired ? until : 0,
      resetTime: record.resetTime,
    };
  }

  /** Throws SECOND_FACTOR_SETUP_NEEDED if the account should have a second factor by now and has none. */
  async requireFactor(caller: Caller): Promise<void> {
    const { isRequired, requiredTime, codesTime, passkeys } = await this.state(caller);
    const isMissing = isRequired && codesTime === 0 && passkeys.length === 0;
    if (isMissing && this.context.now() >= requiredTime) throw new ChatError('SECOND_FACTOR_SETUP_NEEDED');
  }

  /** Throws PROOF_NEEDED, as all changes below do. */
  async startCodes(caller: Caller, host: string) {
    // Asked for now, so that nobody is interrupted between the app and its first code.
    await this.requireProof(caller);
    const { username } = (await callerProfile(this.context.store, caller.accountId)).record;
    return this.setup.create(caller.accountId, username, host);
  }

  /** Throws SETUP_TOO_OLD, CODE_WRONG or CODE_OF_OTHER_TIME. */
  async confirmCodes(caller: Caller, answer: { readonly setup: string; readonly code: string }) {
    const { accountId } = caller;
    const secret = await this.setup.read(accountId, answer.setup);
    return this.change(caller, (record) => this.setup.confirmed(accountId, record, secret, answer.code));
  }

  /** Throws SECOND_FACTOR_REQUIRED if it is the last factor and there has to be one. */
  async removeCodes(caller: Caller): Promise<void> {
    await this.remove(caller, (record) => ({ ...record, secret: new Uint8Array(), secretTime: 0 }));
  }

  /** Voids the earlier codes. */
  async renewRecoveryCodes(caller: Caller): Promise<NewCodes> {
    return this.change(caller, (record) => this.setup.newRecoveryCodes(caller.accountId, record));
  }

  /** Options for the browser. Throws PASSKEYS_NEED_DOMAIN or PASSKEYS_TOO_MANY. */
  async startPasskey(caller: Caller, site: PageSite): Promise<string> {
    const { store } = this.context;
    const { accountId } = caller;
    await this.requireProof(caller);
    const { username } = (await callerProfile(store, accountId)).record;
    const { passkeys } = await readFactors(this.context.store, accountId);
    if (passkeys.length >= maxPasskeys) throw new ChatError('PASSKEYS_TOO_MANY');
    return this.passkeys.creation({ accountId, username }, domainOf(site), passkeys);
  }

  /** Throws PASSKEY_REFUSED or PASSKEY_NAME_INVALID. */
  async addPasskey(caller: Caller, answer: { readonly passkey: string; readonly name: string }) {
    const name = cleanPasskeyName(answer.name);
    const { accountId } = caller;
    const { passkey, used } = await this.passkeys.register(accountId, answer.passkey);
    const now = this.context.now();
    const { recoveryCodes } = await this.change(caller, (record) => {
      if (record.passkeys.length >= maxPasskeys) throw new ChatError('PASSKEYS_TOO_MANY');
      if (record.passkeys.some(({ id }) => id === passkey.id)) throw new ChatError('PASSKEY_REFUSED');
      const added = { ...passkey, name, createTime: now, useTime: now };
      const secret = hasApp(record) ? record.secret : noFactors.secret;
      const next = { ...record, secret, passkeys: [...record.passkeys, added] };
      return this.setup.withRecoveryCodes(accountId, this.checks.withChallenge(next, used));
    });
    return { id: passkey.id, recoveryCodes };
  }

  async renamePasskey(caller: Caller, { id, name: typed }: { readonly id: string; readonly name: string }) {
    const name = cleanPasskeyName(typed);
    await this.change(caller, (record) => ({
      record: {
        ...record,
        passkeys: record.passkeys.map((one) => (one.id === id ? { ...one, name } : one)),
      },
    }));
  }

  /** Succeeds if it is gone already. Throws SECOND_FACTOR_REQUIRED like `removeCodes`. */
  async removePasskey(caller: Caller, id: string): Promise<void> {
    const { store } = this.context;
    const { account } = await callerAccount(store, caller.accountId);
    const hasProvider = await this.loginRule.hasProvider(caller.accountId);
    const hasOtherWay = account.record.passwordHash !== '' || hasProvider;
    await this.remove(caller, (record) => {
      const passkeys = record.passkeys.filter((one) => one.id !== id);
      if (passkeys.length === 0 && !hasOtherWay) throw new ChatError('LAST_WAY_IN');
      return { ...record, passkeys };
    });
  }

  /** Checks an answer to the options of `startPasskeyLogin`, and uses it up. Throws PASSKEY_REFUSED. */
  async provePasskeyAlone(caller: Caller, passkey: string): Promise<void> {
    const { accountId } = caller;
    const { passkeys } = await readFactors(this.context.store, accountId);
    const { used } = await this.passkeys.verify({ use: 'sign in', accountId }, passkey, passkeys);
    await this.change(caller, (record) => ({ record: this.checks.withChallenge(record, used) }), false);
  }

  /** Asks for the second factor again on every remembered device. */
  async forgetDevices(caller: Caller): Promise<void> {
    await this.change(caller, (record) => ({ record: { ...record, deviceKey: new Uint8Array() } }), false);
  }

  /** The person has read that an administrator has removed the second factor. */
  async dismissReset(caller: Caller): Promise<void> {
    await this.change(caller, (record) => ({ record: { ...record, resetTime: 0 } }), false);
  }

  /** Options for logging in with nothing but a passkey. Throws PASSKEYS_NEED_DOMAIN. */
  async startPasskeyLogin(site: PageSite): Promise<string> {
    return this.passkeys.request('sign in', '', domainOf(site));
  }

  /** Whether logins need more than the password. */
  async isOn(accountId: string): Promise<boolean> {
    return hasFactor(await readFactors(this.context.store, accountId));
  }

  private async remove(caller: Caller, without: (record: FactorsRecord) => FactorsRecord): Promise<void> {
    const { isRequired } = await this.state(caller);
    await this.change(caller, (record) => {
      const next = without(record);
      if (hasFactor(next) || !hasFactor(record)) return { record: next };
      if (isRequired) throw new ChatError('SECOND_FACTOR_REQUIRED');
      // The rest means nothing without a factor, and must not help with the next one.
      const { challenges, wrongCodes, proofs, resetTime } = next;
      return { record: { ...noFactors, challenges, wrongCodes, proofs, resetTime } };
    });
  }

  private async change(
    caller: Caller,
    apply: (record: FactorsRecord) => {
      readonly record: FactorsRecord;
      readonly recoveryCodes?: readonly string[];
    },
    isSensitive = true,
  ): Promise<NewCodes> {
    const { store } = this.context;
    const { accountId } = caller;
    if (isSensitive) await this.requireProof(caller);
    return transactAs(store, accountId, async (tx) => {
      const place = tables.factors.at(accountId);
      const { record, recoveryCodes = [] } = apply((await tx.readRow(place))?.record ?? noFactors);
      tx.put(place, record, { erase: true });
      // A lost factor must be replaceable on a full store. Each account has one record of bounded size.
      tx.useReserve();
      return { recoveryCodes };
    });
  }
}

/** Throws PASSKEYS_NEED_DOMAIN. */
function domainOf(site: PageSite): string {
  const domain = passkeyDomain(site);
  if (domain === undefined) throw new ChatError('PASSKEYS_NEED_DOMAIN');
  return domain;
}

/** Throws PASSKEY_NAME_INVALID. */
function cleanPasskeyName(typed: string): string {
  const name = cleanLabel(typed, maxPasskeyName);
  if (name === undefined) throw new ChatError('PASSKEY_NAME_INVALID');
  return name;
}
