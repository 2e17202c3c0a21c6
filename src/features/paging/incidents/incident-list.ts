import type { Core } from '../../../chat/chat-host.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Caller, Page, PageRequest } from '../../../chat/context/types.js';
import { previewFor } from '../../../chat/membership/access.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { isReadable } from '../../../chat/tables/readable-ranges.js';
import type { AlertReference, Incident } from '../../../model/incidents/incident.js';
import { isOngoing, type IncidentReader, type Visible } from './incident-reader.js';
import { incidentTables } from './tables.js';

const { active, past, link } = incidentTables;

export type IncidentQuery = PageRequest & {
  readonly unresolved?: boolean;
  readonly alert?: AlertReference | undefined;
};

/** The list descends by it. */
type Position = readonly [isOngoing: number, declareTime: number, id: string];

/** Rows of `past` in one read. */
const batch = 100;

/** A page ends only at an incident that the caller sees, because its token would reveal any other. */
export class IncidentList {
  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses'>,
    private readonly reader: IncidentReader,
  ) {}

  async page(caller: Caller, query: IncidentQuery): Promise<Page<Incident>> {
    const { unresolved = false, alert } = query;
    const pagination = new Pagination(
      ['incidents', Number(unresolved), alert?.conversationId ?? '', alert?.seq ?? 0],
      query,
      ['number', 'number', 'text'],
    );
    const { position, size } = pagination;
    const isWanted = (one: Visible): boolean =>
      (!unresolved || isOngoing(one)) && (!position || compare(positionOf(one), position) < 0);
    const ids = alert
      ? await this.linked(caller, alert)
      : (await readRows(this.core.context.store, active.range())).map(({ parts: [id] }) => id);
    const found = (await this.reader.visible(caller, ids, alert)).filter(isWanted);
    const unresolvedCount = found.filter(isOngoing).length;
    if (!alert && !unresolved) {
      const known = new Set(ids);
      const more = await this.past(caller, position, size + 1 - unresolvedCount, (one) => {
        return !known.has(one.id) && isWanted(one);
      });
      found.push(...more);
    }
    found.sort((a, b) => compare(positionOf(b), positionOf(a)));
    return pagination.page(found, positionOf, async (some) =>
      Promise.all(some.map(async (one) => this.reader.show(caller, one))),
    );
  }

  /** Throws CONVERSATION_NOT_FOUND unless the caller can read the alert's conversation. */
  private async linked(caller: Caller, { conversationId: id, seq }: AlertReference): Promise<string[]> {
    checkConversationId(id);
    const { access, rows } = await this.core.accesses.read(
      caller,
      id,
      [link.range(id, seq)],
      previewFor(caller),
    );
    return isReadable(access.readable, seq) ? rows[0].map(({ parts: [, , incidentId] }) => incidentId) : [];
  }

  /** At least `count` after the position, if there are so many. */
  private async past(
    caller: Caller,
    position: Position | undefined,
    count: number,
    isWanted: (one: Visible) => boolean,
  ): Promise<Visible[]> {
    const found: Visible[] = [];
    let end: [number, string] =
      position?.[0] === 0 ? [position[1], position[2]] : [Number.MAX_SAFE_INTEGER, ''];
    while (found.length < count) {
      const [rows] = await read(this.core.context.store, [past.between([0, ''], end).last(batch)]);
      const ids = rows.map(({ parts: [, id] }) => id);
      found.push(...(await this.reader.visible(caller, ids)).filter(isWanted));
      const last = rows[batch - 1];
      if (!last) break;
      end = last.parts;
    }
    return found;
  }
}

function positionOf(one: Visible): Position {
  return [Number(isOngoing(one)), one.record.declareTime, one.id];
}

function compare(a: Position, b: Position): number {
  return a[0] - b[0] || a[1] - b[1] || Number(a[2] > b[2]) - Number(a[2] < b[2]);
}
