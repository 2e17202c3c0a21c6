import type { Core } from '../../../chat/chat-host.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import type { Caller } from '../../../chat/context/types.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { findBotHome } from '../../../chat/people/bot-homes.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import type { AlertFields, AlertLabel } from '../../../model/content/integrations.js';
import { isOutOfSpace } from '../../../storage/kv/store-error.js';
import { integrationTables, type RequestRecord, type RequestSlot } from './tables.js';
import { hashOf } from '../../paging/alerts/alert-record.js';
import type { IncomingPost } from './formats/incoming-post.js';

const { request: requests, integration } = integrationTables;

export type RequestRow = RowOf<typeof requests>;

/** `problem`: why it was refused. `seq`: the message that shows its `alerts` and its `example`, the fields of plain JSON. */
export type LoggedRequest = {
  readonly format: string;
  readonly problem?: string;
  readonly seq?: number;
  readonly alerts?: readonly AlertFields[] | undefined;
  readonly isMinor?: boolean | undefined;
  readonly example?: readonly AlertLabel[] | undefined;
};

/** Of each token on each node, so that a storm costs few further commits. */
const recorded = { burst: 20, perMinute: 30 };
const alertSlots = 100;
/** Of one request: characters of a text, labels and links of an alert, and characters of all its alerts. */
const limits = { text: 300, listed: 30, total: 10_000 };

/** What each integration has received lately. Its size is fixed, because new requests replace old ones. */
export class RequestLog {
  private readonly rate: RateLimit;

  constructor(private readonly core: Pick<Core, 'context' | 'changes'>) {
    this.rate = new RateLimit(recorded, core.context.elapsed);
  }

  /** Whether `add` would record an accepted request now. */
  hasRoom(keyScope: string): boolean {
    return this.rate.delay(`${keyScope} accepted`) === 0;
  }

  /** Never throws: the request has had its effect, and an error would make its sender repeat it. */
  async add(bot: Caller, keyScope: string, request: LoggedRequest): Promise<void> {
    const { format, problem, seq = 0, alerts = [], example = [], isMinor = false } = request;
    const slot = problem === undefined ? 'accepted' : 'refused';
    if (this.rate.delay(`${keyScope} ${slot}`) > 0) return;
    this.rate.take(`${keyScope} ${slot}`);
    const slots = new Map<RequestSlot, Partial<RequestRecord>>([[slot, { note: problem ?? '' }]]);
    if (seq > 0 && alerts.length > 0)
      slots.set(`${seq % alertSlots}`, { seq, isMinor, alerts: shortened(alerts) });
    if (seq > 0 && example.length > 0)
      slots.set('example', { seq, alerts: [{ title: '', labels: example, links: [] }] });
    try {
      await this.put(bot, keyScope, format, slots);
    } catch (err) {
      // The log may be on the disk that is full.
      if (!isOutOfSpace(err))
        this.core.context.logger.info({ err }, 'could not record a request to an integration');
    }
  }

  /** An empty URL removes the topic's link. */
  async setSnsUrl(
    bot: Caller,
    keyScope: string,
    { topic, url }: NonNullable<IncomingPost['sns']>,
  ): Promise<void> {
    const { store } = this.core.context;
    const [row] = await read(store, [requests.at(bot.accountId, keyScope, 'sns')]);
    if (url !== '') await this.put(bot, keyScope, hashOf(topic), new Map([['sns', { note: url }]]));
    else if (row?.record.format === hashOf(topic)) await deleteIfUnchanged(store, row);
  }

  /** Leaves out the rows whose message is deleted, or hidden from the reader. */
  async readable(
    reader: Caller,
    conversationId: string,
    rows: readonly RequestRow[],
  ): Promise<readonly RequestRow[]> {
    const seqs = [...new Set(rows.map(({ record }) => record.seq))];
    const messages =
      seqs.length > 0 ? await unlessUnreadable(this.core.changes.get(reader, { conversationId, seqs })) : [];
    return rows.filter(({ record }) => messages?.some(({ seq, deleted }) => seq === record.seq && !deleted));
  }

  /** Deletes what a bot's revoked tokens have left, and the alerts whose messages are gone (G8). */
  async sweep(botId: string): Promise<void> {
    const { store } = this.core.context;
    // In this order: a token is older than its rows.
    const [rows, settings] = [
      await readRows(store, requests.range(botId)),
      await readRows(store, integration.range(botId)),
    ];
    if (rows.length + settings.length === 0) return;
    const tokens = new Set((await readRows(store, tables.session.range(botId))).map(({ parts }) => parts[1]));
    const live = settings.filter(({ parts }) => tokens.has(parts[1]));
    const scopes = new Set([...tokens, ...live.map(({ record }) => record.keyScope)]);
    const unused: (RequestRow | (typeof settings)[number])[] = settings.filter((row) => !live.includes(row));
    const groupId = (await findBotHome(store, botId))?.groupId ?? '';
    const places = rows.map(({ record: { seq } }) => (seq > 0 ? tables.message.at(groupId, seq) : undefined));
    const messages = (await unlessUnreadable(read(store, places))) ?? [];
    for (const [i, row] of rows.entries())
      if (!scopes.has(row.parts[1]) || (places[i] && typeof messages[i]?.record.text !== 'string'))
        unused.push(row);
    for (const row of unused) await deleteIfUnchanged(store, row);
  }

  private async put(
    { accountId }: Caller,
    keyScope: string,
    format: string,
    slots: ReadonlyMap<RequestSlot, Partial<RequestRecord>>,
  ): Promise<void> {
    const { store, now } = this.core.context;
    const blank = { time: now(), format, note: '', seq: 0, alerts: [], isMinor: false };
    await transactAs(store, accountId, (tx) => {
      for (const [slot, fields] of slots)
        tx.put(
          requests.at(accountId, keyScope, slot),
          { ...blank, ...fields },
          { erase: 'alerts' in fields },
        );
    });
  }
}

function shortened(alerts: readonly AlertFields[]): readonly AlertFields[] {
  const cut = (text: string): string => text.slice(0, limits.text).toWellFormed();
  const kept: AlertFields[] = [];
  for (const { title, severity, labels, links } of alerts) {
    if (JSON.stringify(kept).length > limits.total) break;
    kept.push({
      title: cut(title),
      ...(severity && { severity }),
      labels: labels
        .slice(0, limits.listed)
        .map(({ name, value }) => ({ name: cut(name), value: cut(value) })),
      links: links
        .filter(({ url }) => /^https?:\/\/\S{1,2000}$/.test(url))
        .slice(0, 5)
        .map((link) => ({ ...link, title: cut(link.title) })),
    });
  }
  return kept;
}
