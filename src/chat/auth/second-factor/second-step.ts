import { createHmac } from 'node:crypto';
import { isSameBytes } from '../../../platform/text/same-bytes.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { RandomBytes } from '../../context/ids.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { read, type Results } from '../../store-access/read-rows.js';
import { tryTransact, type Transaction } from '../../store-access/transaction.js';
import type { AccountRecord } from '../../tables/account-tables.js';
import { hasApp, hasFactor, noFactors, type FactorsRecord } from '../../tables/factor-tables.js';
import { tables } from '../../tables/tables.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import type { SharedSecret } from '../secrets/shared-secret.js';
import { strangers } from './code-delays.js';
import type { FactorChecks, FactorResponse, Verdict } from './factor-checks.js';
import { policyQueries, requirementFor } from './factor-policy.js';
import { FactorSetup, type CodeSetup } from './factor-setup.js';
import { LoginTickets } from './login-tickets.js';
import { fitsHost, type PageSite } from './passkey-domain.js';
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
  /** What the device should keep; '': nothing new. */
  readonly device: string;
  /** New recovery codes, if the login has set up the account's first factor. */
  readonly recoveryCodes: readonly string[];
};

const nothingNew: PassedStep = { device: '', recoveryCodes: [] };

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
  async pass(tx: Transaction, owner: StepOwner, account: AccountRecord): Promise<PassedStep> {
    // First, so that a used or forged ticket can neither try codes nor get another ticket.
    await this.tickets.use(tx, owner.accountId, owner.ticket);
    if (owner.isWhole) return nothingNew;
    const { store } = this.context;
    const place = tables.factors.at(owner.accountId);
    for (;;) {
      const [stored, policy] = await read(store, [place, policyQueries]);
      const { record, refusal, ...passed } = await this.judge(
        owner,
        account,
        stored?.record ?? noFactors,
        policy,
      );
      const note = (into: Transaction): void => {
        // Checked in every case, so that no login slips past a factor that is being added.
        into.check(place, stored);
        if (record) into.put(place, record, { erase: true });
        into.useReserve();
      };
      if (!refusal) {
        note(tx);
        return { ...nothingNew, ...passed };
      }
      // If another login was first, the answer is judged again with the new record.
      if ((await tryTransact(store, note)).ok) tx.refuseFinally(refusal);
    }
  }

  /** Without `record`, the account's factors stay as they are. */
  private async judge(
    owner: StepOwner,
    account: AccountRecord,
    record: FactorsRecord,
    policy: Results<typeof policyQueries>,
  ): Promise<Partial<Verdict & PassedStep>> {
    const { accountId, second = {} } = owner;
    const { now, random } = this.context;
    if (!hasFactor(record)) {
      const { isRequired, until } = requirementFor(account, policy);
      if (second.alone) throw new ChatError('PASSKEY_REFUSED');
      if (!isRequired || now() < until) return {};
      if (!second.setup) throw await this.needed(owner, account, record, true);
      const secret = await this.setup.read(accountId, second.setup);
      return this.setup.confirmed(accountId, record, secret, second.code ?? '');
    }
    const device = readDevice(record.deviceKey, second.device ?? '');
    if (device && device.expireTime > now() && !second.alone) return {};
    if (!second.code && !second.passkey) throw await this.needed(owner, account, record, false);
    const place = device ? `device ${device.id}` : ((await this.guard.knownPlace(owner)) ?? strangers);
    const use = second.alone ? 'sign in' : 'second step';
    const verdict = await this.factors.check({ use, accountId, place }, second, record);
    if (verdict.refusal || !second.remember) return verdict;
    const deviceKey = verdict.record.deviceKey.length > 0 ? verdict.record.deviceKey : random(32);
    return {
      record: { ...verdict.record, deviceKey },
      device: rememberDevice(deviceKey, random, now() + rememberedFor),
    };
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
  if (!isSameBytes(given, right)) return undefined;
  return { id, expireTime: Number(time) };
}

function sign(key: Uint8Array, about: string): string {
  return createHmac('sha256', key).update(`device\0${about}`).digest('base64url');
}
