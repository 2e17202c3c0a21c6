import { idOfCode, newSecretCode } from '../../../../chat/auth/secrets/secret-code.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError, isRefusal, knownReasons } from '../../../../chat/errors/chat-error.js';
import { callerAccount } from '../../../../chat/people/account-lookup.js';
import type { FlowRecord, LinkRecord } from '../tables.js';
import { adminReasons } from '../../../workspace/admin/reasons.js';
import type { AccountProvisioner } from '../identities/account-provisioner.js';
import { externalIdHash } from '../identities/external-id-hash.js';
import type { IdentityLinks } from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import { admits, type SignInProvider, type SignInRules } from '../identities/sign-in-provider.js';
import { usernamesFrom } from '../identities/usernames-from.js';
import { signOnReasons } from '../reasons.js';
import type { ProviderLeavers } from './provider-leavers.js';
import type { ProvisionedAccounts } from './provisioned-accounts.js';
import { sessionIdOf, type ProviderAccounts } from './provider-accounts.js';
import { emptyFlow, isSame, type Flow, type SignInFlows } from './sign-in-flows.js';
import type { BeginRequest, Begun, CameBack, FinishRequest, Finished, SignInWays } from './sign-in-types.js';
import type { TokenCipher } from './token-cipher.js';

type Parts = Pick<Core, 'context' | 'sessions' | 'hooks'> & {
  readonly rules: SignInRules;
  readonly accounts: ProviderAccounts;
  readonly flows: SignInFlows;
  readonly leavers: ProviderLeavers;
  readonly links: IdentityLinks;
  readonly newcomers: AccountProvisioner;
  readonly passwordRule: PasswordRule;
  readonly provisioned: ProvisionedAccounts;
  readonly seal: TokenCipher;
};

/** Where providers send browsers back to, below an address of the service. Each provider has a path of its own. */
export function returnPath(provider: string): string {
  return `/sign-in/back/${provider}`;
}

/**
 * Signs people in through providers (OpenID Connect). Every step can be made through any node:
 *
 * 1. A page or a program begins, and gets a secret ticket.
 * 2. The provider proves who the person is, and sends the browser back (`back`).
 * 3. The beginner finishes with the ticket. A page also needs the code that the browser has got. So nobody can send
 *    somebody else a link and get that person's session, or sign somebody in to an account of one's own. For a program, a
 *    person has to agree in the browser (`confirm`), and the provider's answer has to come through the same browser.
 */
export class SignIns {
  constructor(private readonly parts: Parts) {}

  ways(): SignInWays {
    const { providers, passwords } = this.parts.rules;
    return { providers: providers.map(({ id, name }) => ({ id, name })), passwords };
  }

  /** For a page: returns the provider's address. Throws SIGN_IN_PROVIDER_UNKNOWN or SIGN_IN_PROVIDER_DOWN. */
  async begin(request: BeginRequest, caller?: Caller): Promise<Begun & { readonly url: string }> {
    const { flows } = this.parts;
    const provider = this.provider(request.provider);
    // Whoever has found an open page must not get a way in of their own.
    if (caller) await this.parts.sessions.secondFactor.requireProof(caller);
    if (caller) await this.parts.passwordRule.requireProvider(caller.accountId, provider.id);
    const accountId = caller?.accountId ?? '';
    const begun = await flows.create({ ...emptyFlow, ...request, kind: 'page', accountId }, false);
    const url = await this.send(provider, await flows.byTicket(begun.ticket), '');
    return { ticket: begun.ticket, expireTime: begun.expireTime, url };
  }

  /** For a program that has no browser of its own: returns a code that a person types in one. */
  async beginElsewhere(request: BeginRequest): Promise<Begun & { readonly typed: string }> {
    this.provider(request.provider);
    return this.parts.flows.create({ ...emptyFlow, ...request, kind: 'program' }, true);
  }

  /** Who waits for this code. Throws SIGN_IN_CODE_WRONG. */
  async look(typed: string) {
    const { record } = await this.parts.flows.byTyped(typed);
    const { deviceName, address } = record;
    return { deviceName, address, provider: this.provider(record.provider).name };
  }

  /**
   * The person wants to sign a program in. Returns the provider's address. `browser`: a secret of the browser, which has to
   * come back with it. `origin`: the address that it uses; undefined: unknown.
   */
  async confirm(typed: string, browser: string, origin: string | undefined): Promise<string> {
    const found = await this.parts.flows.byTyped(typed);
    const flow = { ...found, record: { ...found.record, origin: origin ?? found.record.origin } };
    // Whoever was sent to the provider may begin anew, for example after a failure there.
    if (flow.record.stage !== 'begun' && flow.record.stage !== 'away')
      throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return this.send(this.provider(flow.record.provider), flow, browser);
  }

