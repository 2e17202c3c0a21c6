import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Check, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { RandomBytes } from '../../context/ids.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { hasApp, hasFactor, noFactors } from '../../tables/factor-tables.js';
import type { FactorsRecord } from '../../tables/factor-tables.js';
import type { AccountRecord } from '../../tables/tables.js';
import { tables } from '../../tables/tables.js';
import { storedRecord } from '../../store-access/optimistic.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import type { SharedSecret } from '../secrets/shared-secret.js';
import { strangers } from './code-delays.js';
import type { FactorResponse, FactorChecks } from './factor-checks.js';
import { policyReads, requirementFor } from './factor-policy.js';
import { FactorSetup } from './factor-setup.js';
import type { CodeSetup } from './factor-setup.js';
import { LoginTickets } from './login-tickets.js';
import { fitsHost } from './passkey-domain.js';
import type { PageSite } from './passkey-domain.js';
import type { Passkeys } from './passkeys.js';

/** Milliseconds for which a device is not asked again. */
const rememberedFor = 30 * 24 * 3_600_000;

type RememberedDevice = { readonly id: string; readonly expireTime: Time };

/** What a login gives besides the password or another first proof. */
export type SecondStepResponse = FactorResponse & {
  /** What this device has kept of an earlier login. */
  readonly device?: string | undefined;
  /** Do not ask on this device for the next 30 days. */
  readonly remember?: boolean | undefined;
  /** The answer sets up an authenticator app, as `NeededStep.setup` offers it. */
  readonly setup?: string | undefined;
  /** The passkey is the only proof. */
  readonly alone?: boolean | undefined;
  readonly site?: PageSite | undefined;
};

/** What a login still needs. `ticket` stands for the first proof. */
export type NeededStep = {
  readonly ticket: string;
  readonly username: string;
  /** The account has an authenticator app. Recovery codes always work. */
  readonly codes: boolean;
  /** Options for the browser; '': no passkey works on this page. */
  readonly passkey: string;
  /** The service requires a second factor, which is to be set up now. */
  readonly setup?: CodeSetup;
};

/** Programs that know the second step show `step`; others show the message. */
export class SecondStepNeeded extends ChatError {
  constructor(readonly step: NeededStep) {
    super(step.setup ? 'SECOND_FACTOR_SETUP_NEEDED' : 'SECOND_FACTOR_NEEDED');
  }
}

export type PassedStep = {
  /** For the commit that opens the session. */
  readonly checks: readonly Check[];
  readonly writes: readonly Write[];
  /** What the device should keep; '': nothing new. */
  readonly device: string;
  /** New recovery codes, if the login has set up the account's first factor. */
  readonly recoveryCodes: readonly string[];
};

export type StepOwner = {
  readonly accountId: string;
  readonly folded: string;
  /** The network from which the login comes. */
  readonly origin?: string | undefined;
  readonly second?: SecondStepResponse | undefined;
  /** The ticket that stands for the first proof. */
  readonly ticket?: string | undefined;
  /** The proof is enough: a provider asks for a second factor by itself if it wants one. Default: false. */
  readonly isWhole?: boolean | undefined;
};

/**
 * The second step of every login, between the first proof (a password, a provider) and the session. Its result is part of the
 * commit that opens the session, so that of simultaneous logins with one code, on whichever nodes, one succeeds.
 */
export class SecondStep {
  readonly tickets: LoginTickets;
  private readonly setup: FactorSetup;

  constructor(
    private readonly context: ChatContext,
    private readonly guard: Pick<LoginGuard, 'knownPlace'>,
    secret: SharedSecret,
    private readonly passkeys: Passkeys,
    private readonly factors: FactorChecks,
  ) {
    this.tickets = new LoginTickets(context, guard, secret);
    this.setup = new FactorSetup(context, secret);
  }

  /** Throws SecondStepNeeded, LOGIN_TOO_OLD, or the reason why an answer was refused, which is then noted. */
  async pass(owner: StepOwner, account: AccountRecord): Promise<PassedStep> {
    // First, so that a used or forged ticket can neither try codes nor get another ticket.
    const used = await this.tickets.use(owner.accountId, owner.ticket);
    const step = await this.check(owner, account);
    return { ...step, checks: [...used.checks, ...step.checks], writes: [...used.writes, ...step.writes] };
  }

