// The data folder of a single server, with accounts and messages.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LmdbStore } from '../../src/storage/lmdb/lmdb-store.js';
import { Filler, nameOf } from './fill.js';
import { turn } from './turn.js';

/** Number of conversations that contain the messages. */
export const conversations = 20;

export class FilledFolder {
  private readonly folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
  readonly data = join(this.folder, 'data');
  /** A person who is in all these conversations. */
  readonly reader = 'reader';
  /** Size of the database in bytes, before and after the messages were written. */
  bytesBefore = 0;
  bytesAfter = 0;

  private constructor(readonly names: readonly string[]) {}

  /** Creates `count` accounts and `count` messages. The reader and some of the others write them in turns. */
  static async make(count: number): Promise<FilledFolder> {
    process.stderr.write(`filling a folder with ${count} accounts and messages …\n`);
    const accounts = Math.max(count, conversations);
    const names = Array.from({ length: accounts }, (_, i) => nameOf(i, accounts));
    const filled = new FilledFolder(names);
    const { reader, friends } = filled;
    await filled.with((filler) => filler.createAccounts([reader, ...names]));
    filled.bytesBefore = filled.bytes();
    await filled.with(async (filler) => {
      const { caller } = await filler.login(reader);
      const callers = await Promise.all(friends.map(async (name) => (await filler.login(name)).caller));
      await filler.send(count, (i) => {
        const own = Math.floor(i / conversations) % 2 === 0;
        return own ? { caller, username: turn(friends, i) } : { caller: turn(callers, i), username: reader };
      });
    });
    filled.bytesAfter = filled.bytes();
    return filled;
  }

  /** The other people in the reader's conversations. */
  get friends(): readonly string[] {
    return this.names.slice(0, conversations);
  }

  /** Adds a person with `count` conversations of one message each. The folder must not be open. */
  async addPopular(username: string, count: number): Promise<void> {
    if (count > this.names.length) throw new Error(`there are no ${count} accounts to write to`);
    await this.with(async (filler) => {
      await filler.createAccounts([username]);
      const { caller } = await filler.login(username);
      await filler.send(count, (i) => ({ caller, username: turn(this.names, i) }));
    });
  }

  /** Opens the folder with the domain, without a server. */
  async open(): Promise<Filler> {
    const filler = new Filler(await LmdbStore.open({ folder: this.data }));
    await filler.start();
    return filler;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async with(act: (filler: Filler) => Promise<void>): Promise<void> {
    const filler = await this.open();
    try {
      await act(filler);
    } finally {
      await filler.close();
    }
  }

  private bytes(): number {
    return statSync(join(this.data, 'data.mdb')).size;
  }
}
