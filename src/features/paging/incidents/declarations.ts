import { setTimeout as sleep } from 'node:timers/promises';
import type { Core } from '../../../chat/chat-host.js';
import { groupIdOf, isGroupId } from '../../../chat/context/ids.js';
import type { Caller, Message, Time } from '../../../chat/context/types.js';
import { disturb } from '../../../chat/conversations/group-handles.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { accessIn } from '../../../chat/membership/access.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { validateTitle } from '../../../chat/people/profile-text.js';
import { assertNotSilenced, requireMember } from '../../../chat/people/restrictions.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { transact, type Transaction } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { isEncrypted, isEncryptedDirect } from '../../../model/content/encryption.js';
import {
  updateIntervals,
  type Declaration,
  type Declared,
  type IncidentSeverity,
} from '../../../model/incidents/incident.js';
import { clientIdPattern } from '../../../model/limits.js';
import { putActive, putLink } from './incident-index.js';
import { isOngoing, type IncidentReader } from './incident-reader.js';
import { incidentReasons } from './reasons.js';
import { incidentTables } from './tables.js';

const { incident, change, attached, link, linkHead } = incidentTables;

/** `conversationId`: the channel of an encrypted incident. */
export type DeclareRequest = Declaration & { readonly conversationId?: string };

/** `existing`: it isn't the incident of this request. */
type Outcome = { readonly id: string; readonly existing: boolean };

/** Milliseconds that another declaration from the same alert gets before it is overtaken, and between two looks at it. */
const patience = 3_000;
const pause = 100;
/** Number of channel ids to try. An id is abandoned when its declaration is overtaken. */
const attempts = 5;
/** The founder's number in a channel. */
const founder = 1;

/**
 * Declares incidents. The incident's rows are in its channel's first commit, so neither exists without the other.
 *
 * A declaration reserves its alert first, like a handle (`GroupHandles`). Whoever finds a reservation without an incident
 * waits for it, and then disturbs its channel. After that, the incident either exists or can't be committed any more.
 */