  /** The provider has sent a browser back. Throws SIGN_IN_ENDED if that is nobody's sign-in, or another browser's. */
  async back(providerId: string, answer: URLSearchParams, browser: string): Promise<CameBack> {
    const { flows, seal, context } = this.parts;
    const found = await flows.byState(answer.get('state') ?? '');
    const { record } = found;
    const isOwn = record.browser === '' || isSame(record.browser, idOfCode(browser));
    if (record.stage !== 'away' || record.provider !== providerId || !isOwn)
      throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    const provider = this.provider(providerId);
    // From here on, the same answer is refused, by every node.
    const flow = await flows.step(found, { stage: 'back' });
    const { nonce, verifier, origin, kind } = record;
    const request = { redirect: this.redirectUri(record), state: answer.get('state') ?? '' };
    try {
      const person = await provider.finish({ ...request, nonce, verifier }, answer);
      const known = new Set([...Object.keys(provider.rules), ...provider.admits]);
      const { code, id } = newSecretCode(context.random);
      await flows.step(flow, {
        stage: 'proven',
        nonce: '',
        verifier: '',
        code: kind === 'page' ? id : '',
        issuer: person.issuer,
        subject: person.subject,
        sid: person.sid,
        label: person.label,
        displayName: person.displayName,
        names: person.names,
        verifiedAddress: person.verifiedAddress ?? '',
        objectId: person.objectId ?? '',
        groups: person.groups?.filter((name) => known.has(name)) ?? null,
        refreshToken: await seal.close(person.refreshToken),
        refreshExpireTime: person.refreshExpireTime,
      });
      return kind === 'page' ? { code, origin } : {};
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
      await flows.step(flow, { stage: 'failed', failure: error.reason });
      return { error };
    }
  }

  async finish(request: FinishRequest): Promise<Finished> {
    const { accounts, flows, links, newcomers, sessions } = this.parts;
    const flow = await this.proven(request);
    if (!flow) return { state: 'waiting' };
    const { record } = flow;
    if (record.accountId !== '') throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    const provider = this.provider(record.provider);
    const link = await accounts.knownLink(record);
    const admitted = isAdmitted(provider, record, link?.record);
    if (!admitted && !(link && (await this.parts.leavers.isLastOwner(link.accountId)))) {
      // The same mistake at the provider must not take someone off call for trying another device.
      if (link && !this.parts.rules.areRemovalsHeld?.()) await accounts.shutOut(provider, link);
      await flows.end(flow);
      throw new ChatError(signOnReasons.NOT_ADMITTED);
    }
    if (link?.record.username === '') {
      await flows.end(flow);
      const label = record.label === '' ? link.record.label : record.label;
      await this.parts.passwordRule.requireProvider(link.accountId, provider.id);
      const isCurrent = link.record.admitted && label === link.record.label;
      if (!isCurrent && !(await links.setAdmitted(link, true, label)))
        throw new ChatError(signOnReasons.SIGN_IN_ENDED);
      return accounts.open(provider, record, link.accountId, request);
    }
    if (request.existing) {
      const session = await sessions.login({ ...request.existing, alsoProven: true });
      await flows.end(flow);
      const own = { accountId: session.account.id, sessionId: sessionIdOf(session) };
      await accounts.add(provider, record, own).catch(async (error: unknown) => {
        await sessions.revoke(own, own.sessionId);
        throw error;
      });
      return { state: 'done', ...session };
    }
    const claimed = await this.claim(provider, flow, request);
    if (claimed) return claimed;
    const prepared = await this.parts.provisioned.find(record);
    if (prepared && !prepared.isFree) return { state: 'choice', username: prepared.username };
    if (prepared) {
      await flows.end(flow);
      await this.parts.provisioned.welcome(prepared.username);
      await accounts.linkClaimed(provider, record, prepared.accountId);
      return accounts.open(provider, record, prepared.accountId, request);
    }
    if (!provider.newAccounts) throw new ChatError(signOnReasons.PERSON_UNKNOWN);
    // Only the best name is taken without a question: a worse one might hide that the person has an account.
    const [suggested = ''] = usernamesFrom([link?.record.username ?? '', ...record.names]);
    const username = request.username === '' ? suggested : request.username;
    if (username === '') return { state: 'choice', username };
    const made = await newcomers
      .create(accounts.newLink(record), username, provider.name, record.address)
      .catch((error: unknown) => {
        if (!isRefusal(error, adminReasons.USERNAME_TAKEN)) throw error;
        return undefined;
      });
    if (made === undefined) return { state: 'choice', username };
    await flows.end(flow);
    await newcomers.setDisplayName(made, record.displayName);
    return accounts.open(provider, record, made, request);
  }

