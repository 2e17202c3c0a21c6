import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { decodeGroupAccess } from '../../../chat/membership/access.js';
import { foldUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readAll } from '../../../chat/store-access/read-all.js';
import { readPages } from '../../../chat/store-access/read-pages.js';
import { botEventKeys } from '../event-queue/bot-event-keys.js';
import { botEventTables } from '../event-queue/bot-event-tables.js';
import type { UnfinishedTasks } from '../../../chat/tasks/unfinished-tasks.js';
import { storedHook } from '../accounts/group-bots.js';
import { postLifetime } from '../incoming-webhooks/post-steps.js';
import { webhookTables } from '../incoming-webhooks/webhook-tables.js';
import { sweepInteractions } from '../interactions/expiring-rows.js';
import { botTables } from '../tables.js';

/** Milliseconds after which a bot without an account is not being created any more. */
const creationTime = 3_600_000;
/** Milliseconds for which an event queue remembers a deletion. It needs that only until its cursor has passed it. */
const deletionLifetime = 7 * 86_400_000;

/** Deletes the bots of deleted groups, the hooks of deleted bots, expired interactions, and what webhooks remember of old messages. */
export class BotSweep {
  /** The groups that have or had bots, as far as this node has seen. */
  readonly groups = new Set<string>();

  constructor(
    private readonly context: ChatContext,
    private readonly tasks: Pick<UnfinishedTasks, 'delete'>,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    await sweepInteractions(this.context, signal);
    for await (const { entries } of readPages(this.context.store, tables.bot.range(), 200)) {
      for (const entry of entries) {
        if (signal.aborted) return;
        await this.look(entry);
      }
    }
  }

  private async look(row: Entry): Promise<void> {
    const { store } = this.context;
    const groupId = String(decodeKey(row.key)[3]);
    this.groups.add(groupId);
    const { accountId, username, createTime, external } = tables.bot.decode(row.value);
    const folded = foldUsername(username);
    const { results } = await store.read([
      { key: tables.groupHead.key(groupId) },
      { key: tables.account.key(folded) },
    ]);
    const [[head] = [], [stored] = []] = results;
    const account = stored && tables.account.decode(stored.value);
    const exists = account?.id === accountId && account.state !== 'reserved';
    // The head of a deleted group stays.
    const isGroupGone = head !== undefined && tables.groupHead.decode(head.value).closed;
    if (!isGroupGone && (exists || confirmedTime(this.context) - createTime < creationTime)) {
      if (!external) await Promise.all([this.forgetPosts(accountId), this.forgetEvents(accountId, folded)]);
      return;
    }
    if (await importUnfinished(store)) return;
    if (external) {
      await this.delete([row]);
      return;
    }
    // Nobody is left to revoke its tokens, which may reach other groups.
    const [tokens = []] = (await store.read([tables.session.range(accountId)])).results;
    if (tokens.length > 0) await this.delete([], tokens);
    // A legal hold keeps the names of those who have written in the group.
    if (isGroupGone && (await (await LegalHoldList.read(store)).inConversation(store, groupId)) !== undefined)
      return;
    // Also if only its profile was written.
    await this.tasks.delete(accountId, folded);
    const [hooks = []] = (await store.read([botTables.hook.range(groupId)])).results;
    await this.delete(
      [row],
      hooks.filter((hook) => storedHook(hook).record.accountId === accountId),
    );
  }

  private async forgetPosts(accountId: string): Promise<void> {
    const { store } = this.context;
    for await (const { entries } of readPages(store, webhookTables.post.range(accountId), 200)) {
      const old = entries.filter(
        ({ value }) => confirmedTime(this.context) - webhookTables.post.decode(value).time > postLifetime,
      );
      if (old.length > 0) await this.delete(old);
    }
  }

  /** Deletes the event queues of revoked tokens, and what the others remember of former groups and old deletions. */
  private async forgetEvents(accountId: string, folded: string): Promise<void> {
    const { store } = this.context;
    for (const range of botEventKeys.all(accountId)) {
      for await (const { entries } of readPages(store, range, 100)) {
        const places = entries.map(({ key }) => botEventKeys.placeOf(key));
        const results = await readAll(
          store,
          places.flatMap(({ sessionId, conversationId: id }) =>
            [
              tables.session.key(accountId, sessionId),
              tables.member.key(id, folded),
              tables.groupHead.key(id),
            ].map((key) => ({
              key,
            })),
          ),
        );
        const unused = entries.filter(({ value }, i) => {
          const change = places[i]?.isChange ? botEventTables.seenChange.decode(value) : undefined;
          if (change?.type === 'deleted' && confirmedTime(this.context) - change.time > deletionLifetime)
            return true;
          const id = places[i]?.conversationId ?? '';
          const [session, member, head] = results.slice(3 * i, 3 * i + 3).map(([entry]) => entry);
          return !session || (isGroupId(id) && !decodeGroupAccess(accountId, id, member, head));
        });
        if (unused.length > 0) await this.delete(unused);
      }
    }
  }

  /** Deletes nothing if one of the `checked` entries has changed. The next run looks again. */
  private async delete(checked: readonly Entry[], others: readonly Entry[] = []): Promise<void> {
    await this.context.store.commit({
      reserve: true,
      checks: checked.map(({ key, revision }) => ({ key, revision })),
      writes: [...checked, ...others].map(({ key }) => ({ type: 'delete', key })),
    });
  }
}
