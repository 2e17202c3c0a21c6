// Fills a store through the domain, like a server, but without a transport and without real password hashes,
// which are slow on purpose.
import { randomBytes } from 'node:crypto';
import type { PasswordHasher } from '../../src/chat/context/password-hasher.js';
import type { Caller, Target } from '../../src/chat/context/types.js';
import { createChat, type Chat, type ChatOptions } from '../../src/features/create-chat.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import type { CreateGroupRequest } from '../../src/chat/groups/groups.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { systemRandom } from '../../src/client/async/random.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { turn } from './turn.js';

export const password = 'correct horse';
const plain: PasswordHasher = {
  hash: (text: string) => Promise.resolve(`plain ${text}`),
  verify: (stored, text) => Promise.resolve(stored === `plain ${text}`),
};
const silent = { info: () => undefined, warn: () => undefined, error: () => undefined };
/** Number of parallel calls. */
const inFlight = 512;
/** Maximum attempts for one call, and milliseconds between them. */
const maxTries = 50;
const pause = 500;
/** Has 100 bytes. */
export const text = 'a message of a hundred bytes, as people write them to each other '.padEnd(
  100,
  'when they talk ',
);

/** Returns a username. The names of all accounts are spread over the alphabet. */
export function nameOf(number: number, accounts: number): string {
  return `${((number * 7_919) % accounts).toString(36)}-${number}`;
}

export type Login = { readonly token: string; readonly caller: Caller };

export class Filler {
  readonly chat: Chat;

  constructor(
    readonly store: Store,
    options: ChatOptions = {},
    /** Default: one that costs nothing. A server accepts its passwords only if it hashes like the server. */
    hasher = plain,
    now: () => number = Date.now,
  ) {
    const random = (count: number) => randomBytes(count);
    const elapsed = () => performance.now();
    const clocks = { now, elapsed };
    this.chat = createChat({ store, hasher, ...clocks, random, logger: silent, alone: true }, options);
  }

  /** `schema`: default: the newest. */
  async start(schema?: number): Promise<void> {
    await raiseSchema(this.store, schema);
    await this.chat.start();
  }

  async createAccounts(names: readonly string[]): Promise<void> {
    const create = async (username: string) => {
      try {
        await this.chat.accounts.create({ username, password });
      } catch (error) {
        // An earlier attempt with an unknown outcome has created the account.
        if (!(error instanceof ChatError && error.reason === 'USERNAME_TAKEN')) throw error;
      }
    };
    await inTurns(names.length, (i) => create(turn(names, i)));
  }

  async login(username: string): Promise<Login> {
    const { token } = await this.chat.sessions.login({ username, password, deviceName: '' });
    return { token, caller: await this.chat.sessions.authenticate(token) };
  }

  async loginAll(names: readonly string[]): Promise<Login[]> {
    const logins: Login[] = [];
    await inTurns(names.length, async (i) => {
      logins[i] = await this.login(turn(names, i));
    });
    return logins;
  }

  /** `pairOf`: returns the sender and the recipient of a message by its number. */
  async send(
    count: number,
    pairOf: (i: number) => { readonly caller: Caller; readonly username: string },
  ): Promise<void> {
    await this.write(count, (i) => {
      const { caller, username } = pairOf(i);
      return { caller, target: { username }, text };
    });
  }

  /** `messageOf`: returns a message by its number. */
  async write(
    count: number,
    messageOf: (i: number) => { readonly caller: Caller; readonly target: Target; readonly text: string },
  ): Promise<void> {
    const ids = new Map<number, string>();
    await inTurns(count, async (i) => {
      const { caller, ...message } = messageOf(i);
      const clientMessageId = ids.get(i) ?? systemRandom.id();
      ids.set(i, clientMessageId);
      await this.chat.messages.send(caller, { ...message, clientMessageId, knownSeq: undefined });
      ids.delete(i);
    });
  }

  /** Creates a group of the caller and these people. Resolves to its id. */
  async createGroup(
    caller: Caller,
    usernames: readonly string[],
    settings: Partial<CreateGroupRequest> = {},
  ): Promise<string> {
    const request = { title: 'Everybody', ...settings };
    const first = { ...request, usernames: usernames.slice(0, 100), clientGroupId: systemRandom.id() };
    const { id } = await patiently(() => this.chat.groups.create(caller, first));
    for (let at = 100; at < usernames.length; at += 100) {
      const more = usernames.slice(at, at + 100);
      await patiently(() =>
        this.chat.groups.addMembers(caller, { conversationId: id, usernames: more, allHistory: false }),
      );
    }
    return id;
  }

  async close(): Promise<void> {
    await this.chat.close();
    await this.store.close();
  }
}

export async function inTurns(
  count: number,
  act: (number: number) => Promise<void>,
  parallel: number = inFlight,
): Promise<void> {
  let next = 0;
  const worker = async () => {
    while (next < count) {
      const number = next;
      next += 1;
      await patiently(() => act(number));
    }
  };
  await Promise.all(Array.from({ length: Math.min(parallel, count) }, worker));
}

/**
 * Repeats a call like a client if the machine is too slow for the store's time limits. A repeated send has
 * the same id, so it is stored once.
 */
export async function patiently<T>(act: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await act();
    } catch (error) {
      if (!isPassing(error) || tries === maxTries) throw error;
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }
}

function isPassing(error: unknown): boolean {
  if (error instanceof StoreError) return error.retryable || error.code === 'UNKNOWN_OUTCOME';
  return error instanceof ChatError && error.reason === 'OUTCOME_UNKNOWN';
}
