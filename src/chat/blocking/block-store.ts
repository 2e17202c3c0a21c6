import type { Key, Revision } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { directConversationId } from '../context/ids.js';
import type { BlockedPerson, Caller, Page, PageRequest } from '../context/types.js';
import { afterCommit } from '../errors/after-commit.js';
import { systemAccountId } from '../context/system-ids.js';
import { ChatError } from '../errors/chat-error.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import { namePosition } from '../pagination/name-scan.js';
import { Pagination } from '../pagination/pagination.js';
import { callerProfile, transactAs } from '../people/account-lookup.js';
import { isTeamReservation } from '../people/team-reservation.js';
import { foldUsername, validateAnyName } from '../people/username.js';
import { read, readRow } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { RowOf } from '../tables/table.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';

/** The maximum number of entries that one read returns. */
const mostBlocked = 1_000;

/** The rows that a block has hidden in the blocker's partition since a revision. They are deleted when the block ends. */
export type WithheldRows = (
  accountId: string,
  blockedId: string,
  since: Revision,
) => Promise<readonly { readonly key: Key }[]>;

/**
 * Lets users block people. A blocked person is not told.
 *
 * A block is stored in two partitions. In the direct conversation, the head hides new messages from the
 * blocker (src/chat/membership/direct-heads.ts). In the blocker's own partition, a row tells groups whose messages not
 * to count. Blocking and unblocking both write the conversation first, so if the second step fails, the list
 * still shows the old state and the user can try again.
 */
export class BlockStore {
  constructor(
    private readonly context: ChatContext,
    private readonly directory: DirectConversations,
    private readonly writers: ConversationWriters,
    private readonly withheldRows: WithheldRows,
  ) {}

  /** Does nothing if the person is already blocked. */
  async block(caller: Caller, username: string): Promise<void> {
    const blockedId = await this.find(caller, username);
    if (blockedId === systemAccountId) throw new ChatError('SYSTEM_ACCOUNT_MANAGED');
    await this.requireRoom(caller, blockedId);
    const id = directConversationId(caller.accountId, blockedId);
    // The deletion of the caller's account finds the conversation through this entry.
    if ((await this.directory.enter(caller.accountId, id)) === undefined)
      throw new ChatError('SESSION_ENDED');
    await this.change(caller, blockedId, true);
  }

  /** Messages that were sent during the block stay hidden. Does nothing if the person is not blocked. */
  async unblock(caller: Caller, username: string): Promise<void> {
    await this.change(caller, await this.find(caller, username), false);
  }

  /** Ordered by username. */
  async list(caller: Caller, request: PageRequest): Promise<Page<BlockedPerson>> {
    const { store } = this.context;
    const { accountId } = caller;
    const pagination = new Pagination(['blocked', accountId], request, namePosition);
    await callerProfile(store, accountId);
    const [blocks] = await read(store, [tables.block.range(accountId)]);
    const profiles = await read(
      store,
      blocks.map(({ parts: [, blockedId] }) => tables.profile.at(blockedId)),
    );
    const people = blocks
      .flatMap((block, i) => blockedPerson(block, profiles[i]) ?? [])
      .map((person) => ({ person, folded: foldUsername(person.username) }))
      .sort((a, b) => (a.folded < b.folded ? -1 : 1));
    const after = pagination.position?.[0] ?? '';
    const rest = people.filter(({ folded }) => folded > after);
    const page = rest.slice(0, pagination.size);
    const last = page.at(-1);
    const more = last !== undefined && rest.length > page.length;
    return {
      items: page.map(({ person }) => person),
      nextPageToken: more ? pagination.tokenAt([last.folded]) : '',
    };
  }

  /**
   * The account id of the person to block. Throws ACCOUNT_NOT_FOUND, BLOCKED_YOURSELF, or
   * an error about the username.
   */
  private async find(caller: Caller, username: string): Promise<string> {
    const { store } = this.context;
    validateAnyName(username);
    await callerProfile(store, caller.accountId);
    const account = await readRow(store, tables.account.at(foldUsername(username)));
    // Disabled accounts can be blocked too.
    if (!account || account.record.state === 'deleting' || isTeamReservation(account.record))
      throw new ChatError('ACCOUNT_NOT_FOUND');
    if (account.record.id === caller.accountId) throw new ChatError('BLOCKED_YOURSELF');
    return account.record.id;
  }

  private async requireRoom({ accountId }: Caller, blockedId: string): Promise<void> {
    const { store } = this.context;
    const head = tables.blocking.at(accountId);
    const [block, blocking] = await read(store, [tables.block.at(accountId, blockedId), head]);
    if (!block && (blocking?.record.count ?? 0) >= mostBlocked) throw new ChatError('BLOCKS_TOO_MANY');
    if (blocking) return;
    // Write this record before the first block: exports use it to tell whether a user may have blocks.
    await transactAs(store, accountId, async (tx) => {
      if (!(await tx.readRow(head))) tx.put(head, { count: 0 });
      tx.useReserve();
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
    const [place, head] = [tables.block.at(accountId, blockedId), tables.blocking.at(accountId)];
    await transactAs(store, accountId, async (tx) => {
      const [known, blocking] = await tx.read([place, head]);
      if ((known !== undefined) === blocks) return;
      if (blocks) tx.put(place, { createTime: now() });
      else tx.delete(place);
      tx.put(head, { count: (blocking?.record.count ?? 0) + (blocks ? 1 : -1) });
      if (known)
        for (const row of await this.withheldRows(accountId, blockedId, known.revision)) tx.delete(row);
      tx.useReserve();
    });
  }
}

/** Undefined if the blocked account was deleted: that ends the block. */
export function blockedPerson(
  block: RowOf<typeof tables.block>,
  profile: RowOf<typeof tables.profile> | undefined,
): BlockedPerson | undefined {
  if (!profile || profile.record.state === 'deleting') return undefined;
  return {
    accountId: block.parts[1],
    username: profile.record.username,
    createTime: block.record.createTime,
  };
}
