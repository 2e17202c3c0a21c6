import {
  AdminService,
  OpenSystemChannelResponseSchema,
  SetupStepSchema,
} from '../../api/holdfast/v1/admin_pb.js';
import type * as api from '../../api/holdfast/v1/admin_pb.js';
import type { ServiceSetup, SetupChange } from '../../model/service-setup.js';
import { decodePlain, omitted } from '../../wire/decode-plain.js';
import { namesOf } from '../../wire/enum-names.js';
import { ClientError } from '../client-error.js';
import {
  decodeAuditEntry,
  decodeManagedAccount,
  decodeManagedGroup,
  decodeServiceInvitation,
  decodeServiceReport,
  decodeServiceRole,
  decodeServiceSettings,
} from '../codec/decode-admin.js';
import { decodeBackupSchedule } from '../codec/decode-backup.js';
import { decodeTime } from '../codec/decode-time.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';
import type {
  AuditEntry,
  LastBackup,
  LegalHold,
  ManagedAccount,
  ManagedGroup,
  MessageName,
  Page,
  PageRequest,
  ServiceInvitation,
  ServiceReport,
  ServiceRole,
  ServiceSettings,
  Time,
} from '../types.js';
import { partsOf } from './account-file.js';
import { ServiceClient, type Requester } from './service-client.js';
import { decodeServiceInfo } from './service-info.js';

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

type SettingsChange = {
  readonly [K in Exclude<keyof ServiceSettings, 'secondFactorTime'>]?: ServiceSettings[K] | undefined;
};

/** A group, by its id or handle. */
export type GroupSubject = { readonly conversationId: string } | { readonly handle: string };
export type HoldSubject = GroupSubject | { readonly username: string };

/** Milliseconds for calls that hash a password or end many sessions, and for deletions. */
const longDeadline = 15_000;
/** Milliseconds that a mail server may take. */
const mailDeadline = 70_000;
const deletionDeadline = 120_000;

const rpc = AdminService.method;

/** The API's methods for administrators. They throw the same errors as the methods of `ChatClient`. */
export class AdminClient extends ServiceClient<Requester> {
  private constructor(failover: Failover, onRefused: () => void) {
    super(adminRequester(failover, onRefused));
  }

  /** `onRefused`: called when the user does not have the role that a call needs. */
  static of(client: ExtensibleClient, onRefused: () => void = () => undefined): AdminClient {
    return client.extend((failover) => new AdminClient(failover, onRefused));
  }

  /** The user's role in the service, and what waits for a decision. */
  async standing(options: RequestOptions = {}): Promise<ServiceStanding> {
    const reply = await this.repeat(rpc.getServiceRole, {}, options);
    return { role: decodeServiceRole(reply), openReports: reply.openReports };
  }

