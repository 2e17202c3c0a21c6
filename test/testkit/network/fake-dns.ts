import { AddressBook, type NamesLogger } from '../../../src/cluster/names/address-book.js';
import { temporaryFolder } from '../temporary-folder.js';

/** A resolver and a folder for address books. */
export class FakeDns {
  state: 'answer' | 'refuse' | 'silent' = 'answer';
  /** The lookups that began while it was silent. */
  readonly waiting: (() => void)[] = [];
  readonly log: string[] = [];
  readonly logger: NamesLogger = {
    info: (_, message) => void this.log.push(`info: ${message}`),
    warn: (_, message) => void this.log.push(`warn: ${message}`),
  };

  private constructor(
    readonly folder: string,
    readonly names: Record<string, string[]>,
  ) {}

  static async create(names: Record<string, string[]>): Promise<FakeDns> {
    return new FakeDns(await temporaryFolder(), names);
  }

  async readBook(): Promise<AddressBook> {
    const resolve = async (name: string) => this.resolve(name);
    return AddressBook.read(this.folder, { resolve, logger: this.logger, timeout: 20 });
  }

  /** A book that knows all the names. */
  async fillBook(): Promise<AddressBook> {
    const book = await this.readBook();
    await book.refresh(Object.keys(this.names));
    await book.save();
    return book;
  }

  /** Lets the waiting lookups go on. */
  release(): void {
    for (const resume of this.waiting.splice(0)) resume();
  }

  private async resolve(name: string): Promise<string[]> {
    if (this.state === 'silent') await new Promise<void>((resume) => this.waiting.push(resume));
    const addresses = this.state === 'refuse' ? undefined : this.names[name];
    if (addresses) return addresses;
    throw Object.assign(new Error(`no address for ${name}`), {
      code: this.state === 'refuse' ? 'EAI_AGAIN' : 'ENOTFOUND',
    });
  }
}