  private async check(owner: StepOwner, account: AccountRecord): Promise<PassedStep> {
    const { accountId, second = {} } = owner;
    if (owner.isWhole) return { checks: [], writes: [], device: '', recoveryCodes: [] };
    const { store, now, random } = this.context;
    const { results } = await store.read([{ key: tables.factors.key(accountId) }, ...policyReads()]);
    const stored = storedRecord(results[0]?.[0], tables.factors);
    const record = stored?.record ?? noFactors;
    const revision = stored?.revision ?? null;
    // Checked in every case, so that no login slips past a factor that is being added.
    const checks = [{ key: tables.factors.key(accountId), revision }];
    const nothing: PassedStep = { checks, writes: [], device: '', recoveryCodes: [] };
    if (!hasFactor(record)) {
      const { isRequired, until } = requirementFor(account, results.slice(1));
      if (second.alone) throw new ChatError('PASSKEY_REFUSED');
      if (!isRequired || now() < until) return nothing;
      if (!second.setup) throw await this.needed(owner, account, record, true);
      const { record: next, recoveryCodes } = this.setup.confirmed(
        accountId,
        record,
        await this.setup.read(accountId, second.setup),
        second.code ?? '',
      );
      return { ...nothing, ...change(accountId, revision, next), recoveryCodes };
    }
    const device = readDevice(record.deviceKey, second.device ?? '');
    if (device && device.expireTime > now() && !second.alone) return nothing;
    if (!second.code && !second.passkey) throw await this.needed(owner, account, record, false);
    const place = device ? `device ${device.id}` : ((await this.guard.knownPlace(owner)) ?? strangers);
    const use = second.alone ? 'sign in' : 'second step';
    const { record: next, refusal } = await this.factors.check({ use, accountId, place }, second, record);
    const commit = change(accountId, revision, next);
    if (refusal) {
      // If another login was first, the caller tries again with the new record.
      if ((await store.commit({ reserve: true, ...commit })).ok) throw refusal;
      return this.check(owner, account);
    }
    if (!second.remember) return { ...nothing, ...commit };
    const deviceKey = next.deviceKey.length > 0 ? next.deviceKey : random(32);
    const kept = rememberDevice(deviceKey, random, now() + rememberedFor);
    return { ...nothing, ...change(accountId, revision, { ...next, deviceKey }), device: kept };
  }

  private async needed(
    owner: StepOwner,
    account: AccountRecord,
    record: FactorsRecord,
    isNew: boolean,
  ): Promise<SecondStepNeeded> {
    const { accountId, second } = owner;
    const host = second?.site?.host ?? '';
    const here = record.passkeys.filter(({ domain }) => fitsHost(domain, host));
    // Browsers ask for the passkeys of one domain at a time.
    const domain = here.toSorted((a, b) => b.useTime - a.useTime)[0]?.domain;
    const offered = here.filter((one) => one.domain === domain);
    return new SecondStepNeeded({
      ticket: owner.ticket ?? (await this.tickets.create(owner, account)),
      username: account.username,
      codes: hasApp(record),
      passkey:
        domain === undefined ? '' : await this.passkeys.request('second step', accountId, domain, offered),
      ...(isNew && { setup: await this.setup.create(accountId, account.username, host) }),
    });
  }
}

/** What replaces the record of an account's factors, if it is unchanged. */
export function change(accountId: string, revision: number | null, record: FactorsRecord) {
  const key = tables.factors.key(accountId);
  return {
    checks: [{ key, revision }],
    writes: [{ type: 'put' as const, key, value: tables.factors.encode(record), erase: true }],
  };
}

/** The text that a device keeps. `key`: that of the account, so that another key ends all of its devices. */
function rememberDevice(key: Uint8Array, random: RandomBytes, expireTime: Time): string {
  const about = `${Buffer.from(random(12)).toString('base64url')}.${expireTime}`;
  return `${about}.${sign(key, about)}`;
}

/** The device that has kept this text, also after its time: it stays known, but is asked again. */
function readDevice(key: Uint8Array, text: string): RememberedDevice | undefined {
  const [id = '', time = '', signature = ''] = text.split('.');
  if (key.length === 0 || !/^\d{1,15}$/.test(time)) return undefined;
  const given = Buffer.from(signature);
  const right = Buffer.from(sign(key, `${id}.${time}`));
  if (given.length !== right.length || !timingSafeEqual(given, right)) return undefined;
  return { id, expireTime: Number(time) };
}

function sign(key: Uint8Array, about: string): string {
  return createHmac('sha256', key).update(`device\0${about}`).digest('base64url');
}
