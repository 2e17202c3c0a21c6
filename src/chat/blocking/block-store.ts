import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, Key, Revision, Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { directConversationId } from '../context/ids.js';
import type { BlockedPerson, Caller, Page, PageRequest } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { ChatError } from '../errors/chat-error.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import { namePosition } from '../paging/name-scan.js';
import { Paging } from '../paging/paging.js';
import { callerProfile, profileCheck } from '../people/account-lookup.js';
import { isTeamReservation } from '../people/team-reservation.js';
import { foldUsername, validateAnyName } from '../people/username.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';
import { readAll } from '../store-access/read-all.js';
import { requireSchema } from '../store-access/schema.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import type { Blocks } from './blocks.js';

/** The maximum number of entries that one read returns. */
const mostBlocked = 1_000;

/** The rows that a block has hidden in the blocker's partition since a revision. They are deleted when the block ends. */
export type WithheldRows = (
  accountId: string,
  blockedId: string,
  since: Revision,
) => Promise<readonly { readonly key: Key }[]>;

/**
 * A block is stored in two partitions. In the direct conversation, the head hides new messages from the
 * blocker (src/chat/membership/direct-heads.ts). In the blocker's own partition, a row tells groups whose messages not
 * to count. Blocking and unblocking both write the conversation first, so if the second step fails, the list
 * still shows the old state and the user can try again.
 */
export class BlockStore implements Blocks {
  constructor(
    private readonly context: ChatContext,
    private readonly directory: DirectConversations,
    private readonly writers: ConversationWriters,
    private readonly withheldRows: WithheldRows,
  ) {}

  async block(caller: Caller, username: string): Promise<void> {
    const blockedId = await this.find(caller, username);
    await this.requireRoom(caller, blockedId);
    const id = directConversationId(caller.accountId, blockedId);
    // The deletion of the caller's account finds the conversation through this entry.
    if ((await this.directory.enter(caller.accountId, id)) === undefined)
      throw new ChatError('SESSION_ENDED');
    await this.change(caller, blockedId, true);
  }

  async unblock(caller: Caller, username: string): Promise<void> {
    await this.change(caller, await this.find(caller, username), false);
  }

  async list(caller: Caller, request: PageRequest): Promise<Page<BlockedPerson>> {
    const { store } = this.context;
    const { accountId } = caller;
    const paging = new Paging(['blocked', accountId], request, namePosition);
    await callerProfile(store, accountId);
    const [entries = []] = (await store.read([tables.block.range(accountId)])).results;
    const profiles = await readAll(
      store,
      entries.map(({ key }) => ({ key: tables.profile.key(idIn(key)) })),
    );
    const people = entries
      .flatMap((entry, i) => blockedPerson(entry, profiles[i]?.[0]) ?? [])
      .map((person) => ({ person, folded: foldUsername(person.username) }))
      .sort((a, b) => (a.folded < b.folded ? -1 : 1));
    const after = paging.position?.[0] ?? '';
    const rest = people.filter(({ folded }) => folded > after);
    const page = rest.slice(0, paging.size);
    const last = page.at(-1);
    const more = last !== undefined && rest.length > page.length;
    return {
      items: page.map(({ person }) => person),
      nextPageToken: more ? paging.tokenAt([last.folded]) : '',
    };
  }

  /**
   * The account id of the person to block. Throws UPGRADE_UNFINISHED, ACCOUNT_NOT_FOUND, BLOCKED_YOURSELF, or
   * an error about the username.
   */
  private async find(caller: Caller, username: string): Promise<string> {
    const { store } = this.context;
    await requireSchema(store, 3);
    validateAnyName(username);
    await callerProfile(store, caller.accountId);
    const account = await readRecord(store, tables.account.key(foldUsername(username)), tables.account);
    // Disabled accounts can be blocked too.
    if (!account || account.record.state === 'deleting' || isTeamReservation(account.record))
      throw new ChatError('ACCOUNT_NOT_FOUND');
    if (account.record.id === caller.accountId) throw new ChatError('BLOCKED_YOURSELF');
    return account.record.id;
  }

  private async requireRoom({ accountId }: Caller, blockedId: string): Promise<void> {
    const { results } = await this.context.store.read([
      { key: tables.block.key(accountId, blockedId) },
      { key: tables.blocking.key(accountId) },
    ]);
    const blocking = results[1]?.[0];
    // Write this record before the first block: exports use it to tell whether a user may have blocks.
    if (!blocking) await this.begin(accountId);
    const count = blocking ? tables.blocking.decode(blocking.value).count : 0;
    if (!results[0]?.[0] && count >= mostBlocked) throw new ChatError('BLOCKS_TOO_MANY');
  }

  private async begin(accountId: string): Promise<void> {
    const { store } = this.context;
    const key = tables.blocking.key(accountId);
    await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      if (await readRecord(store, key, tables.blocking)) return true;
      const checks = [profileCheck(accountId, profile), { key, revision: null }];
      const value = tables.blocking.encode({ count: 0 });
      return applied(await store.commit({ reserve: true, checks, writes: [{ type: 'put', key, value }] }));
    });
  }

  private async change(caller: Caller, blockedId: string, blocks: boolean): Promise<void> {
    const { accountId } = caller;
    const writer = this.writers.direct(directConversationId(accountId, blockedId));
    await writer.executor.change<undefined>((resolve, reject) => ({
      type: 'block',
      accountId,
      blocks,
      resolve: () => {
        resolve(undefined);
      },
      reject,
    }));
    await afterCommit(async () => this.note(caller, blockedId, blocks));
  }

  private async note({ accountId }: Caller, blockedId: string, blocks: boolean): Promise<void> {
    const { store, now } = this.context;
    const [key, countKey] = [tables.block.key(accountId, blockedId), tables.blocking.key(accountId)];
    await optimistically(async () => {
      const profile = await callerProfile(store, accountId);
      const { results } = await store.read([{ key }, { key: countKey }]);
      const [known, counted] = [results[0]?.[0], results[1]?.[0]];
      if ((known !== undefined) === blocks) return true;
      const before = counted ? tables.blocking.decode(counted.value).count : 0;
      const count = tables.blocking.encode({ count: before + (blocks ? 1 : -1) });
      const row = tables.block.encode({ createTime: now() });
      const withheld = known ? await this.withheldRows(accountId, blockedId, known.revision) : [];
      const result = await store.commit({
        reserve: true,
        checks: [profileCheck(accountId, profile), { key: countKey, revision: counted?.revision ?? null }],
        writes: [
          blocks ? { type: 'put', key, value: row } : { type: 'delete', key },
          { type: 'put', key: countKey, value: count },
          ...withheld.map((one): Write => ({ type: 'delete', key: one.key })),
        ],
      });
      return applied(result);
    });
  }
}

function idIn(key: Entry['key']): string {
  return String(decodeKey(key)[3]);
}

/** Undefined if the blocked account was deleted: that ends the block. */
export function blockedPerson({ key, value }: Entry, profile: Entry | undefined): BlockedPerson | undefined {
  const record = profile && tables.profile.decode(profile.value);
  if (!record || record.state === 'deleting') return undefined;
  const { createTime } = tables.block.decode(value);
  return { accountId: idIn(key), username: record.username, createTime };
}
