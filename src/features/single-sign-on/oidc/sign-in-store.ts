import { maxDisplayName } from '../../../model/limits.js';
import { idOfCode, newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { OpenedSession, SessionOpening } from '../../../chat/auth/sessions/session-opening.js';
import type { SessionStore } from '../../../chat/auth/sessions/session-store.js';
import { parseSessionToken } from '../../../chat/auth/sessions/session-token.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError, isRefusal, knownReasons } from '../../../chat/errors/chat-error.js';
import { callerAccount, findProfile } from '../../../chat/people/account-lookup.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { FlowRecord, LinkRecord } from '../tables.js';
import type { AuditAction } from '../../../chat/service/audit-actions.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import { adminReasons } from '../../admin/reasons.js';
import type { AccountProvisioner } from '../identities/account-provisioner.js';
import { directoryId } from '../identities/directory.js';
import { externalIdHash } from '../identities/external-id-hash.js';
import type { GroupSync } from '../identities/group-sync.js';
import type { Link, IdentityLinks, ExternalId } from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import type { SignInProvider, SignInRules } from '../identities/sign-in-provider.js';
import { usernamesFrom } from '../identities/usernames-from.js';
import { signOnReasons } from '../reasons.js';
import { signInTables } from '../tables.js';
import type { ProviderLeavers } from './provider-leavers.js';
import type { ProviderSessions } from './provider-sessions.js';
import { emptyFlow, isSame } from './sign-in-flows.js';
import type { Flow, SignInFlows } from './sign-in-flows.js';
import type { BeginRequest, CameBack, FinishRequest, Finished, SignIns } from './sign-ins.js';
import type { TokenCipher } from './token-cipher.js';

export type SignInDependencies = {
  readonly context: ChatContext;
  readonly rules: SignInRules;
  readonly flows: SignInFlows;
  readonly links: IdentityLinks;
  readonly leavers: ProviderLeavers;
  readonly newcomers: AccountProvisioner;
  readonly outsideGroups: GroupSync;
  readonly outsideSessions: ProviderSessions;
  readonly seal: TokenCipher;
  readonly passwords: PasswordRule;
  readonly sessions: Pick<SessionStore, 'login' | 'secondFactor' | 'endAll' | 'revoke'>;
  readonly opening: SessionOpening;
  readonly profiles: Pick<ProfileStore, 'set'>;
  readonly service: ServiceStore;
};

type OwnSession = Pick<Caller, 'accountId' | 'sessionId'>;

/** Where providers send browsers back to, below an address of the service. Each provider has a path of its own. */
export function returnPath(provider: string): string {
  return `/sign-in/back/${provider}`;
}

/**
 * Signs people in through providers:
 *
 * 1. A page or a program begins, and gets a secret ticket.
 * 2. The provider proves who the person is, and sends the browser back (`back`).
 * 3. The beginner finishes with the ticket. A page also needs the code that the browser has got. So nobody can send
 *    somebody else a link and get that person's session, or sign somebody in to an account of one's own. For a program, a
 *    person has to agree in the browser (`confirm`), and the provider's answer has to come through the same browser.
 */
export class SignInStore implements SignIns {
  constructor(private readonly parts: SignInDependencies) {}

  ways() {
    const { providers, passwords } = this.parts.rules;
    return { providers: providers.map(({ id, name }) => ({ id, name })), passwords };
  }

  async begin(request: BeginRequest, caller?: Caller) {
    const { flows } = this.parts;
    const provider = this.provider(request.provider);
    // Whoever has found an open page must not get a way in of their own.
    if (caller) await this.parts.sessions.secondFactor.requireProof(caller);
    if (caller) await this.parts.passwords.requireProvider(caller.accountId, provider.id);
    const accountId = caller?.accountId ?? '';
    const begun = await flows.create({ ...emptyFlow, ...request, kind: 'page', accountId }, false);
    const url = await this.send(provider, await flows.byTicket(begun.ticket), '');
    return { ticket: begun.ticket, expireTime: begun.expireTime, url };
  }

  async beginElsewhere(request: BeginRequest) {
    this.provider(request.provider);
    return this.parts.flows.create({ ...emptyFlow, ...request, kind: 'program' }, true);
  }

  async look(typed: string) {
    const { record } = await this.parts.flows.byTyped(typed);
    const { deviceName, address } = record;
    return { deviceName, address, provider: this.provider(record.provider).name };
  }

  async confirm(typed: string, browser: string, origin: string | undefined) {
    const found = await this.parts.flows.byTyped(typed);
    const flow = { ...found, record: { ...found.record, origin: origin ?? found.record.origin } };
    // Whoever was sent to the provider may begin anew, for example after a failure there.
    if (flow.record.stage !== 'begun' && flow.record.stage !== 'away')
      throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    return this.send(this.provider(flow.record.provider), flow, browser);
  }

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
        ...{ stage: 'proven', nonce: '', verifier: '', code: kind === 'page' ? id : '' },
        ...{ issuer: person.issuer, subject: person.subject, sid: person.sid },
        ...{ label: person.label, displayName: person.displayName, names: person.names },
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
    const { flows, links, newcomers, sessions } = this.parts;
    const flow = await this.proven(request);
    if (!flow) return { state: 'waiting' };
    const { record } = flow;
    if (record.accountId !== '') throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    const provider = this.provider(record.provider);
    const link = await this.knownLink(record);
    const admitted = isAdmitted(provider, record, link?.record);
    if (!admitted) {
      if (link) await this.shutOut(provider, link);
      await flows.end(flow);
      throw new ChatError(signOnReasons.NOT_ADMITTED);
    }
    if (link?.record.username === '') {
      await flows.end(flow);
      const label = record.label === '' ? link.record.label : record.label;
      await this.parts.passwords.requireProvider(link.accountId, provider.id);
      if (!link.record.admitted || label !== link.record.label)
        await links.put(link.accountId, { ...link.record, admitted, label });
      return this.open(provider, record, link.accountId, request);
    }
    if (request.existing) {
      const session = await sessions.login({ ...request.existing, alsoProven: true });
      await flows.end(flow);
      const own = { accountId: session.account.id, sessionId: sessionIdOf(session) };
      await this.add(provider, record, own).catch(async (error: unknown) => {
        await sessions.revoke(own, own.sessionId);
        throw error;
      });
      return { state: 'done', ...session };
    }
    if (!provider.newAccounts) throw new ChatError(signOnReasons.PERSON_UNKNOWN);
    // Only the best name is taken without a question: a worse one might hide that the person has an account.
    const [suggested = ''] = usernamesFrom([link?.record.username ?? '', ...record.names]);
    const username = request.username === '' ? suggested : request.username;
    if (username === '') return { state: 'choice', username };
    const made = await newcomers
      .create(this.newLink(record), username, provider.name, record.address)
      .catch((error: unknown) => {
        if (!isRefusal(error, adminReasons.USERNAME_TAKEN)) throw error;
        return undefined;
      });
    if (made === undefined) return { state: 'choice', username };
    await flows.end(flow);
    // A name that is not permitted here keeps nobody out.
    const displayName = record.displayName.slice(0, maxDisplayName);
    if (displayName !== '')
      await this.parts.profiles.set({ accountId: made }, { displayName }).catch((error: unknown) => {
        if (!(error instanceof ChatError)) throw error;
      });
    return this.open(provider, record, made, request);
  }

  async link(caller: Caller, request: Pick<FinishRequest, 'ticket' | 'code'>): Promise<void> {
    const flow = await this.proven(request);
    if (!flow || flow.record.accountId !== caller.accountId) throw new ChatError(signOnReasons.SIGN_IN_ENDED);
    const provider = this.provider(flow.record.provider);
    await this.parts.flows.end(flow);
    if (!isAdmitted(provider, flow.record, undefined)) throw new ChatError(signOnReasons.NOT_ADMITTED);
    await this.knownLink(flow.record);
    await this.add(provider, flow.record, caller);
  }

  async links({ accountId }: Caller) {
    const { context, links, passwords } = this.parts;
    const { account } = await callerAccount(context.store, accountId);
    const found = await links.of(accountId);
    return {
      links: found.map(({ id, record }) => ({
        ...{ id, label: record.label, createTime: record.createTime },
        provider:
          this.parts.rules.providers.find((one) => one.id === record.provider)?.name ?? record.provider,
      })),
      hasPassword: account.record.passwordHash !== '',
      mayHavePassword: await passwords.permits(accountId),
    };
  }

  async unlink(caller: Caller, id: string): Promise<void> {
    const { rules, links, outsideGroups, outsideSessions, passwords, service } = this.parts;
    const { accountId } = caller;
    await this.parts.sessions.secondFactor.requireProof(caller);
    const { hasPassword, mayHavePassword } = await this.links(caller);
    const isUsable = (provider: string) =>
      provider === directoryId || rules.providers.some((one) => one.id === provider);
    const isOwner = await passwords.isOwner(accountId);
    const gone = await links.remove(accountId, id, (link, others) => {
      const isIn = (hasPassword && mayHavePassword) || others.some(({ record }) => isUsable(record.provider));
      if (!isIn) throw new ChatError('LAST_WAY_IN');
      // Otherwise a leaver could stay by removing the link in time.
      const isLast = !others.some(
        ({ record }) => record.provider === link.record.provider && record.admitted,
      );
      if (passwords.binds(link) && isLast && !isOwner) throw new ChatError(signOnReasons.LINK_REQUIRED);
    });
    if (!gone) return;
    const { issuer, provider } = gone.record;
    const sourceName = rules.providers.find((one) => one.id === provider)?.name ?? provider;
    await afterCommit(async () => {
      await outsideGroups.withdraw({ accountId, source: issuer, sourceName });
      // The sessions stay, but the provider no longer decides about them.
      for (const session of await outsideSessions.ofPerson(accountId, gone.record))
        await outsideSessions.forget(session);
      await this.log(service, accountId, 'account.unlink', sourceName, '');
    });
  }

  async notice(providerId: string, message: string): Promise<void> {
    const { context, links, outsideSessions } = this.parts;
    const notice = await this.provider(providerId).readNotice(message);
    const { issuer, subject, sid, id, expireTime } = notice;
    const key = signInTables.notice.key(externalIdHash('notice', issuer, id));
    const used = await context.store.commit({
      reserve: true,
      checks: [{ key, revision: null }],
      writes: [{ type: 'put', key, value: signInTables.notice.encode({ expireTime }) }],
    });
    if (!used.ok) throw new ChatError(signOnReasons.SIGN_IN_FAILED);
    const person =
      sid === undefined && subject !== undefined ? await links.find({ issuer, subject }) : undefined;
    try {
      for (const session of await outsideSessions.meant(notice, person?.accountId)) {
        if (subject === undefined || session.record.subject === subject) await outsideSessions.end(session);
      }
      // A notice about one session is an ordinary sign-out.
      if (person) await this.parts.leavers.suspend(person.accountId, this.provider(providerId), 'logout');
    } catch (error) {
      // The provider sends it again, and it has to count.
      await context.store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
      throw error;
    }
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

  /** Somebody who is no longer admitted loses what the provider has given, and the sessions that it has opened. */
  private async shutOut(provider: SignInProvider, link: Link): Promise<void> {
    const { links, leavers, outsideGroups, outsideSessions } = this.parts;
    const { accountId, record } = link;
    await links.setAdmitted(link, false);
    for (const session of await outsideSessions.ofPerson(accountId, record))
      await outsideSessions.end(session);
    await outsideGroups.withdraw({ accountId, source: record.issuer, sourceName: provider.name });
    await leavers.suspend(accountId, provider, 'not_admitted');
  }

  /** The person's link. One to an account that is gone is removed. */
  private async knownLink(person: ExternalId) {
    const { links, newcomers } = this.parts;
    const link = await links.find(person);
    if (link?.record.username !== '' || (await newcomers.isThere(link.accountId))) return link;
    await links.remove(link.accountId, link.id, () => undefined);
    return undefined;
  }

  private newLink({ provider, issuer, subject, label }: FlowRecord): LinkRecord {
    const createTime = this.parts.context.now();
    return { provider, issuer, subject, label, createTime, username: '', admitted: true };
  }

  /** Links a person to an account that it has proven to be its own, in the session with that proof. */
  private async add(provider: SignInProvider, flow: FlowRecord, session: OwnSession): Promise<void> {
    const { links, service, passwords, sessions } = this.parts;
    const { accountId, sessionId } = session;
    await passwords.requireProvider(accountId, provider.id);
    await links.put(accountId, this.newLink(flow));
    await afterCommit(async () => {
      await this.noteSession(flow, session);
      await this.parts.leavers.resume(accountId, provider);
      await this.log(service, accountId, 'account.link', '', provider.name);
      await this.refreshGroups(provider, flow, accountId);
      // The provider does not know the other sessions, so they would outlast the person's time there.
      if (!(await passwords.permits(accountId))) await sessions.endAll(accountId, sessionId);
    });
  }

  private async open(
    provider: SignInProvider,
    flow: FlowRecord,
    accountId: string,
    { device }: Pick<FinishRequest, 'device'>,
  ): Promise<Finished> {
    const { context, opening } = this.parts;
    const profile = await findProfile(context.store, accountId);
    if (!profile) throw new ChatError('ACCOUNT_DISABLED');
    await this.refreshGroups(provider, flow, accountId);
    const session = await opening.open({
      ...{ accountId, folded: foldUsername(profile.record.username) },
      ...{ deviceName: flow.deviceName, address: flow.address, device, holds: () => true, isWhole: true },
    });
    await this.noteSession(flow, { accountId, sessionId: sessionIdOf(session) });
    // Last, so that a concurrent suspension either ends here or ends the new session.
    await this.parts.leavers.resume(accountId, provider);
    return { state: 'done', ...session };
  }

  /** From now on, the session ends when the provider says so. */
  private async noteSession(flow: FlowRecord, { accountId, sessionId }: OwnSession): Promise<void> {
    const { provider, issuer, subject, sid, refreshToken, refreshExpireTime } = flow;
    const record = { provider, issuer, subject, sid, refreshToken, refreshExpireTime };
    await this.parts.outsideSessions.note(accountId, sessionId, record);
  }

  private async refreshGroups(provider: SignInProvider, flow: FlowRecord, accountId: string): Promise<void> {
    const person = { accountId, source: flow.issuer, sourceName: provider.name };
    await this.parts.outsideGroups.refresh({ ...person, groups: flow.groups ?? undefined }, provider.rules);
  }

  private async log(
    service: ServiceStore,
    accountId: string,
    action: AuditAction,
    before: string,
    after: string,
  ) {
    const subject = (await findProfile(this.parts.context.store, accountId))?.record.username ?? '';
    const who = { actorId: accountId, actor: subject, subjectId: accountId, subject };
    await service.log(undefined, { action, by: 'account', ...who, before, after });
  }
}

function sessionIdOf({ token }: OpenedSession): string {
  return parseSessionToken(token)?.sessionId ?? '';
}

/** Groups that the provider does not tell are unknown, not none: then the last known answer counts. */
function isAdmitted(
  { admits }: SignInProvider,
  { groups }: FlowRecord,
  link: LinkRecord | undefined,
): boolean {
  if (admits.length === 0) return true;
  if (groups) return groups.some((name) => admits.includes(name));
  return link?.username === '' && link.admitted;
}
