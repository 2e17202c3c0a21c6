import { Code } from '@connectrpc/connect';
import type { Incident } from '../../model/incidents/incident.js';
import { urgentLimits } from '../../model/content/urgent.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError, hasReason } from '../client-error.js';
import { namesText } from '../display-text/people-text.js';
import { EncryptionClient } from '../encryption/encryption-client.js';
import { allPages } from '../rpc/all-pages.js';
import { unless } from '../async/unless.js';
import { TeamClient } from '../rpc/team-client.js';
import { UrgentClient } from '../rpc/urgent-client.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Message } from '../types.js';
import { pageText } from './messages.js';
import { PartlyDone, laterStep } from './partly-done.js';
import { t } from './texts.js';

export type IncidentPage = {
  readonly conversationId: string;
  readonly clientRequestId: string;
  /** Names of people, teams and schedules. */
  readonly to: readonly string[];
  /** Default: a request for help, with the incident's title. */
  readonly text?: string | undefined;
};

/** One page. A name that can't be paged never keeps it from the others. */
export class Paging {
  /** Why not, by the name of a person, team or schedule. */
  private readonly missed = new Map<string, string>();

  constructor(
    private readonly client: ChatClient,
    private readonly incident: Incident,
    private readonly options: RequestOptions,
  ) {}

  async send({ conversationId, clientRequestId, to, text = '' }: IncidentPage): Promise<Message> {
    const { client, incident, options, missed } = this;
    const names = [...new Set(to.map((name) => name.replace(/^@/, '').toLowerCase()))];
    const people = await this.admit(await this.peopleBehind(names), names);
    if (people.length === 0) throw this.refusal(t('incidentClient.nobodyPaged'));
    const request = {
      target: { conversationId },
      clientMessageId: clientRequestId,
      text: pageText(
        incident,
        names.filter((name) => !missed.has(name)),
        text,
      ),
      content: { type: 'urgent', mode: 'each', to: people },
    } as const;
    const message = await client.sendMessage(request, options);
    const paged = await recipientsOf(client, message, options);
    for (const name of people)
      if (!paged.includes(name) && name !== message.sender.toLowerCase())
        missed.set(name, t('incidentClient.notReached'));
    if (missed.size === 0) return message;
    const error = this.refusal(t('incidentClient.paged', { names: namesText(paged) }));
    throw new PartlyDone(error.message, error, incident);
  }

  private async peopleBehind(names: readonly string[]): Promise<readonly string[]> {
    const teams = TeamClient.of(this.client);
    const teamNames = (await teams.list(this.options)).map(({ name }) => name);
    const people = new Set(names.filter((name) => !teamNames.includes(name)));
    for (const name of names.filter((one) => teamNames.includes(one))) {
      const { members, isSchedule } = await teams.get(name, this.options);
      const active = members.filter(({ disabled }) => !disabled);
      for (const { username } of active) people.add(username.toLowerCase());
      if (active.length === 0)
        this.missed.set(name, t(isSchedule ? 'incidentClient.nobodyOnCall' : 'incidentClient.emptyTeam'));
    }
    const count = urgentLimits.maxNames;
    if (people.size > count)
      throw new ClientError(
        Code.InvalidArgument,
        'INCIDENT_NOT_PAGED',
        t('incidentClient.tooMany', { count }),
      );
    return [...people];
  }

  /** Returns those who are members afterwards. `named`: only these come back from a ban, which adding would lift. */
  private async admit(people: readonly string[], named: readonly string[]): Promise<readonly string[]> {
    const members = await this.usernames(false);
    const absent = people.filter((name) => !members.includes(name));
    const banned = absent.every((name) => named.includes(name))
      ? []
      : ((await unless((error) => hasReason(error, 'MODERATORS_ONLY'), this.usernames(true))) ?? []);
    for (const name of absent)
      if (banned.includes(name) && !named.includes(name)) this.missed.set(name, t('incidentClient.banned'));
    await this.add(absent.filter((name) => !this.missed.has(name)));
    return people.filter((name) => !this.missed.has(name));
  }

  /** All at once, or else one by one to find out who is refused. */
  private async add(usernames: readonly string[]): Promise<void> {
    const { client, incident, options } = this;
    const [first] = usernames;
    if (first === undefined) return;
    try {
      await client.groups.addMembers({ conversationId: incident.conversationId, usernames }, options);
    } catch (error) {
      if (!(error instanceof ClientError) || !error.final) throw error;
      if (usernames.length > 1) for (const name of usernames) await this.add([name]);
      else
        this.missed.set(
          first,
          (await this.lacksKeys(first))
            ? t('incidentClient.noEncryption')
            : error.message.replace(`${first}: `, ''),
        );
    }
  }

  private async lacksKeys(username: string): Promise<boolean> {
    if (this.incident.visibility !== 'encrypted') return false;
    const lacking = EncryptionClient.of(this.client).withoutKeys([username], this.options);
    return (await lacking.catch(() => [])).length > 0;
  }

  private async usernames(banned: boolean): Promise<readonly string[]> {
    const { conversationId } = this.incident;
    const members = await allPages(async (page) =>
      this.client.groups.listMembers({ conversationId, banned, ...page }, this.options),
    );
    return members.map(({ username }) => username.toLowerCase());
  }

  private refusal(outcome: string): ClientError {
    const reasons = [...this.missed].map(([name, cause]) => t('incidentClient.notPaged', { name, cause }));
    return new ClientError(Code.FailedPrecondition, 'INCIDENT_NOT_PAGED', [outcome, ...reasons].join(' '));
  }
}

/** The usernames, in lower case, of the people whom a page that was just sent has addressed. */
export async function recipientsOf(
  client: ChatClient,
  { conversationId, seq }: Message,
  options: RequestOptions,
): Promise<readonly string[]> {
  const { recipients } = await laterStep(
    UrgentClient.of(client).get({ conversationId, seq }, options),
    (cause) => t('incidentClient.partly.unchecked', { cause }),
  );
  return recipients.map(({ username }) => username.toLowerCase());
}