export class Declarations {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'groups' | 'members' | 'handles'>,
    private readonly reader: IncidentReader,
  ) {}

  async declare(caller: Caller, request: DeclareRequest): Promise<Declared> {
    const { conversationId = '', visibility } = request;
    assertNotSilenced(caller);
    requireMember(caller);
    if (!clientIdPattern.test(request.clientRequestId)) throw new ChatError(incidentReasons.INCIDENT_INVALID);
    const isChannel =
      isGroupId(conversationId) && isEncrypted(conversationId) && !isEncryptedDirect(conversationId);
    if (visibility === 'encrypted' ? !isChannel : conversationId !== '')
      throw new ChatError(incidentReasons.INCIDENT_CHANNEL_INVALID);
    const { id, existing } = isChannel
      ? await this.adopt(caller, conversationId, request)
      : await this.create(caller, request);
    return afterCommit(async () => {
      if (existing) await this.core.members.join(caller, id);
      return { incident: await this.reader.get(caller, id), existing };
    });
  }

  private async create(caller: Caller, request: DeclareRequest): Promise<Outcome> {
    const { context, members } = this.core;
    validateTitle(request.title.trim());
    for (let i = 0; i < attempts; i += 1) {
      const id = groupIdOf(caller.accountId, `incident\0${i}\0${request.clientRequestId}`);
      const head = await readRow(context.store, tables.groupHead.at(id));
      if (head?.record.closed || isEncrypted(id)) continue;
      if (head) return { id, existing: false };
      // Nobody should wait for a declaration that is certain to be refused.
      await members.findAccounts(caller, request.usernames ?? []);
      const alert = request.alert && (await this.reader.requireAlert(caller, request.alert));
      const other = await this.reserve(caller, id, alert, patience * (i + 1));
      if (other !== undefined) return { id: other, existing: true };
      if (await this.createChannel(caller, id, request, alert)) return { id, existing: false };
    }
    throw new ChatError('CONTENDED');
  }

  /** False if the id was abandoned. */
  private async createChannel(
    caller: Caller,
    id: string,
    { title, severity, visibility = 'public', usernames = [] }: DeclareRequest,
    alert: Message | undefined,
  ): Promise<boolean> {
    const { groups, handles } = this.core;
    const isPublic = visibility === 'public';
    for (const handle of isPublic ? handlesFor(title, id) : ['']) {
      const settings = { title, usernames, handle, clientGroupId: '', history: 'all' } as const;
      try {
        const created = await groups.createAt(
          caller,
          id,
          isPublic ? { ...settings, join: 'open', preview: true } : settings,
          (draft) => {
            const put: Transaction['put'] = (place, record) =>
              draft.putRow(place.key, place.table.encode(record));
            putFirstRows({ put }, id, draft.now, severity, alert);
          },
        );
        if (!created) await handles.release(handle, id);
        return created !== undefined;
      } catch (error) {
        if (!isRefusal(error, 'HANDLE_TAKEN')) throw error;
      }
    }
    throw new ChatError('CONTENDED');
  }

  /** Only clients can create an encrypted channel, so it exists before its incident. */
  private async adopt(caller: Caller, id: string, request: DeclareRequest): Promise<Outcome> {
    const { context, accesses } = this.core;
    let wait = 0;
    return transact(context.store, async (tx) => {
      // The commit checks the head, so it fails if the reservation below is overtaken.
      const [own, group, before] = await tx.read([
        await accesses.queries(caller.accountId, id),
        tables.group.at(id),
        incident.at(id),
      ]);
      const access = accessIn(caller.accountId, id, own);
      if (!access || !group) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (access.self !== founder) throw new ChatError(incidentReasons.INCIDENT_CHANNEL_INVALID);
      if (before) return { id, existing: false };
      requireWritable(group.record);
      const alert = request.alert && (await this.reader.requireAlert(caller, request.alert));
      const other = await this.reserve(caller, id, alert, (wait += patience));
      if (other !== undefined) return { id: other, existing: true };
      putFirstRows(tx, id, context.now(), request.severity, alert);
      return { id, existing: false };
    });
  }

  /** Returns the incident that the caller should join instead, if there is one. */
  private async reserve(
    caller: Caller,
    id: string,
    alert: Message | undefined,
    wait: number,
  ): Promise<string | undefined> {
    const { store, now } = this.core.context;
    for (let waited = 0; ; waited += pause) {
      const found = await transact(store, async (tx): Promise<Outcome | 'pending'> => {
        if (alert) {
          const [links] = await tx.read([link.range(alert.conversationId, alert.seq), linkHead.at()]);
          const others = links.filter(({ parts }) => parts[2] !== id);
          const rows = await read(
            store,
            others.map(({ parts }) => [incident.at(parts[2]), tables.groupHead.at(parts[2])] as const),
          );
          const pending = others.filter((_, i) => !rows[i]?.[0] && !rows[i]?.[1]?.record.closed);
          if (waited < wait && pending.some(({ record }) => Math.abs(now() - record.time) < wait))
            return 'pending';
          for (const row of pending) {
            await disturb(store, row.parts[2]);
            if (!(await readRow(store, incident.at(row.parts[2])))) tx.delete(row);
          }
          const ids = others.map(({ parts }) => parts[2]);
          const [oldest] = (await this.reader.visible(caller, ids, alert))
            .filter(isOngoing)
            .sort((a, b) => a.record.declareTime - b.record.declareTime);
          if (oldest) return { id: oldest.id, existing: true };
          putLink(tx, alert, id, now());
        }
        await putActive(tx, id, now());
        return { id, existing: false };
      });
      if (found !== 'pending') return found.existing ? found.id : undefined;
      await sleep(pause);
    }
  }
}

function putFirstRows(
  rows: Pick<Transaction, 'put'>,
  id: string,
  time: Time,
  severity: IncidentSeverity = 'major',
  alert?: Message,
): void {
  const state = { severity, status: 'investigating', lead: founder } as const;
  rows.put(incident.at(id), {
    ...state,
    declareTime: time,
    changeTime: time,
    resolveTime: 0,
    resolveSeq: 0,
    updateSeq: 0,
    updateTime: time,
    intervalSeconds: updateIntervals.initial,
    announcementId: '',
    entryCount: 1,
    lastNumber: 2,
    requests: [],
    pageTime: 0,
    answerTime: 0,
  });
  rows.put(change.at(id, 1), { ...state, time, by: founder });
  if (alert)
    rows.put(attached.at(id, alert.conversationId, alert.seq), {
      time: alert.createTime,
      by: founder,
      number: 2,
    });
}

/** The handles to try. The last one is as unique as the id. */
function handlesFor(title: string, id: string): readonly string[] {
  const words =
    title
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  const name = ['inc', ...words].join('-').slice(0, 25).replace(/-$/, '');
  const unique = Buffer.from(id.slice(1), 'base64url').toString('hex');
  const plain = words.length > 0 ? [name, ...[2, 3, 4, 5].map((n) => `${name}-${n}`)] : [];
  return [...plain, `${name}-${unique.slice(0, 6)}`, `inc-${unique.slice(0, 28)}`];
}