  async setRole(
    request: { readonly username: string; readonly role: ServiceRole },
    options: RequestOptions = {},
  ): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.setServiceRole, request, options));
  }

  /**
   * Includes disabled accounts and the reserved names of deleted ones. `text`: finds those of which each word of it begins
   * a word in the username or the display name, or whose username contains it.
   */
  async listAccounts(
    request: PageRequest & { readonly pattern?: string; readonly text?: string },
    options: RequestOptions = {},
  ): Promise<Page<ManagedAccount>> {
    const { accounts, nextPageToken } = await this.repeat(rpc.listManagedAccounts, request, options);
    return { items: accounts.map((account) => decodeManagedAccount({ account })), nextPageToken };
  }

  async createAccount(account: NewAccount, options: RequestOptions = {}): Promise<ManagedAccount> {
    const rules = { ...options, deadline: longDeadline };
    return decodeManagedAccount(await this.once(rpc.addAccount, encodeNewAccount(account), rules));
  }

  /** Throws the errors that `createAccount` would throw now, without creating the account. */
  async checkNewAccount(account: NewAccount, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.addAccount, { ...encodeNewAccount(account), validateOnly: true }, options);
  }

  /** Prevents logging in to the account and hides it from others. All its data stays. */
  async disable(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.disableAccount, { username }, options));
  }

  async enable(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.enableAccount, { username }, options));
  }

  /** Prevents an account from sending, or permits it again. The account can still read. */
  async silence(username: string, silenced: boolean, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.silenceAccount, { username, silenced }, options));
  }

  /** Deletes other people's messages for everyone. */
  async eraseMessages(
    { conversationId, seqs }: { readonly conversationId: string; readonly seqs: readonly number[] },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.eraseMessages, { conversationId, seqs }, options);
  }

  /** Reported messages of all conversations, latest first. */
  async listReports(request: PageRequest = {}, options: RequestOptions = {}): Promise<Page<ServiceReport>> {
    const { reports, nextPageToken } = await this.repeat(rpc.listServiceReports, request, options);
    return { items: reports.flatMap((report) => decodeServiceReport(report) ?? []), nextPageToken };
  }

  /**
   * Closes the reports of a message to the administrators, without deleting it. Reports to a group's
   * moderators stay open.
   */
  async dismissReport(message: MessageName, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.dismissServiceReport, message, options);
  }

  /** Changes the log level of the server that answers. */
  async setLogLevel(level: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setLogLevel, { level }, options);
  }

  /**
   * Tells a server whose clock has jumped that it is right. `now`: milliseconds since 1970. Returns the server's time,
   * and whether it deletes by it. Throws DATE_DIFFERS.
   */
  async confirmDate(
    now: number,
    options: RequestOptions = {},
  ): Promise<{ readonly time: number; readonly confirmed: boolean }> {
    return pick(await this.repeat(rpc.confirmDate, { time: now }, options), 'time', 'confirmed');
  }

  /** Sends a letter through the mail server that the answering server uses. */
  async sendTestMail(
    address: string,
    options: RequestOptions = {},
  ): Promise<{ readonly sent: boolean; readonly answer: string; readonly problem: string }> {
    const rules = { deadline: mailDeadline, ...options };
    return pick(await this.once(rpc.sendTestMail, { address }, rules), 'sent', 'answer', 'problem');
  }

  /** The channel for system alerts, and how its members can be notified. Creates the channel if needed. */
  async openSystemChannel(options: RequestOptions = {}): Promise<{
    readonly conversationId: string;
    readonly recipients: readonly {
      readonly username: string;
      readonly push: boolean;
      readonly email: boolean;
      readonly contact: boolean;
    }[];
  }> {
    const reply = await this.repeat(rpc.openSystemChannel, {}, options);
    return decodePlain(OpenSystemChannelResponseSchema, reply, { recipients: { accountId: omitted } });
  }

  /** Pages the system channel. Returns the number of the test message. */
  async sendTestAlert(options: RequestOptions = {}): Promise<number> {
    const clientMessageId = crypto.getRandomValues(new Uint32Array(2)).join('-');
    return Number((await this.repeat(rpc.sendTestAlert, { clientMessageId }, options)).seq);
  }

  async lastBackup(options: RequestOptions = {}): Promise<LastBackup> {
    const { backupTime, command, schedule } = await this.repeat(rpc.getLastBackup, {}, options);
    return {
      command,
      ...(backupTime && { time: decodeTime(backupTime) }),
      ...(schedule && { schedule: decodeBackupSchedule(schedule) }),
    };
  }

  /** Tells the service that a backup of the data as of `time` was made. */
  async noteBackup(time: Time, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.noteBackup, { backupTime: time }, options);
  }

  /** Takes over the role that an invitation gives. */
  async accept(invitation: string, options: RequestOptions = {}): Promise<ServiceRole> {
    return decodeServiceRole(await this.repeat(rpc.acceptServiceInvitation, { invitation }, options));
  }

  async endSessions(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.endSessions, { username }, options));
  }

  /** Removes all second factors of somebody who has lost them. The person is told. */
  async resetSecondFactor(username: string, options: RequestOptions = {}): Promise<ManagedAccount> {
    return decodeManagedAccount(await this.repeat(rpc.resetSecondFactor, { username }, options));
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
    await this.once(rpc.removeAccount, request, { ...options, deadline: deletionDeadline });
  }

  /** Makes the reserved name of a deleted account available again. */
  async releaseName(username: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.releaseUsername, { username }, { ...options, deadline: longDeadline });
  }

  /** A link for choosing a new password. It works once. */
  async createResetLink(
    username: string,
    options: RequestOptions = {},
  ): Promise<{ readonly link: string; readonly expireTime: Time }> {
    return pick(await this.repeat(rpc.createResetLink, { username }, options), 'link', 'expireTime');
  }

  async settings(options: RequestOptions = {}): Promise<ServiceSettings> {
    return decodeServiceSettings((await this.repeat(rpc.getServiceSettings, {}, options)).settings);
  }

  /** Changes only the settings in the request. */
  async updateSettings(change: SettingsChange, options: RequestOptions = {}): Promise<ServiceSettings> {
    const reply = await this.repeat(rpc.updateServiceSettings, { settings: change }, options);
    return decodeServiceSettings(reply.settings);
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
    const { invitation, link } = await this.repeat(rpc.createServiceInvitation, request, options);
    return { ...decodeServiceInvitation(requiredField(invitation)), link };
  }

  /** The service's name, default layout and default groups. */
  async setup(options: RequestOptions = {}): Promise<ServiceSetup> {
    return decodeSetup(await this.repeat(rpc.getServiceSetup, {}, options));
  }

  /** Unlike `EncryptionClient.overview`, this needs no session of a person. */
  async allowsEncryption(options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.getServiceSetup, {}, options)).allowsEncryption;
  }

  async updateSetup(change: SetupChange, options: RequestOptions = {}): Promise<ServiceSetup> {
    const query = { ...change, defaultGroups: change.defaultGroups && { groups: change.defaultGroups } };
    return decodeSetup(await this.repeat(rpc.updateServiceSetup, query, options));
  }

  /** Lists invitations that still work, latest first. */
  async listInvitations(options: RequestOptions = {}): Promise<readonly ServiceInvitation[]> {
    const { invitations } = await this.repeat(rpc.listServiceInvitations, {}, options);
    return invitations.map(decodeServiceInvitation);
  }

  async revokeInvitation(invitationId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.revokeServiceInvitation, { invitationId }, options);
  }

  /** Newest first. `username`: only entries in which this person acted or was affected. */
  async listAuditLog(
    request: PageRequest & { readonly username?: string; readonly actsOnly?: boolean } = {},
    options: RequestOptions = {},
  ): Promise<Page<AuditEntry>> {
    const { entries, nextPageToken } = await this.repeat(rpc.listAuditLog, request, options);
    return { items: entries.map(decodeAuditEntry), nextPageToken };
  }

  /**
   * Yields the text of a file with everything that the service stores about an account, including its
   * messages, in parts.
   */
  accountFile(username: string, options: RequestOptions = {}): AsyncGenerator<string> {
    return partsOf((pageToken) => this.repeat(rpc.exportManagedAccount, { username, pageToken }, options));
  }

  /**
   * Begins or ends a legal hold on an account or a group. Nothing of it is erased during the hold. Returns false if there
   * already was such a hold, or none to end.
   */
  async setHold(subject: HoldSubject, held: boolean, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.setLegalHold, { subject: encodeSubject(subject), held }, options)).changed;
  }

  async listHolds(options: RequestOptions = {}): Promise<readonly LegalHold[]> {
    const { holds } = await this.repeat(rpc.listLegalHolds, {}, options);
    return holds.map((hold) => ({
      kind: hold.isGroup ? 'group' : 'account',
      ...pick(hold, 'id', 'name', 'createTime'),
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
    const { groups, nextPageToken } = await this.repeat(rpc.listManagedGroups, request, options);
    return { items: groups.map(decodeManagedGroup), nextPageToken };
  }

  /** Sets after how many days the messages of a group are deleted; 0: as the service's settings say. */
  async setRetention(
    group: GroupSubject,
    retentionDays: number,
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.setGroupRetention, { group: encodeGroup(group), retentionDays }, options);
  }

  /** Makes a group read-only for everybody; false reopens it. */
  async archiveGroup(group: GroupSubject, readOnly: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.archiveGroup, { group: encodeGroup(group), readOnly }, options);
  }

  /** Decides whether members of the service can read and search an open group before joining. */
  async setGroupPreview(group: GroupSubject, preview: boolean, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setGroupPreview, { group: encodeGroup(group), preview }, options);
  }

  /** Gives an orphaned group an owner, who has to be a member unless the group is open. */
  async assignGroupOwner(group: GroupSubject, username: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.assignGroupOwner, { group: encodeGroup(group), username }, options);
  }
}

/** Gives repeated requests the long deadline, and reports refusals for want of a role. */
function adminRequester(failover: Failover, onRefused: () => void): Requester {
  const report = (error: unknown): never => {
    if (error instanceof ClientError && rolesMissing.has(error.reason)) onRefused();
    throw error;
  };
  return {
    repeat: (request, rules) => failover.repeat(request, { deadline: longDeadline, ...rules }).catch(report),
    once: (request, rules) => failover.once(request, rules).catch(report),
  };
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

function decodeSetup(response: api.GetServiceSetupResponse | api.UpdateServiceSetupResponse): ServiceSetup {
  const setup = requiredField(response.setup);
  const defaultGroups = setup.defaultGroups.map((group) => pick(group, 'id', 'title', 'handle', 'effective'));
  const completedSteps = setup.guide?.completedSteps.flatMap(
    (step) => namesOf(SetupStepSchema).nameOf(step) ?? [],
  );
  return {
    ...decodeServiceInfo(setup.name, setup.defaultLayout),
    defaultGroups,
    ...(completedSteps && { completedSteps }),
  };
}

function encodeNewAccount({ username, password, role, displayName }: NewAccount) {
  return { username, password, displayName, role };
}
