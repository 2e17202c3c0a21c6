import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import type { CallOptions as RpcOptions, Client } from '@connectrpc/connect';
import { Registration } from '../../api/holdfast/v1/account_pb.js';
import { AdminService, SecondFactorRule, ServiceRole as ApiRole } from '../../api/holdfast/v1/admin_pb.js';
import type * as api from '../../api/holdfast/v1/admin_pb.js';
import { ConversationKind } from '../../api/holdfast/v1/conversation_pb.js';
import type { ServiceSetup, SetupChange } from '../../model/service-setup.js';
import { layouts } from '../../wire/layouts.js';
import {
  accountStates,
  auditActors,
  registrations,
  secondFactorRules,
  serviceRoles,
  suspensionCauses,
} from '../../wire/service-names.js';
import { ClientError } from '../client-error.js';
import { decodeBackupSchedule } from '../codec/decode-backup.js';
import { decodeMember } from '../codec/decode-group.js';
import { decodeReports } from '../codec/decode-reports.js';
import { decodeTime } from '../codec/decode-time.js';
import { decodeAccount } from '../codec/decode.js';
import { encodePage } from '../codec/encode.js';
import type { ExtensibleClient, Failover, RequestOptions, RequestRules } from '../transport/failover.js';
import type {
  AuditEntry,
  LastBackup,
  LegalHold,
  ManagedAccount,
  ManagedGroup,
  Page,
  PageRequest,
  ServiceInvitation,
  ServiceReport,
  ServiceRole,
  ServiceSettings,
  Suspension,
  Time,
} from '../types.js';
import { partsOf } from './account-file.js';
import { decodeServiceInfo } from './service-info.js';

type Admin = Client<typeof AdminService>;
type AdminCall<T> = (admin: Admin, options: RpcOptions) => Promise<T>;

/** Reasons of refusals for want of a role. */
const rolesMissing: ReadonlySet<string> = new Set(['ADMINISTRATORS_ONLY', 'SERVICE_OWNERS_ONLY']);

export type NewAccount = {
  readonly username: string;
  /** Without a password, the person chooses one through a link before the first login. */
  readonly password?: string;
  /** Default: member. */
  readonly role?: ServiceRole | undefined;
  readonly displayName?: string;
};

export type ServiceStanding = {
  readonly role: ServiceRole;
  /** Reported messages that the user can decide about, at most 100. */
  readonly openReports: number;
};

/** A group, by its id or handle. */
export type GroupSubject = { readonly conversationId: string } | { readonly handle: string };
export type HoldSubject = GroupSubject | { readonly username: string };

/** Milliseconds for calls that hash a password or end many sessions, and for deletions. */
const longDeadline = 15_000;
/** Milliseconds that a mail server may take. */
const mailDeadline = 70_000;
const deletionDeadline = 120_000;

