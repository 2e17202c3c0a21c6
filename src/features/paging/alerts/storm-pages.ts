// A storm goes round: plan a page for the waiting alerts, send it, keep its count current, and close it when it has ended. The
// record and the page are in different partitions, so each step is stored before the next begins, and can be repeated by any node.

import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { Caller, Message } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { UnreadablePack, unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import { isUrgencyRefused } from '../../../chat/urgent/urgent-messages.js';
import { stormLimits } from '../../../model/bots.js';
import { urgentLimits, type UrgentState } from '../../../model/content/urgent.js';
import type { KeyRange } from '../../../storage/kv/store.js';
import { botCaller } from '../../integrations/bots/accounts/bot-caller.js';
import { CoveredAlerts } from './covered-alerts.js';
import { mergedBetween, noPage, type Storm } from './merged-alerts.js';
import { alertLifetime } from './alert-record.js';
import { isLimit, sendWarning } from './alert-pages.js';
import { alertTables, type StormRecord } from './tables.js';
import { isCovered } from './window-cover.js';
import type { OwnerNotices } from './owner-notices.js';

/** Milliseconds between edits of a new page. The interval grows with the page's age, so that it never runs out of edits. */
const editInterval = 2_000;
/** After one of these, the bot can't post in the group. */
const lockedOut = ['CONVERSATION_NOT_FOUND', 'CONVERSATION_CLOSED', 'GROUP_ARCHIVED', 'SILENCED'];

export type StormDependencies = Pick<Core, 'context' | 'accesses' | 'messages' | 'changes' | 'urgent'> & {
  readonly ownerNotices: OwnerNotices;
};

/** Pages for merged alerts. */
export class StormPages {
  constructor(private readonly parts: StormDependencies) {}

  /** Does what is due. Returns false if the storm has neither alerts nor a page. */
  async advance(storm: Storm): Promise<boolean> {
    const { context } = this.parts;
    const { parts: id, record } = storm;
    if (record.lastSeq === 0 && (await context.store.count(mergedBetween(id))) === 0) {
      const isOld = confirmedTime(context) - record.time > alertLifetime;
      if (isOld && !(await new CoveredAlerts(context).hasListed(storm))) await this.drop(storm);
      return false;
    }
    const bot = await botCaller(context.store, id[1]);
    try {
      if (!bot) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (record.lastSeq === 0) await this.plan(bot, storm);
      else if (record.pageSeq === 0) await this.send(bot, storm);
      else await this.follow(bot, storm);
    } catch (error) {
      if (!(error instanceof ChatError && lockedOut.includes(error.reason))) throw error;
      context.logger.warn({ err: error }, 'merged alerts no longer page, because their bot cannot post');
      await this.tellOwners(storm);
      await this.drop(storm);
    }
    return true;
  }

  private async plan(bot: Caller, storm: Storm): Promise<void> {
    const now = this.parts.context.now();
    // A clock that was ahead must not hold the next page back.
    if (Math.abs(now - storm.record.pageTime) < stormLimits.pageInterval) return;
    if (await isCovered(this.parts.context, storm.parts[0], { botId: bot.accountId })) return;
    const counts = await this.count(bot, storm);
    if (counts.firing === 0) return;
    const planned = await this.save(storm, { ...counts, knownSeq: counts.lastSeq, pageTime: now });
    if (planned) await this.send(bot, planned);
  }

  private async send(bot: Caller, storm: Storm): Promise<void> {
    const { context, messages } = this.parts;
    const { parts: id, record } = storm;
    const [conversationId, , audience] = id;
    const { knownSeq } = record;
    const first = await this.firstAlert(bot, storm);
    const request = {
      target: { conversationId },
      text: pageText(record),
      clientMessageId: `storm:${audience}:${knownSeq}`,
      knownSeq,
      replyTo: first && !first.threadSeq ? first.seq : 0,
      usesReserve: true,
    };
    const page = async (to: readonly string[]): Promise<Message> =>
      messages.send(bot, { ...request, isFiring: true, content: { type: 'urgent', mode: 'any', to } });
    const named = audience !== '' && first ? namesIn(first) : [];
    try {
      const { seq } = await page(named).catch(async (error: unknown) => {
        // Somebody who was mentioned may have left.
        if (named.length > 0 && isUrgencyRefused(error)) return page([]);
        throw error;
      });
      await this.save(storm, { pageSeq: seq, pageTime: context.now() });
    } catch (error) {
      // The search for an earlier copy has failed. A new plan needs none, and a second page is the smaller harm.
      if (error instanceof UnreadablePack) {
        await this.save(storm, noPage);
        return;
      }
      if (!(error instanceof ChatError && isUrgencyRefused(error))) throw error;
      const outcome = isLimit(error)
        ? 'will page as soon as the limit on urgent messages allows'
        : "won't ring or escalate";
      const text = `⚠️ The latest alerts couldn't be sent as urgent. They ${outcome}.`;
      await sendWarning(messages, bot, { ...request, text }, error.reason);
      if (isLimit(error)) return;
      await this.parts.ownerNotices.tellRefused(bot.accountId, conversationId);
      await this.close(storm, 'expired');
    }
  }

  private async follow(bot: Caller, storm: Storm): Promise<void> {
    const { context, changes, urgent } = this.parts;
    const { parts: id, record } = storm;
    const target = { conversationId: id[0], seq: record.pageSeq };
    const [page] = (await unlessUnreadable(changes.get(bot, { ...target, seqs: [target.seq] }))) ?? [];
    const state = stateOf(page);
    if (state !== 'open') {
      // A person who resolves the page has dealt with its alerts until they fire again.
      const isByHand =
        state === 'resolved' && page?.content?.type === 'urgent' && page.content.endedBy !== page.sender;
      if (isByHand || state !== 'resolved') {
        const isFiring = await new CoveredAlerts(context).add(storm);
        if (!isFiring && !isByHand && page && !page.deleted) {
          await urgent.resolve(bot, target);
          return this.close(storm, 'resolved');
        }
      }
      return this.close(storm, isByHand ? 'acknowledged' : state);
    }
    const counts = await this.count(bot, storm);
    const now = context.now();
    const isChanged = counts.count !== record.count || counts.firing !== record.firing;
    const isDue = Math.abs(now - record.time) >= Math.max(editInterval, Math.abs(now - record.pageTime) / 8);
    if (counts.firing === 0) await urgent.resolve(bot, target);
    else if (!isChanged || !isDue) return undefined;
    const edit = { text: pageText(counts), clientEditId: `storm:${counts.lastSeq}:${storm.revision}` };
    // An acknowledgement covers only the alerts that the page had counted.
    if (stateOf(await changes.edit(bot, { ...target, ...edit, usesReserve: true })) === 'open')
      await this.save(storm, counts);
    return undefined;
  }

  /** Rows that are left after this wait for the next page. */
  private async close(storm: Storm, state: UrgentState): Promise<void> {
    const { lastSeq } = storm.record;
    const change = { ...noPage, ...(state === 'expired' && { expiredSeq: lastSeq }) };
    await this.save(storm, change, state === 'resolved' ? undefined : mergedBetween(storm.parts, 0, lastSeq));
  }

  /** Counts the storm's alerts up to the group's last message. */
  private async count(
    bot: Caller,
    { parts: id, record }: Storm,
  ): Promise<Pick<StormRecord, 'lastSeq' | 'count' | 'firing'>> {
    const { context, accesses } = this.parts;
    const lastSeq = (await accesses.require(bot, id[0])).head.seq;
    const added =
      lastSeq > record.lastSeq ? await context.store.count(mergedBetween(id, record.lastSeq, lastSeq)) : 0;
    // A row follows its message, so it can appear below the last count, or between these two. It must not count twice.
    const firing = await context.store.count(mergedBetween(id, 0, lastSeq));
    return { lastSeq, firing, count: record.count + Math.max(added, firing - record.firing) };
  }

  private async firstAlert(bot: Caller, { parts: id }: Storm): Promise<Message | undefined> {
    const { context, changes } = this.parts;
    const [rows] = await read(context.store, [mergedBetween(id).first(10)]);
    const seqs = rows.map(({ parts }) => parts[3]);
    const alerts =
      seqs.length > 0 ? await unlessUnreadable(changes.get(bot, { conversationId: id[0], seqs })) : [];
    return alerts?.find(({ deleted }) => !deleted);
  }

  /** Undefined if another node was faster. `covered`: rows to delete. */
  private async save(
    storm: Storm,
    change: Partial<StormRecord>,
    covered?: KeyRange,
  ): Promise<Storm | undefined> {
    const { store, now } = this.parts.context;
    const record = { ...storm.record, ...change, time: now() };
    const result = await tryTransact(store, (tx) => {
      tx.check(storm, storm);
      tx.put(storm, record);
      if (covered) tx.delete(covered);
      tx.useReserve();
    });
    return result.ok ? storm.table.row({ ...storm.with(record), revision: result.revision }) : undefined;
  }

  /** Reports the alerts that no page has covered. */
  private async tellOwners({ parts: id, record }: Storm): Promise<void> {
    const { context, ownerNotices } = this.parts;
    const waiting = mergedBetween(id, record.pageSeq === 0 ? 0 : record.lastSeq);
    const [[first]] = await read(context.store, [waiting.first(1)]);
    if (!first) return;
    const [conversationId, , , seq] = first.parts;
    const notice = { id: `storm-${conversationId}-${seq}`, conversationId, seq, isPersonal: false };
    await ownerNotices.tell({ ...notice, kind: 'page-unreached' });
  }

  private async drop(storm: Storm): Promise<void> {
    const { store } = this.parts.context;
    const [groupId, botId, audience] = storm.parts;
    const storms = await readRows(store, alertTables.storm.range(groupId, botId));
    const other = storms.find(({ parts }) => parts[2] !== audience);
    await tryTransact(store, (tx) => {
      tx.check(storm, storm);
      tx.delete(storm);
      tx.delete(mergedBetween(storm.parts));
      tx.delete(alertTables.covered.range(...storm.parts));
      // The bot's storms share these rows, so they go with the last one.
      if (other) tx.check(other, other);
      else tx.delete(alertTables.ended.range(groupId, botId));
      tx.useReserve();
    });
  }
}

/** A page that is gone may never have rung. */
function stateOf(page: Message | undefined): UrgentState {
  return page?.content?.type === 'urgent' && !page.deleted ? page.content.state : 'expired';
}

function namesIn({ mentions = [], teams = [] }: Message): readonly string[] {
  const inTeams = new Set(teams.flatMap(({ accountIds }) => accountIds));
  const people = mentions.filter(({ accountId }) => accountId !== '' && !inTeams.has(accountId));
  return [...teams.map(({ name }) => name), ...people.map(({ username }) => username)].slice(
    0,
    urgentLimits.maxNames,
  );
}

function pageText({ count, firing }: Pick<StormRecord, 'count' | 'firing'>): string {
  const alerts = `${count.toLocaleString('en-US')} ${count === 1 ? 'alert' : 'alerts'}`;
  if (firing === 0) return `🟢 *Alert storm: ${alerts}, none still open*`;
  const open = firing < count ? `, ${firing.toLocaleString('en-US')} still open` : '';
  return (
    `🔴 *Alert storm: ${alerts}${open}*\n` +
    'Alerts are arriving too fast to page for each one, so they share this page. Each has its own message in this channel. ' +
    'After you acknowledge, new alerts page again within a minute.'
  );
}
