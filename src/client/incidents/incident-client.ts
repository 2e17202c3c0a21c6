import { Code } from '@connectrpc/connect';
import { IncidentService } from '../../api/holdfast/v1/incident_pb.js';
import type {
  AlertReference,
  Declaration,
  Declared,
  Incident,
  IncidentChange,
  IncidentEntry,
  IncidentMark,
  IncidentSeverity,
  IncidentStatus,
} from '../../model/incidents/incident.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError, hasReason } from '../client-error.js';
import type { Encryption } from '../encryption/encryption.js';
import { allPages } from '../rpc/all-pages.js';
import { unless } from '../async/unless.js';
import { ServiceClient } from '../rpc/service-client.js';
import { checkText } from '../rules/text-validation.js';
import type { Failover, RequestOptions } from '../transport/failover.js';
import type { Message, PageRequest } from '../types.js';
import { decodeEntry, decodeIncident } from './decode.js';
import {
  alertReplyText,
  announcementText,
  changeText,
  declarationText,
  withoutMentions,
} from './messages.js';
import { Paging, type IncidentPage } from './page-responders.js';
import { PartlyDone, laterStep } from './partly-done.js';
import { t } from './texts.js';

export * from '../../model/incidents/incident.js';
export { PartlyDone };
export type { IncidentPage };

export type IncidentUpdate = {
  readonly conversationId: string;
  readonly clientRequestId: string;
  readonly text: string;
  readonly status?: IncidentStatus | undefined;
  readonly severity?: IncidentSeverity | undefined;
  /** `text` is all that is sent. Only a public incident has a default: its title, its status and the update. */
  readonly announcement?: { readonly conversationId: string; readonly text?: string | undefined } | undefined;
};

export type IncidentFilter = PageRequest & {
  readonly unresolved?: boolean | undefined;
  readonly alert?: AlertReference | undefined;
};

type Removal = RequestOptions & { readonly remove?: boolean | undefined };

const rpc = IncidentService.method;

/**
 * Incidents. The event `incidentChanged` reports changes. All methods are idempotent, and throw as those of `ChatClient`.
 * Those with a `clientRequestId` have several steps, and throw `PartlyDone` if a later one fails. That ID is also the
 * `clientMessageId` of their messages, so use a new one for each operation.
 */
export class IncidentClient extends ServiceClient {
  private constructor(
    failover: Failover,
    private readonly client: ChatClient,
  ) {
    super(failover);
  }

  static of(client: ChatClient): IncidentClient {
    return client.extend((failover) => new IncidentClient(failover, client));
  }

  /** Undefined for an ordinary channel. */
  async get(conversationId: string, options: RequestOptions = {}): Promise<Incident | undefined> {
    const { incident } = await this.repeat(rpc.getIncident, { conversationId }, options);
    return incident && decodeIncident(incident);
  }

  /** One page, which can be empty even if more follow. Unresolved incidents come first. */
  async list(
    filter: IncidentFilter = {},
    options: RequestOptions = {},
  ): Promise<{ readonly incidents: readonly Incident[]; readonly nextPageToken: string }> {
    const { incidents, nextPageToken } = await this.repeat(rpc.listIncidents, filter, options);
    return { incidents: incidents.map(decodeIncident), nextPageToken };
  }

  /** The whole timeline and the follow-ups, oldest first. */
  async timeline(conversationId: string, options: RequestOptions = {}): Promise<readonly IncidentEntry[]> {
    return allPages(async (page) => {
      const reply = await this.repeat(rpc.listIncidentTimeline, { conversationId, ...page }, options);
      const items = reply.entries.flatMap((entry) => decodeEntry(entry) ?? []);
      return { items, nextPageToken: reply.nextPageToken };
    });
  }

  async attach(
    conversationId: string,
    alert: AlertReference,
    { remove, ...options }: Removal = {},
  ): Promise<void> {
    await this.repeat(rpc.attachAlert, { conversationId, alert, remove }, options);
  }

  async mark(
    conversationId: string,
    seq: number,
    mark: IncidentMark,
    { remove, ...options }: Removal = {},
  ): Promise<void> {
    await this.repeat(rpc.markIncidentMessage, { conversationId, seq, mark, remove }, options);
  }

  /** A new incident gets a first message. If it is public, so does the thread of its alert. */
  async declare(declaration: Declaration, options: RequestOptions = {}): Promise<Declared> {
    const { alert, clientRequestId } = declaration;
    const declared = await (declaration.visibility === 'encrypted'
      ? this.declareEncrypted(declaration, options)
      : this.register(declaration, options));
    const { incident, existing } = declared;
    if (existing) return declared;
    await laterStep(
      this.tell(incident, clientRequestId, declarationText(incident), options),
      (cause) => t('incidentClient.partly.declared', { cause }),
      incident,
    );
    if (alert && incident.visibility === 'public' && incident.handle !== '')
      await laterStep(
        unless(
          isReadOnly,
          this.tell({ ...alert, threadSeq: alert.seq }, clientRequestId, alertReplyText(incident), options),
        ),
        (cause) => t('incidentClient.partly.reply', { cause }),
        incident,
      );
    return declared;
  }

  /** Also tells the channel what has changed, and mentions a new lead. */
  async change(change: IncidentChange, options: RequestOptions = {}): Promise<Incident> {
    const incident = await this.record(change, options);
    await this.tellChange(incident, change, options);
    return incident;
  }