/** The API's methods for administrators. They throw the same errors as the methods of `ChatClient`. */
export class AdminClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(
    calls: Failover,
    private readonly onRefused: () => void,
  ) {
    this.#calls = calls;
  }

  /** `onRefused`: called when the user does not have the role that a call needs. */
  static of(client: ExtensibleClient, onRefused: () => void = () => undefined): AdminClient {
    return client.extend((calls) => new AdminClient(calls, onRefused));
  }

  /** The user's role in the service, and what waits for a decision. */
  async standing(options: RequestOptions = {}): Promise<ServiceStanding> {
    const reply = await this.repeat((admin, call) => admin.getServiceRole({}, call), options);
    return { role: serviceRoles.nameOf(reply.role) ?? 'member', openReports: reply.openReports };
  }

  async setRole(
    request: { readonly username: string; readonly role: ServiceRole },
    options: RequestOptions = {},
  ): Promise<ManagedAccount> {
    const query = { username: request.username, role: serviceRoles.valueOf(request.role) };
    return decode(await this.repeat((admin, call) => admin.setServiceRole(query, call), options));
  }

  /**
   * Includes disabled accounts and the reserved names of deleted ones. `text`: finds those of which each word of it begins
   * a word in the username or the display name, or whose username contains it.
   */
  async listAccounts(
    request: PageRequest & { readonly pattern?: string; readonly text?: string },
    options: RequestOptions = {},
  ): Promise<Page<ManagedAccount>> {
    const { pattern = '', text = '' } = request;
    const query = { pattern, text, ...encodePage(request) };
    const reply = await this.repeat((admin, call) => admin.listManagedAccounts(query, call), options);
    return {
      items: reply.accounts.map((account) => decode({ account })),
      nextPageToken: reply.nextPageToken,
    };
  }

  async createAccount(account: NewAccount, options: RequestOptions = {}): Promise<ManagedAccount> {
    const query = encodeNewAccount(account);
    const rules = { ...options, deadline: longDeadline };
    return decode(await this.once((admin, call) => admin.addAccount(query, call), rules));
  }

  /** Throws the errors that `createAccount` would throw now, without creating the account. */
  async checkNewAccount(account: NewAccount, options: RequestOptions = {}): Promise<void> {
    const query = { ...encodeNewAccount(account), validateOnly: true };
    await this.repeat((admin, call) => admin.addAccount(query, call), options);
  }

  /** Prevents logging in to the account and hides it from others. All its data stays. */
  async disable(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decode(await this.repeat((admin, call) => admin.disableAccount({ username }, call), options));
  }

  async enable(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decode(await this.repeat((admin, call) => admin.enableAccount({ username }, call), options));
  }

  /** Prevents an account from sending, or permits it again. The account can still read. */
  async silence(username: string, silenced: boolean, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decode(
      await this.repeat((admin, call) => admin.silenceAccount({ username, silenced }, call), options),
    );
  }

  /** Deletes other people's messages for everyone. */
  async eraseMessages(
    { conversationId, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
    options: RequestOptions = {},
  ): Promise<void> {
    const query = { conversationId, seqs: seqs.map(BigInt) };
    await this.repeat((admin, call) => admin.eraseMessages(query, call), options);
  }

  /** Reported messages of all conversations, latest first. */
  async listReports(request: PageRequest = {}, options: RequestOptions = {}): Promise<Page<ServiceReport>> {
    const query = encodePage(request);
    const reply = await this.repeat((admin, call) => admin.listServiceReports(query, call), options);
    return { items: reply.reports.flatMap(decodeReport), nextPageToken: reply.nextPageToken };
  }

  /**
   * Closes the reports of a message to the administrators, without deleting it. Reports to a group's
   * moderators stay open.
   */
  async dismissReport(
    { conversationId, seq }: { readonly conversationId: string; readonly seq: number },
    options: RequestOptions = {},
  ): Promise<void> {
    const query = { conversationId, seq: BigInt(seq) };
    await this.repeat((admin, call) => admin.dismissServiceReport(query, call), options);
  }

  /** Changes the log level of the server that answers. */
  async setLogLevel(level: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat((admin, call) => admin.setLogLevel({ level }, call), options);
  }

  /**
   * Tells a server whose clock has jumped that it is right. `now`: milliseconds since 1970. Returns the server's time,
   * and whether it deletes by it. Throws DATE_DIFFERS.
   */
  async confirmDate(
    now: number,
    options: RequestOptions = {},
  ): Promise<{ readonly time: number; readonly confirmed: boolean }> {
    const request = { time: timestampFromMs(now) };
    const { time, confirmed } = await this.repeat((admin, call) => admin.confirmDate(request, call), options);
    return { time: decodeTime(time), confirmed };
  }

  /** Sends a letter through the mail server that the answering server uses. */
  async sendTestMail(
    address: string,
    options: RequestOptions = {},
  ): Promise<{ readonly sent: boolean; readonly answer: string }> {
    const { sent, answer } = await this.once((admin, call) => admin.sendTestMail({ address }, call), {
      deadline: mailDeadline,
      ...options,
    });
    return { sent, answer };
  }

  async lastBackup(options: RequestOptions = {}): Promise<LastBackup> {
    const { backupTime, command, schedule } = await this.repeat(
      (admin, call) => admin.getLastBackup({}, call),
      options,
    );
    return {
      command,
      ...(backupTime && { time: decodeTime(backupTime) }),
      ...(schedule && { schedule: decodeBackupSchedule(schedule) }),
    };
  }

  /** Tells the service that a backup of the data as of `time` was made. */
  async noteBackup(time: Time, options: RequestOptions = {}): Promise<void> {
    const request = { backupTime: timestampFromMs(time) };
    await this.repeat((admin, call) => admin.noteBackup(request, call), options);
  }

  /** Takes over the role that an invitation gives. */
  async accept(invitation: string, options: RequestOptions = {}): Promise<ServiceRole> {
    const reply = await this.repeat(
      (admin, call) => admin.acceptServiceInvitation({ invitation }, call),
      options,
    );
    return serviceRoles.nameOf(reply.role) ?? 'member';
  }

  async endSessions(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decode(await this.repeat((admin, call) => admin.endSessions({ username }, call), options));
  }

  /** Removes all second factors of somebody who has lost them. The person is told. */
  async resetSecondFactor(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decode(await this.repeat((admin, call) => admin.resetSecondFactor({ username }, call), options));
  }

  /** Can't be undone. `freeName`: makes the username available to others at once. */
  async deleteAccount(
    request: {
      readonly username: string;
      readonly freeName?: boolean | undefined;
      /** Also deletes the account's messages for everyone. */
      readonly eraseMessages?: boolean | undefined;
    },
    options: RequestOptions = {},
  ): Promise<void> {
    const { username, freeName = false, eraseMessages = false } = request;
    const query = { username, freeName, eraseMessages };
    const rules = { ...options, deadline: deletionDeadline };
    await this.once((admin, call) => admin.removeAccount(query, call), rules);
  }

  /** Makes the reserved name of a deleted account available again. */
  async releaseName(username: string, options: RequestOptions = {}): Promise<void> {
    const rules = { ...options, deadline: longDeadline };
    await this.once((admin, call) => admin.releaseUsername({ username }, call), rules);
  }

  /** A link for choosing a new password. It works once. */
  async createResetLink(
    username: string,
    options: RequestOptions = {},
  ): Promise<{ readonly link: string; readonly expireTime: Time }> {
    const reply = await this.repeat((admin, call) => admin.createResetLink({ username }, call), options);
    return { link: reply.link, expireTime: decodeTime(reply.expireTime) };
  }

  async settings(options: RequestOptions = {}): Promise<ServiceSettings> {
    return decodeSettings(await this.repeat((admin, call) => admin.getServiceSettings({}, call), options));
  }

  /** Changes only the settings in the request. */
  async updateSettings(
    {
      registration,
      secondFactor,
      ...others
    }: {
      readonly [K in Exclude<keyof ServiceSettings, 'secondFactorTime'>]?: ServiceSettings[K] | undefined;
    },
    options: RequestOptions = {},
  ): Promise<ServiceSettings> {
    const given = Object.entries(others).filter(([, value]) => value !== undefined);
    const settings = {
      ...(Object.fromEntries(given) as Partial<
        Pick<ServiceSettings, 'invitationDays' | 'invitationUses' | 'logDays'>
      >),
      ...(secondFactor && { secondFactor: secondFactorRules.valueOf(secondFactor) }),
      ...(registration && { registration: registrations.valueOf(registration) }),
    };
    return decodeSettings(
      await this.repeat((admin, call) => admin.updateServiceSettings({ settings }, call), options),
    );
  }

  /** Creates a link for creating accounts. The link can't be shown again later. */
  async createInvitation(
    request: {
      readonly maxUses?: number | undefined;
      readonly expireTime?: Time | undefined;
      readonly role?: ServiceRole | undefined;
      /** Groups that the new accounts join: ids, or handles with '#'. */
      readonly groups?: readonly string[] | undefined;
    } = {},
    options: RequestOptions = {},
  ): Promise<ServiceInvitation & { readonly link: string }> {
    const { maxUses = 0, expireTime, role, groups = [] } = request;
    const query = {
      groups: [...groups],
      maxUses,
      role: role ? serviceRoles.valueOf(role) : ApiRole.UNSPECIFIED,
      ...(expireTime !== undefined && { expireTime: timestampFromMs(expireTime) }),
    };
    const reply = await this.repeat(async (admin, call) => {
      // A server that would ignore the groups does not know this method.
      if (groups.length > 0) await admin.getServiceSetup({}, call);
      return admin.createServiceInvitation(query, call);
    }, options);
    if (!reply.invitation) throw new Error('the server returned no invitation');
    return { ...decodeInvitation(reply.invitation), link: reply.link };
  }

  /** The service's name, default layout and default groups. */
  async setup(options: RequestOptions = {}): Promise<ServiceSetup> {
    return decodeSetup(await this.repeat((admin, call) => admin.getServiceSetup({}, call), options));
  }

  async updateSetup(
    { name, defaultLayout, defaultGroups }: SetupChange,
    options: RequestOptions = {},
  ): Promise<ServiceSetup> {
    const query = {
      ...(name !== undefined && { name }),
      ...(defaultLayout && { defaultLayout: layouts.valueOf(defaultLayout) }),
      ...(defaultGroups && { defaultGroups: { groups: [...defaultGroups] } }),
    };
    return decodeSetup(await this.repeat((admin, call) => admin.updateServiceSetup(query, call), options));
  }

  /** Lists invitations that still work, latest first. */
  async listInvitations(options: RequestOptions = {}): Promise<readonly ServiceInvitation[]> {
    const reply = await this.repeat((admin, call) => admin.listServiceInvitations({}, call), options);
    return reply.invitations.map(decodeInvitation);
  }

  async revokeInvitation(invitationId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat((admin, call) => admin.revokeServiceInvitation({ invitationId }, call), options);
  }

  /** Newest first. `username`: only entries in which this person acted or was affected. */
  async listAuditLog(
    request: PageRequest & { readonly username?: string; readonly actsOnly?: boolean } = {},
    options: RequestOptions = {},
  ): Promise<Page<AuditEntry>> {
    const { username = '', actsOnly = false } = request;
    const query = { username, actsOnly, ...encodePage(request) };
    const reply = await this.repeat((admin, call) => admin.listAuditLog(query, call), options);
    return { items: reply.entries.map(decodeEntry), nextPageToken: reply.nextPageToken };
  }

  /**
   * Yields the text of a file with everything that the service stores about an account, including its
   * messages, in parts.
   */
  accountFile(username: string, options: RequestOptions = {}): AsyncGenerator<string> {
    return partsOf((pageToken) =>
      this.repeat((admin, call) => admin.exportManagedAccount({ username, pageToken }, call), options),
    );
  }

  /** Begins or ends a legal hold on an account or a group. Nothing of it is erased during the hold. */
  /** Returns false if there already was such a hold, or none to end. */
  async setHold(subject: HoldSubject, held: boolean, options: RequestOptions = {}): Promise<boolean> {
    const { changed } = await this.repeat(
      (admin, call) => admin.setLegalHold({ subject: encodeSubject(subject), held }, call),
      options,
    );
    return changed;
  }

  async listHolds(options: RequestOptions = {}): Promise<readonly LegalHold[]> {
    const { holds } = await this.repeat((admin, call) => admin.listLegalHolds({}, call), options);
    return holds.map(({ id, name, isGroup, createTime }) => ({
      ...{ kind: isGroup ? 'group' : 'account', id, name, createTime: decodeTime(createTime) },
    }));
  }

  /**
   * Groups, also those that the user is not in. `text`: finds those of which each word of it begins a word in the title or
   * the handle; '': all.
   */
  async listGroups(
    request: PageRequest & { readonly text: string },
    options: RequestOptions = {},
  ): Promise<Page<ManagedGroup>> {
    const query = { text: request.text, ...encodePage(request) };
    const reply = await this.repeat((admin, call) => admin.listManagedGroups(query, call), options);
    return { items: reply.groups.map(decodeGroup), nextPageToken: reply.nextPageToken };
  }

  /** Sets after how many days the messages of a group are deleted; 0: as the service's settings say. */
  async setRetention(
    group: GroupSubject,
    retentionDays: number,
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(
      (admin, call) => admin.setGroupRetention({ group: encodeGroup(group), retentionDays }, call),
      options,
    );
  }

  /** Makes a group read-only for everybody; false reopens it. */
  async archiveGroup(group: GroupSubject, readOnly: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat(
      (admin, call) => admin.archiveGroup({ group: encodeGroup(group), readOnly }, call),
      options,
    );
  }

  /** Gives an orphaned group an owner, who has to be a member unless the group is open. */
  async assignGroupOwner(group: GroupSubject, username: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(
      (admin, call) => admin.assignGroupOwner({ group: encodeGroup(group), username }, call),
      options,
    );
  }

  /** Makes an idempotent call. */
  private async repeat<T>(call: AdminCall<T>, rules: RequestRules): Promise<T> {
    const all = { deadline: longDeadline, ...rules };
    return this.noticing(
      this.#calls.repeat(({ transport }, options) => call(adminOn(transport), options), all),
    );
  }

  private async once<T>(call: AdminCall<T>, rules: RequestRules): Promise<T> {
    return this.noticing(
      this.#calls.once(({ transport }, options) => call(adminOn(transport), options), rules),
    );
  }

  private async noticing<T>(reply: Promise<T>): Promise<T> {
    try {
      return await reply;
    } catch (error) {
      if (error instanceof ClientError && rolesMissing.has(error.reason)) this.onRefused();
      throw error;
    }
  }
}

