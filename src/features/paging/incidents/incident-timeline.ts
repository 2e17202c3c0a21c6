import type { Core } from '../../../chat/chat-host.js';
import type { Caller, Message, Page, PageRequest } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { previewFor, type Access } from '../../../chat/membership/access.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { IncidentEntry } from '../../../model/incidents/incident.js';
import { firstAcknowledgement } from '../../../model/content/urgent-actions.js';
import { pagesAmong } from './incident-pages.js';
import type { IncidentReader } from './incident-reader.js';
import { incidentReasons } from './reasons.js';
import { incidentTables } from './tables.js';

const { incident, change, mark, attached } = incidentTables;

/** Orders the entries of one millisecond. */
const ranks = { alert: 0, change: 1, page: 2, message: 3 } as const;

type Position = readonly [time: number, rank: number, number: number];

/** What the entries of one page share. `messages`: the channel's own that the caller can read, by number. */
type Reading = {
  readonly caller: Caller;
  readonly access: Access;
  readonly messages: ReadonlyMap<number, Message>;
  readonly nameOf: (number: number) => string;
};

/** A possible entry, with the message and the people that it needs. */
type Source = {
  readonly position: Position;
  readonly seq?: number;
  readonly people: readonly number[];
  show(reading: Reading): IncidentEntry | undefined | Promise<IncidentEntry | undefined>;
};

/** Builds a timeline from message numbers, with the reader's own rights. So deleted text is never in it (G8, G11). */
export class IncidentTimeline {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses'>,
    private readonly reader: IncidentReader,
  ) {}

  async page(caller: Caller, id: string, request: PageRequest): Promise<Page<IncidentEntry>> {
    const { accesses } = this.core;
    const pagination = new Pagination(['incidentTimeline', id], request, ['number', 'number', 'number']);
    const { access, rows } = await accesses.read(caller, id, [incident.at(id)], previewFor(caller));
    if (!rows[0]) throw new ChatError(incidentReasons.INCIDENT_NOT_FOUND);
    const { position: after = [0, 0, 0], size } = pagination;
    const sources = (await this.sources(id, after, size + 1))
      .filter(({ position }) => compare(position, after) > 0)
      .sort((a, b) => compare(a.position, b.position));
    return pagination.page(
      sources,
      ({ position }) => position,
      async (some) => {
        const [found, people] = await Promise.all([
          this.reader.messages(caller, id, [...new Set(some.flatMap(({ seq }) => seq ?? []))]),
          accesses.membersIn(
            access,
            [],
            some.flatMap((one) => one.people),
          ),
        ]);
        const messages = new Map(found.map((message) => [message.seq, message]));
        const reading = { caller, access, messages, nameOf: (one: number) => people(one).username };
        return Promise.all(some.map(async (one) => one.show(reading)));
      },
    );
  }

  /** Urgent messages have no limit, so it reads only `count` of them. */
  private async sources(id: string, [time, rank, seq]: Position, count: number): Promise<readonly Source[]> {
    const { store } = this.core.context;
    const firstSeq = rank === ranks.page ? seq + 1 : 0;
    const from: [string, number, number] = [id, rank > ranks.page ? time + 1 : time, firstSeq];
    const [changes, marks, [alerts, urgent]] = await Promise.all([
      readRows(store, change.range(id)),
      readRows(store, mark.range(id)),
      read(store, [
        attached.range(id),
        tables.alertHistory.between(from, [id, Number.MAX_SAFE_INTEGER]).first(count),
      ]),
    ]);
    return [
      ...changes.map(changeSource),
      ...marks.map(markSource),
      ...alerts.map((row) => this.alertSource(row)),
      ...urgent.map((row) => this.pageSource(row)),
    ];
  }

  /** Someone who can't read the alert learns only its times. Of a deleted one, only its start remains. */
  private alertSource({ parts: [, id, seq], record: { time, by, number } }: RowOf<typeof attached>): Source {
    return {
      position: [time, ranks.alert, number],
      people: [by],
      show: async ({ caller, nameOf }) => {
        const [[message], history] = await Promise.all([
          this.reader.messages(caller, id, [seq]),
          readRow(this.core.context.store, tables.alertHistory.at(id, time, seq)),
        ]);
        // The row is deleted with the message. Alerts from before schema 7 have none.
        if (!message && !history)
          return { type: 'alert', time, by: nameOf(by), acknowledgedBy: '', deleted: true };
        const first = message?.content?.type === 'urgent' ? firstAcknowledgement(message.content) : {};
        const { acknowledgeTime = first.acknowledgeTime, resolveTime } = history?.record ?? {};
        return {
          type: 'alert',
          time,
          by: nameOf(by),
          acknowledgedBy: first.acknowledgedBy ?? '',
          ...(message && { message }),
          ...(acknowledgeTime && { acknowledgeTime }),
          ...(resolveTime && { resolveTime }),
        };
      },
    };
  }

  private pageSource({ parts: [id, time, seq] }: RowOf<typeof tables.alertHistory>): Source {
    return {
      position: [time, ranks.page, seq],
      seq,
      people: [],
      show: async ({ access, messages }) => {
        const message = messages.get(seq);
        const { store } = this.core.context;
        if (!message || (await pagesAmong(store, [message])).length === 0) return undefined;
        const [lists, answers] = await read(store, [
          tables.urgentRecipients.range(id, seq),
          tables.acknowledgement.range(id, seq),
        ]);
        const times = new Map(answers.map(({ parts, record }) => [parts[2], record.time]));
        const numbers = [...new Set([...lists.flatMap(({ record }) => record.numbers), ...times.keys()])];
        const people = await this.core.accesses.membersIn(access, [], numbers);
        const responders = numbers.flatMap((number) => {
          const [{ username }, acknowledgeTime] = [people(number), times.get(number)];
          return username ? { username, ...(acknowledgeTime !== undefined && { acknowledgeTime }) } : [];
        });
        return { type: 'page', time, by: message.sender, message, responders };
      },
    };
  }
}

function changeSource({ parts: [, number], record }: RowOf<typeof change>): Source {
  const { time, by, severity, status, lead } = record;
  return {
    position: [time, ranks.change, number],
    people: [by, lead],
    show: ({ nameOf }) => ({
      type: 'change',
      time,
      by: nameOf(by),
      declared: number === 1,
      ...(severity && { severity }),
      ...(status && { status }),
      ...(lead > 0 && { lead: nameOf(lead) }),
    }),
  };
}

function markSource({ parts: [, seq], record }: RowOf<typeof mark>): Source {
  const { time, by, update, timeline: inTimeline, followUp } = record;
  return {
    position: [time, ranks.message, seq],
    seq,
    people: [by],
    show({ messages, nameOf }) {
      const message = messages.get(seq);
      return message && { type: 'message', time, by: nameOf(by), message, update, inTimeline, followUp };
    },
  };
}

function compare(a: Position, b: Position): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}