  /** Adds the provider to the caller's account. Throws LINK_TAKEN. */
  async link(caller: Caller, request: Pick<FinishRequest, 'ticket' | 'code'>): Promise<void> {
    const { accounts, flows } = this.parts;
    const flow = await this.proven(request);
    if (!flow || flow.record.accountId !== caller.accountId) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    const provider = this.provider(flow.record.provider);
    await flows.end(flow);
    if (!isAdmitted(provider, flow.record, undefined)) throw new ChatError(signOnReasons.NOT_ADMITTED);
    await accounts.knownLink(flow.record);
    await accounts.add(provider, flow.record, caller);
  }

  async links({ accountId }: Caller) {
    const { context, links, passwordRule } = this.parts;
    const { account } = await callerAccount(context.store, accountId);
    const found = await links.of(accountId);
    return {
      links: found.map(({ id, record }) => ({
        id,
        label: record.label,
        createTime: record.createTime,
        provider:
          this.parts.rules.providers.find((one) => one.id === record.provider)?.name ?? record.provider,
      })),
      hasPassword: account.record.passwordHash !== '',
      mayHavePassword: await passwordRule.permits(accountId),
    };
  }

  /** Throws LAST_WAY_IN and LINK_REQUIRED. */
  async unlink(caller: Caller, id: string): Promise<void> {
    await this.parts.sessions.secondFactor.requireProof(caller);
    const { hasPassword, mayHavePassword } = await this.links(caller);
    await this.parts.accounts.unlink(caller.accountId, id, hasPassword && mayHavePassword);
  }

  /** The provider says that somebody has signed out there. Throws SIGN_IN_FAILED for anybody else's message. */
  async notice(providerId: string, message: string): Promise<void> {
    const provider = this.provider(providerId);
    await this.parts.accounts.signOut(provider, await provider.readNotice(message));
  }

  /** Undefined unless an invitation or an import expects the person. */
  private async claim(
    provider: SignInProvider,
    flow: Flow,
    request: FinishRequest,
  ): Promise<Finished | undefined> {
    const { accounts, flows, hooks } = this.parts;
    const { issuer, subject, names, displayName, verifiedAddress = '', address: ip } = flow.record;
    const { username, invitation = '' } = request;
    const claimant = externalIdHash('person', issuer, subject);
    const claim = { claimant, verifiedAddress, invitation, username, names, displayName, ip };
    const outcome = await hooks.one('claimAccount')(claim);
    if (!outcome) return undefined;
    if ('taken' in outcome) return { state: 'choice', username: outcome.taken };
    await flows.end(flow);
    await accounts.linkClaimed(provider, flow.record, outcome.accountId);
    return accounts.open(provider, flow.record, outcome.accountId, request);
  }

  private provider(id: string): SignInProvider {
    const provider = this.parts.rules.providers.find((one) => one.id === id);
    if (!provider) throw new ChatError(signOnReasons.SIGN_IN_PROVIDER_UNKNOWN);
    return provider;
  }

  /** A program's sign-in has to return to the address that has the browser's cookie. */
  private redirectUri({ kind, origin, provider }: FlowRecord): string {
    return `${kind === 'page' ? (this.parts.rules.url ?? origin) : origin}${returnPath(provider)}`;
  }

  /** Makes a request to the provider. Returns the address to open. */
  private async send(provider: SignInProvider, flow: Flow, browser: string): Promise<string> {
    const { flows } = this.parts;
    const { stored, ...secrets } = flows.secrets(flow.id);
    const redirect = this.redirectUri(flow.record);
    const url = await provider.begin({ ...secrets, redirect });
    await flows.step(flow, { ...stored, browser: browser === '' ? '' : idOfCode(browser) });
    return url;
  }

  /** The sign-in, if the provider has named the person. Throws SIGN_IN_ENDED, or why it failed. */
  private async proven({ ticket, code }: Pick<FinishRequest, 'ticket' | 'code'>): Promise<Flow | undefined> {
    const flow = await this.parts.flows.byTicket(ticket);
    const { stage, kind, failure, code: hash } = flow.record;
    if (stage === 'failed') {
      await this.parts.flows.end(flow);
      throw new ChatError(knownReasons.get(failure) ?? signOnReasons.SIGN_IN_FAILED);
    }
    if (stage !== 'proven') return undefined;
    if (kind === 'page' && !isSame(hash, idOfCode(code))) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return flow;
  }
}

/** Groups that the provider does not tell are unknown, not none: then the last known answer counts. */
function isAdmitted(provider: SignInProvider, { groups }: FlowRecord, link: LinkRecord | undefined): boolean {
  if (admits(provider, groups ?? [])) return true;
  if (groups) return false;
  return link?.username === '' && link.admitted;
}
