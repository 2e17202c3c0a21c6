import { isBot } from '../../model/bots.js';
import { isEncryptedDirect } from '../../model/content/encryption.js';
import { defaultPolicy, urgentLimits } from '../../model/content/urgent.js';
import type { UrgentInput, UrgentPreview } from '../../model/content/urgent.js';
import { maxNameLength, namePattern } from '../../model/limits.js';
import { aliasesOfAll } from '../../model/markup/mentions.js';
import type { Append } from '../commits/messages/message-operations.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import { systemAccountId } from '../context/system-ids.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses, GroupAccess } from '../membership/access.js';
import { authorize, mayMentionAll } from '../membership/group-permissions.js';
import { memberPages } from '../membership/member-pages.js';
import { readPolicy } from '../membership/read-policy.js';
import { readTeams } from '../people/team-lookup.js';
import { foldUsername } from '../people/username.js';
import type { Usernames } from '../people/usernames.js';
import { readRow } from '../store-access/read-rows.js';
import { hasSchema, requireSchema } from '../store-access/schema.js';
import type { MemberRecord } from '../tables/group-tables.js';
import type { PolicyRecord } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';
import { writePointer } from './escalation-pointers.js';
import { activePeople, membersNamed, membersNumbered, membersOfStep } from './recipients.js';
import { chargeUrgentSend, urgentSendName } from './urgent-rate.js';

type Send = Pick<Append, 'clientMessageId' | 'mentioned' | 'teams' | 'opening'> &
  UrgentInput & { readonly knownSeq: number | undefined; readonly isFiring?: boolean | undefined };

/** `isFromStep`: the text names nobody, and a step of the policy has supplied the people. */
type Addressed = {
  readonly addressed: readonly number[];
  readonly isFromStep?: true;
  /** The teams and schedules that have supplied them. */
  readonly teams?: readonly string[];
};
type Plan = Addressed & Omit<PolicyRecord, 'senders'>;

const maxPreviewed = 10;

