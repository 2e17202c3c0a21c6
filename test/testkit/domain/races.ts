import { randomBytes } from 'node:crypto';
import { eventually } from '../../../harness/deadline.js';
import type { ChatContext } from '../../../src/chat/context/chat-context.js';
import type { Caller } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import type { Chat, ChatOptions } from '../../../src/features/create-chat.js';
import { noHookClient } from '../../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { storeOver } from '../store/store-over.js';
import { startBotWorld } from './bots.js';
import { filesOnDisk } from './files.js';
import { fakeMail } from './invitations.js';
import { plainHasher, silentLogger, startChat } from './test-chat.js';

type Table = { has(key: Uint8Array): boolean };
type Rival = (() => Promise<unknown>) | undefined;

export const anyTable: Table = { has: () => true };

/**
 * Ann and Ben are in the channel `id`. No node runs jobs. A race sends a request through the node `slow`, and runs rivals
 * through `chat` while that request's commit is on its way.
 */
export async function startRaces(given: ChatOptions = {}) {
  const { mail, options: mailOptions } = fakeMail();
  const options = { isMyTurn: () => false, mail: mailOptions, ...given };
  const world = await startBotWorld(options);
  const { store, clock } = world;
  let held = { table: anyTable, rivals: new Array<Rival>(), commits: new Array<Promise<unknown>>() };
  const slowStore: Store = storeOver(store, {
    async commit(commit, callOptions) {
      const isHeld = commit.writes.some((write) => held.table.has('key' in write ? write.key : write.start));
      const rival = isHeld ? held.rivals.shift() : undefined;
      if (!rival) return store.commit(commit, callOptions);
      const result = rival().then(async () => store.commit(commit, callOptions));
      held.commits.push(result);
      return result;
    },
  });
  const slow: Chat = (await startChat({ ...options, store: slowStore, clock })).chat;
  /** Like `race`, but returns undefined if the request makes too few commits. */
  const tryRace = async (table: Table, request: () => Promise<unknown>, ...rivals: Rival[]) => {
    held = { table, rivals, commits: [] };
    const reason = await request().then(
      () => 'none',
      (error: unknown) => {
        if (error instanceof ChatError) return error.reason;
        throw error;
      },
    );
    await Promise.all(held.commits);
    return rivals.splice(0).length === 0 ? reason : undefined;
  };
  /** The nth rival runs before the nth commit that writes to `table`. Returns the request's refusal, or 'none'. */
  const race = async (table: Table, request: () => Promise<unknown>, ...rivals: Rival[]): Promise<string> => {
    const reason = await tryRace(table, request, ...rivals);
    if (reason === undefined) throw new Error('the request has ended before its rival could run');
    return reason;
  };
  /** For a write that no request waits for. */
  const whenHeld = async (): Promise<void> => eventually('a commit is held', () => held.rivals.length === 0);
  const lastCode = (): string => /\d{3} ?\d{3}/.exec(mail.emails.at(-1)?.text ?? '')?.[0] ?? '';
  const confirmAddress = async (caller: Caller, address: string): Promise<void> => {
    await world.chat.mail.set(caller, { address, withText: false, language: 'en' });
    await world.chat.mail.confirm(caller, lastCode());
  };
  // For components of the domain that `Chat` doesn't expose.
  const now = (): number => clock.now;
  const context: ChatContext = {
    store,
    now,
    elapsed: now,
    random: randomBytes,
    hasher: plainHasher,
    logger: silentLogger,
    alone: false,
  };
  const slowContext = { ...context, store: slowStore };
  return { ...world, mail, lastCode, confirmAddress, slow, context, slowContext, race, tryRace, whenHeld };
}

export type Races = Awaited<ReturnType<typeof startRaces>>;

type Race = (request: () => Promise<unknown>, rival: () => Promise<unknown>) => Promise<string | undefined>;

/** Plays a race in a new world for each commit of its request. After the last commit, `race` returns undefined. */
export async function atEachCommit(play: (world: Races, race: Race) => Promise<void>): Promise<void> {
  const hooks = { caller: { ...noHookClient, accepts: () => true } };
  const reasons: (string | undefined)[] = [];
  do {
    const world = await startRaces({ files: await filesOnDisk(), hooks });
    await play(world, async (request, rival) => {
      reasons.push(await world.tryRace(anyTable, request, ...reasons.map(() => undefined), rival));
      return reasons.at(-1);
    });
  } while (reasons.at(-1) !== undefined);
  if (reasons.length < 2) throw new Error('the request has committed nothing');
}