function encodeGroup(group: GroupSubject) {
  return 'handle' in group
    ? { case: 'handle' as const, value: group.handle }
    : { case: 'conversationId' as const, value: group.conversationId };
}

function encodeSubject(subject: HoldSubject) {
  return 'username' in subject
    ? { case: 'username' as const, value: subject.username }
    : encodeGroup(subject);
}

function adminOn(transport: Parameters<typeof createClient>[1]): Admin {
  return createClient(AdminService, transport);
}

function decode({ account }: { readonly account?: api.ManagedAccount | undefined }): ManagedAccount {
  if (!account?.account) throw new Error('the server returned no account');
  return {
    ...decodeAccount(account.account),
    role: serviceRoles.nameOf(account.role) ?? 'member',
    state: accountStates.nameOf(account.state) ?? 'active',
    silenced: account.silenced,
    withoutPassword: account.withoutPassword,
    secondFactor: account.secondFactor,
    ...(account.suspension && { suspension: decodeSuspension(account.suspension) }),
  };
}

function decodeSuspension({ provider, cause, createTime }: api.Suspension): Suspension {
  return {
    provider,
    cause: suspensionCauses.nameOf(cause) ?? 'token_refused',
    createTime: decodeTime(createTime),
  };
}

function decodeSettings({
  settings,
}: {
  readonly settings?: api.ServiceSettings | undefined;
}): ServiceSettings {
  const { registration, invitationDays = 0, invitationUses = 0, logDays = 0, secondFactor } = settings ?? {};
  return {
    registration: registrations.nameOf(registration ?? Registration.UNSPECIFIED) ?? 'open',
    invitationDays,
    invitationUses,
    logDays,
    secondFactor: secondFactorRules.nameOf(secondFactor ?? SecondFactorRule.UNSPECIFIED) ?? 'optional',
    secondFactorTime: settings?.secondFactorTime ? decodeTime(settings.secondFactorTime) : 0,
  };
}