  /** Sends the text, records it as an update and announces it. A new status or severity gets its own message. */
  async postUpdate(update: IncidentUpdate, options: RequestOptions = {}): Promise<Incident> {
    const { conversationId, clientRequestId, text, status, severity, announcement } = update;
    const before = await this.require(conversationId, options);
    const announced = announcement && announcementOf(before, update);
    const request = { target: { conversationId }, text, clientMessageId: clientRequestId };
    const { seq } = await this.client.sendMessage(request, options);
    const change = {
      conversationId,
      clientRequestId,
      ...(status && { status }),
      ...(severity && { severity }),
    };
    const incident = await laterStep(this.record({ ...change, updateSeq: seq }, options), (cause) =>
      t('incidentClient.partly.sent', { cause }),
    );
    if (announcement && announced)
      await laterStep(
        this.tell(announcement, clientRequestId, announced, options),
        (cause) => t('incidentClient.partly.posted', { cause }),
        incident,
      );
    // The update has the request's ID, and an ID has at most 64 characters.
    await this.tellChange(
      incident,
      { ...change, clientRequestId: `${clientRequestId.slice(-62)}.s` },
      options,
    );
    return incident;
  }

  /**
   * Adds the people to the channel, and sends them an urgent message. If some can't be paged, it pages the others and
   * throws `PartlyDone`. If nobody can, it throws INCIDENT_NOT_PAGED.
   */
  async page(page: IncidentPage, options: RequestOptions = {}): Promise<Message> {
    return new Paging(this.client, await this.require(page.conversationId, options), options).send(page);
  }

  private async require(conversationId: string, options: RequestOptions): Promise<Incident> {
    const { incident } = await this.repeat(rpc.getIncident, { conversationId }, options);
    if (!incident) throw new ClientError(Code.NotFound, 'INCIDENT_NOT_FOUND', t('incidentClient.notFound'));
    return decodeIncident(incident);
  }

  private async register(
    declaration: Declaration & { readonly conversationId?: string },
    options: RequestOptions,
  ): Promise<Declared> {
    const { incident, existing } = await this.repeat(rpc.declareIncident, declaration, options);
    return { incident: decodeIncident(incident), existing };
  }

  private async declareEncrypted(declaration: Declaration, options: RequestOptions): Promise<Declared> {
    const { title, usernames = [], clientRequestId } = declaration;
    const encryption = (await this.failover.encryption.layer()) as Encryption;
    const { id } = await encryption.createChannel(
      { title, usernames, history: 'all', adding: 'all', clientGroupId: clientRequestId },
      options,
    );
    let declared: Declared;
    try {
      declared = await this.register({ ...declaration, conversationId: id }, options);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      if (error.final && (await this.discard(id, options).catch(() => false))) throw error;
      throw new PartlyDone(t('incidentClient.partly.channel', { title, cause: error.message }), error);
    }
    if (declared.incident.conversationId !== id)
      await laterStep(
        this.discard(id, options),
        (cause) => t('incidentClient.partly.leftover', { title, cause }),
        declared.incident,
      );
    return declared;
  }

  /** Deletes a channel that was created in vain. Returns false if it has come into use since an earlier attempt. */
  private async discard(conversationId: string, options: RequestOptions): Promise<boolean> {
    const target = { conversationId };
    const messages = await allPages(async (page) => this.client.listMessages({ target, ...page }, options));
    if (messages.some(({ event }) => !event) || (await this.get(conversationId, options))) return false;
    await this.client.groups.delete(conversationId, options);
    return true;
  }

  private async record(
    change: IncidentChange & { readonly updateSeq?: number },
    options: RequestOptions,
  ): Promise<Incident> {
    return decodeIncident((await this.repeat(rpc.changeIncident, change, options)).incident);
  }

  private async tellChange(
    incident: Incident,
    change: IncidentChange,
    options: RequestOptions,
  ): Promise<void> {
    const text = changeText(change);
    if (text === '') return;
    await laterStep(
      this.tell(incident, change.clientRequestId, text, options),
      (cause) => t('incidentClient.partly.changed', { cause }),
      incident,
    );
  }

  /** Sends a generated text once. An earlier attempt may have sent other words, if the title has changed since. */
  private async tell(
    { conversationId, threadSeq }: { readonly conversationId: string; readonly threadSeq?: number },
    clientMessageId: string,
    text: string,
    options: RequestOptions,
  ): Promise<void> {
    const request = { target: { conversationId }, threadSeq, text, clientMessageId };
    await unless(
      (error) => hasReason(error, 'CLIENT_MESSAGE_ID_REUSED'),
      this.client.sendMessage(request, options),
    );
  }
}

/** People who can't post in an alert's channel can still declare an incident from it. */
function isReadOnly(error: unknown): boolean {
  return error instanceof ClientError && error.code === Code.PermissionDenied;
}

/** Throws if the announcement can't be sent, so that the update isn't posted either. */
function announcementOf(incident: Incident, { announcement, status, text }: IncidentUpdate): string {
  const refusal = (message: string): ClientError =>
    new ClientError(Code.InvalidArgument, 'INCIDENT_ANNOUNCEMENT_INVALID', message);
  if (announcement?.conversationId === incident.conversationId)
    throw refusal(t('incidentClient.announcementChannel'));
  const written = announcement?.text?.trim() ?? '';
  if (written === '' && incident.visibility !== 'public') throw refusal(t('incidentClient.announcementText'));
  const announced = written
    ? withoutMentions(written)
    : announcementText({ ...incident, status: status ?? incident.status }, text);
  checkText(announced);
  return announced;
}