/** What precedes the commit of an urgent message: rights, recipients, the rate and the pointer. */
export class UrgentSends {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
  ) {}

  /** Returns a refusal as `unavailable`, because it must not hide that an earlier call has stored the message. */
  async prepare(
    caller: Caller,
    id: string,
    send: Send,
  ): Promise<Partial<Pick<Append, 'content' | 'escalation' | 'unavailable'>>> {
    const { store } = this.context;
    await requireSchema(store, tables.escalation.sinceSchema);
    try {
      const {
        addressed,
        steps,
        repeatSeconds,
        teams = [],
        pageAgainSeconds = 0,
      } = await (isGroupId(id) ? this.inGroup(caller, id, send) : this.inDirect(caller, id, send));
      const alert = {
        teams,
        pageAgainSeconds,
        isPersonal: !isBot(await this.usernames.of(caller.accountId)),
      };
      const hasAlerts = await hasSchema(store, tables.alert.sinceSchema);
      const isFiring = send.isFiring === true && (await hasSchema(store, tables.firing.sinceSchema));
      const escalation = { addressed, steps, repeatSeconds, isFiring, ...(hasAlerts && { alert }) };
      const addressedCount = addressed.length;
      const isChannel = isGroupId(id) && !isEncryptedDirect(id);
      if (addressedCount === 0 && !(isChannel && (await this.fallsThrough())))
        throw new ChatError('URGENT_NO_RECIPIENTS');
      if (addressedCount > urgentLimits.maxRecipients) throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
      // The commit checks this again. A refusal here costs no rate.
      if ((await store.count(tables.escalation.range(id))) >= urgentLimits.maxOpen)
        throw new ChatError('URGENT_OPEN_TOO_MANY');
      await chargeUrgentSend(this.context, caller.accountId, urgentSendName(id, send));
      await writePointer(store, id);
      const counts = { addressedCount, acknowledgedCount: 0, stepsBegun: 0, version: 1 };
      return { escalation, content: { type: 'urgent', mode: send.mode, state: 'open', ...counts } };
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
      // Only a storm of the sender's own messages contends for its rate.
      return { unavailable: error.reason === 'CONTENDED' ? new ChatError('URGENT_RATE_EXCEEDED') : error };
    }
  }

  /** Finds the recipients in a group as `prepare` does, and throws its refusals that concern them. */
  async preview(
    caller: Caller,
    id: string,
    mentions: Pick<Send, 'mentioned' | 'teams'>,
  ): Promise<UrgentPreview> {
    const send = {
      type: 'urgent',
      mode: 'any',
      clientMessageId: '',
      opening: undefined,
      knownSeq: undefined,
    } as const;
    const { addressed, isFromStep } = await this.inGroup(caller, id, { ...send, ...mentions });
    if (addressed.length > urgentLimits.maxRecipients) throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
    // A guest must not learn who is in a step's team.
    if (isFromStep && caller.guest) return { people: [], count: addressed.length };
    const people = await membersNumbered(this.context.store, id, addressed.slice(0, maxPreviewed));
    return { people, count: addressed.length };
  }

  /** Whether a message that addresses nobody goes on to the later steps and the owners (G16). */
  private async fallsThrough(): Promise<boolean> {
    return hasSchema(this.context.store, tables.timelineEntry.sinceSchema);
  }

  private async inDirect({ accountId }: Caller, id: string, { opening, to = [] }: Send): Promise<Plan> {
    const info = opening ?? (await readRow(this.context.store, tables.info.at(id)))?.record;
    if (!info) throw new ChatError('CONVERSATION_NOT_FOUND');
    if (info.memberDeleted.includes(true)) throw new ChatError('CONVERSATION_CLOSED');
    const addressed = info.memberNames.flatMap((name, number) => {
      const isMeant = to.every((one) => foldUsername(one) === foldUsername(name));
      return isMeant && info.memberIds[number] !== accountId && !isBot(name) ? [number] : [];
    });
    return { addressed, steps: [], repeatSeconds: defaultPolicy.repeatSeconds };
  }

  private async inGroup(caller: Caller, id: string, send: Send): Promise<Plan> {
    const { access, rows } = await this.accesses.read(caller, id, [tables.group.at(id)]);
    const [group] = rows;
    if (access.kind !== 'group' || !group) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { member } = access;
    authorize(member, 'post', group.record);
    const policy = await readPolicy(this.context.store, id);
    // An owner has put a bot here to raise alerts.
    const isTrusted = member.role !== 'member' || isBot(member.username);
    const isDenied = policy.senders === 'nobody' || (policy.senders === 'admins' && !isTrusted);
    if (isDenied && caller.accountId !== systemAccountId) throw new ChatError('URGENT_DENIED');
    // As in any direct conversation, a mention changes nothing.
    const meant = isEncryptedDirect(id) ? { ...send, mentioned: [], teams: undefined } : send;
    const found = send.to?.length
      ? await this.named(caller, access, send.to)
      : await this.implied(access, meant, policy);
    return { ...policy, ...found };
  }

  /** Refuses a name that stands for nobody, so that a typing error leaves nobody out. An empty team is no such error. */
  private async named({ guest }: Caller, access: GroupAccess, names: readonly string[]): Promise<Addressed> {
    // A guest could find out who is in any team by addressing it.
    const knowsTeams = !guest || isBot(access.member.username);
    const members: MemberRecord[] = [];
    const teamNames: string[] = [];
    for (const name of names) {
      if (name.length > maxNameLength || !namePattern.test(name)) throw new ChatError('URGENT_NO_RECIPIENTS');
      const teams = await readTeams(
        this.context.store,
        knowsTeams ? [foldUsername(name)] : [],
        this.context.now(),
      );
      const found = await membersNamed(this.context.store, access.id, [name], teams);
      const isTeam = (await this.fallsThrough()) && teams.length > 0;
      if (isTeam) teamNames.push(foldUsername(name));
      if (found.length === 0 && !isTeam) throw new ChatError('URGENT_NO_RECIPIENTS', { about: name });
      members.push(...found);
    }
    const others = othersAmong(members, access);
    if (others.length === 0 && teamNames.length === 0) throw new ChatError('URGENT_NO_RECIPIENTS');
    return { addressed: others, teams: teamNames };
  }

  private async implied(
    access: GroupAccess,
    { mentioned, teams: mentionedTeams }: Send,
    { steps }: PolicyRecord,
  ): Promise<Addressed> {
    const { store } = this.context;
    const teams = mentionedTeams?.map(({ name }) => name) ?? [];
    const isPerson = !isBot(access.member.username);
    const people = mentioned.filter((name) => name !== '');
    const members = await membersNamed(store, access.id, people);
    const meansAll = (name: string): boolean =>
      name === '' ||
      (aliasesOfAll.includes(name) && !members.some((one) => foldUsername(one.username) === name));
    if (isPerson && mentioned.some(meansAll)) return { addressed: await this.everybody(access) };
    const named = othersAmong(members, access);
    // A word that names no other member is just text. A team without members here must not wake the whole group.
    if (named.length > 0 || (isPerson && mentionedTeams)) return { addressed: named, teams };
    // A refusal because of an empty or huge team would prevent the later steps.
    for (const step of steps) {
      const inStep = othersAmong(await membersOfStep(store, access.id, step, this.context.now()), access);
      if (inStep.length > 0)
        return {
          addressed: inStep.slice(0, urgentLimits.maxRecipients),
          isFromStep: true,
          teams: [...teams, ...step.teams],
        };
    }
    // Where all members would be too many, the owners take their place.
    const mayGoOn = (!isPerson || steps.length > 0) && (await this.fallsThrough());
    if (mayGoOn && isPerson && !mayMentionAll(access.member, access.head.memberCount))
      return { addressed: [], teams };
    const all = await this.everybody(access);
    return { addressed: mayGoOn && all.length > urgentLimits.maxRecipients ? [] : all, teams };
  }

  private async everybody(access: GroupAccess): Promise<readonly number[]> {
    const { store } = this.context;
    const { id, member, head } = access;
    if (!isBot(member.username) && !mayMentionAll(member, head.memberCount))
      throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
    const numbers: number[] = [];
    for await (const members of memberPages(store, id)) {
      numbers.push(...othersAmong(await activePeople(store, members), access));
      if (numbers.length > urgentLimits.maxRecipients) break;
    }
    return numbers;
  }
}

function othersAmong(members: readonly MemberRecord[], { self }: GroupAccess): readonly number[] {
  return [...new Set(members.map(({ number }) => number))].filter((number) => number !== self);
}