function decodeSetup({ setup }: api.GetServiceSetupResponse | api.UpdateServiceSetupResponse): ServiceSetup {
  if (!setup) throw new Error('the server returned no setup');
  const defaultGroups = setup.defaultGroups.map(({ id, title, handle, effective }) => ({
    id,
    title,
    handle,
    effective,
  }));
  return { ...decodeServiceInfo(setup.name, setup.defaultLayout), defaultGroups };
}

function decodeInvitation(invitation: api.ServiceInvitation): ServiceInvitation {
  const { id, creator, createTime, expireTime, maxUses, uses, role, groupIds } = invitation;
  const groups = groupIds.length > 0 && { groupIds };
  const times = { createTime: decodeTime(createTime), expireTime: decodeTime(expireTime) };
  return { id, creator, ...times, ...groups, maxUses, uses, role: serviceRoles.nameOf(role) ?? 'member' };
}

function decodeGroup(group: api.ManagedGroup): ManagedGroup {
  const { id, title, handle, memberCount, createTime, retentionDays, retentionFixed, held } = group;
  const names = { id, title, handle, memberCount, createTime: decodeTime(createTime) };
  const { readOnly, orphaned, open } = group;
  return {
    ...names,
    retentionDays,
    retentionFixed,
    held,
    ...(readOnly && { readOnly }),
    ...(orphaned && { orphaned }),
    ...(open && { open }),
  };
}

function decodeReport(report: api.ServiceReport): ServiceReport[] {
  const { conversationId, seq, sender, text, createTime, editTime, kind, groupTitle, senderSilenced } =
    report;
  if (!sender) return [];
  return [
    {
      ...{ conversationId, seq: Number(seq), text, senderSilenced },
      sender: decodeMember(sender),
      createTime: decodeTime(createTime),
      ...(editTime && { editTime: decodeTime(editTime) }),
      ...(report.urgent && { urgent: true }),
      groupTitle: kind === ConversationKind.GROUP ? groupTitle : undefined,
      reports: decodeReports(report.reports),
    },
  ];
}

function decodeEntry({ number, time, by, ...entry }: api.AuditEntry): AuditEntry {
  const { actor, address, action, subject, before, after, count } = entry;
  const what = { actor, address, action, subject, before, after, count };
  return { number: Number(number), time: decodeTime(time), by: auditActors.nameOf(by) ?? 'nobody', ...what };
}

function encodeNewAccount({ username, password = '', role, displayName = '' }: NewAccount) {
  return { username, password, displayName, role: role ? serviceRoles.valueOf(role) : ApiRole.UNSPECIFIED };
}
