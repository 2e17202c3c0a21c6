import { isBot } from '../../model/bots.js';
import { isEncryptedDirect } from '../../model/content/encryption.js';
import {
  defaultPolicy,
  urgentLimits,
  type UrgentInput,
  type UrgentPreview,
} from '../../model/content/urgent.js';
import type { Append, NewEscalation } from '../commits/messages/message-operations.js';
import { roundsOf } from '../commits/messages/rounds.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import { systemAccountId } from '../context/system-ids.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses } from '../membership/access.js';
import { authorize } from '../membership/group-permissions.js';
import { readPolicy } from '../membership/read-policy.js';
import { foldUsername } from '../people/username.js';
import type { Usernames } from '../people/usernames.js';
import { readRow } from '../store-access/read-rows.js';
import type { PolicyRecord } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';
import { Addressees, type Addressed } from './addressees.js';
import { writePointer } from './escalation-pointers.js';
import { membersNamed, membersNumbered } from './recipients.js';
import type { StandIn, StandIns } from './stand-ins.js';
import { chargeUrgentSend, urgentSendName } from './urgent-rate.js';

type Send = Pick<Append, 'clientMessageId' | 'mentioned' | 'teams' | 'opening'> &
  UrgentInput & { readonly knownSeq: number | undefined; readonly isFiring?: boolean | undefined };

type Plan = Addressed & Omit<PolicyRecord, 'senders'>;

const maxPreviewed = 10;

/** What precedes the commit of an urgent message: rights, recipients, the rate and the pointer. */
export class UrgentSends {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly usernames: Usernames,
    private readonly standIns: StandIns,
  ) {}

  /** Returns a refusal as `unavailable`, because it must not hide that an earlier call has stored the message. */
  async prepare(
    caller: Caller,
    id: string,
    send: Send,
  ): Promise<Partial<Pick<Append, 'content' | 'escalation' | 'unavailable'>>> {
    const { store } = this.context;
    try {
      const plan = await (isGroupId(id) ? this.inGroup(caller, id, send) : this.inDirect(caller, id, send));
      const { steps, repeatSeconds, teams = [], pageAgainSeconds = 0, later } = plan;
      const [members, joining] = later ? [[], []] : [plan.addressed, plan.joining ?? []];
      const alert = {
        teams,
        pageAgainSeconds,
        isPersonal: !isBot(await this.usernames.of(caller.accountId)),
      };
      const isFiring = send.isFiring === true;
      const isChannel = isGroupId(id) && !isEncryptedDirect(id);
      if (members.length === 0 && !isChannel) throw new ChatError('URGENT_NO_RECIPIENTS');
      if (members.length > urgentLimits.maxRecipients) throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
      // The commit checks this again. A refusal here costs no rate.
      if ((await store.count(tables.escalation.range(id))) >= urgentLimits.maxOpen)
        throw new ChatError('URGENT_OPEN_TOO_MANY');
      await chargeUrgentSend(this.context, caller.accountId, urgentSendName(id, send));
      await writePointer(store, id);
      const addressed = [...new Set([...members, ...(await this.admit(id, joining))])];
      const rounds = roundsOf(plan);
      const escalation: NewEscalation = {
        addressed,
        steps,
        repeatSeconds,
        isFiring,
        ...(later === 'delay' && { waits: true }),
        alert,
        ...(rounds && { rounds }),
        ...(rounds && plan.isFromStep && send.mode === 'any' && { isFromStep: true }),
      };
      const counts = { addressedCount: addressed.length, acknowledgedCount: 0, stepsBegun: 0, version: 1 };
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
    const plan = await this.inGroup(caller, id, { ...send, ...mentions });
    const { addressed, joining = [], isFromStep } = plan;
    if (addressed.length > urgentLimits.maxRecipients) throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
    const count = addressed.length + joining.length;
    // A guest must not learn who is in a step's team.
    if (isFromStep && caller.guest) return { people: [], count };
    const members = await membersNumbered(this.context.store, id, addressed.slice(0, maxPreviewed));
    return { people: [...joining, ...members].slice(0, maxPreviewed), count };
  }

  /** Returns the numbers of the people who are members afterwards. */
  private async admit(id: string, joining: readonly StandIn[]): Promise<readonly number[]> {
    if (joining.length === 0) return [];
    await this.standIns.admit(id, joining);
    const names = joining.map(({ username }) => username);
    return (await membersNamed(this.context.store, id, names)).map(({ number }) => number);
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
    const addressees = new Addressees(this.context, access);
    const found = send.to?.length
      ? await addressees.named(caller, send.to)
      : await addressees.implied(meant, policy.steps);
    return { ...policy, ...found };
  }
}
