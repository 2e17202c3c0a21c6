// The data folder of a single server on which somebody has talked a lot: what a browser's page shows.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Argon2Hasher } from '../../src/adapters/passwords/argon2-hasher.js';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { Filler } from './fill.js';
import { numbers, textOf } from './texts.js';
import { turn } from './turn.js';

/** Number of conversations of the reader, and of messages in most of them. */
const conversations = 50;
const usual = 60;

export class ChattyFolder {
  readonly reader = 'reader';

  private constructor(
    private readonly folder: string,
    /** The other people. The conversation with the first one is the long one. */
    readonly friends: readonly string[],
  ) {}

  /** `count`: number of messages in the long conversation. */
  static async make(count: number): Promise<ChattyFolder> {
    process.stderr.write(`filling a folder with a conversation of ${count} messages …\n`);
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const friends = Array.from({ length: conversations }, (_, i) => `friend${i}x`);
    const made = new ChattyFolder(folder, friends);
    const store = await LmdbStore.open({ folder: made.data });
    const filler = new Filler(store, {}, new Argon2Hasher());
    try {
      await filler.start();
      await filler.createAccounts([made.reader, ...friends]);
      const { caller } = await filler.login(made.reader);
      await filler.chat.preferences.setLayout(caller, 'standard');
      const callers = (await filler.loginAll(friends)).map((login) => login.caller);
      const next = numbers(1);
      // In runs of three, as people write, and about as long as theirs.
      const say = (i: number, friend: number) => {
        const own = Math.floor(i / 3) % 2 === 0;
        const username = own ? turn(friends, friend) : made.reader;
        return { caller: own ? caller : turn(callers, friend), target: { username }, text: textOf(next) };
      };
      await filler.write(usual * (conversations - 1), (i) => say(i, 1 + (i % (conversations - 1))));
      await filler.write(count, (i) => say(i, 0));
      const { items } = await filler.chat.conversations.list(caller, {
        pageSize: conversations,
        pageToken: '',
      });
      for (const { id: conversationId, headSeq: seq } of items)
        await filler.chat.conversations.markRead(caller, { conversationId, seq });
    } finally {
      await filler.close();
    }
    return made;
  }

  get data(): string {
    return join(this.folder, 'data');
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
