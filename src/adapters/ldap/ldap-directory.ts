import { isUtf8 } from 'node:buffer';
import {
  AndFilter,
  ConstraintViolationError,
  EqualityFilter,
  FilterParser,
  InappropriateAuthError,
  InvalidCredentialsError,
  NoSuchObjectError,
  OrFilter,
  ResultCodeError,
  UnavailableError,
  UnwillingToPerformError,
  type Client,
  type Entry,
  type Filter,
} from 'ldapts';
import type { DirectoryPerson } from '../../chat/auth/sessions/login-sources.js';
import { Semaphore } from '../../chat/concurrency/semaphore.js';
import {
  DirectoryError,
  type Directory,
} from '../../features/identity/single-sign-on/identities/directory.js';
import { normalized } from '../../platform/text/normalized.js';
import { isClosed, statusAttributes } from './account-status.js';
import { isPassword, withDirectory } from './ldap-connection.js';
import { groupsOf } from './ldap-groups.js';
import type { LdapSettings } from './ldap-settings.js';
import { buffersOf, valuesOf } from './ldap-values.js';

/** People asked about at once. Directories answer with 500 entries or more. */
const together = 50;
const longestName = 256;
/** Entries with the same username that are read. All but one must be closed. */
const maxNamesakes = 10;
/** Begins the subject of an id that is no text, such as `objectSid`. Subjects of texts have no capitals. */
const bytesMark = 'HEX:';
/** Connections for logins, and logins that wait for one. */
const atOnce = 8;
const mostWaiting = 100;

/** Answers that mean a wrong password, also for entries without one and for locked ones. */
const refusals = [
  InvalidCredentialsError,
  InappropriateAuthError,
  NoSuchObjectError,
  ConstraintViolationError,
  // FreeIPA and 389 Directory Server, for locked and inactive accounts.
  UnwillingToPerformError,
];

/**
 * Asks a directory over LDAP. What people type only ever stands in values of filters, which are sent apart from the filter's
 * structure. Referrals to other servers are not followed, since those would get the passwords.
 */
export class LdapDirectory implements Directory {
  readonly name: string;
  readonly rules: Directory['rules'];
  readonly newAccounts: boolean;
  readonly mostLeavers: number;
  private readonly filter: Filter;
  private readonly gate = new Semaphore(atOnce);

  constructor(
    private readonly settings: LdapSettings,
    /** Milliseconds since 1970, by which accounts expire. */
    private readonly now: () => number = Date.now,
  ) {
    const { name, rules, newAccounts, mostLeavers, filter } = settings;
    this.name = name;
    this.rules = rules;
    this.newAccounts = newAccounts;
    this.mostLeavers = mostLeavers;
    this.filter = FilterParser.parseString(withLetters(strict(filter)));
  }

  async prove(name: string, password: string): Promise<DirectoryPerson | undefined> {
    if (name === '' || name.length > longestName || !isPassword(password)) return undefined;
    const { attributes } = this.settings;
    // A flood of logins must not reach the directory.
    if (this.gate.waiting >= mostWaiting) throw new DirectoryError('too many people are signing in at once');
    return this.gate.run(async () =>
      withDirectory(this.settings, 2, async (client) => {
        const isNamed = new EqualityFilter({ attribute: attributes.username, value: name });
        const named = await this.search(client, isNamed, maxNamesakes);
        const found = this.openAmong(named);
        const [entry] = found;
        if (!entry) return undefined;
        if (found.length > 1 || named.length === maxNamesakes)
          throw new DirectoryError(`more than one LDAP entry has the same ${attributes.username}`);
        // Directories ignore spaces and the width of letters. Wrong passwords are counted by name, so only one spelling counts.
        const spellings = valuesOf(entry, attributes.username).map((one) =>
          normalized(one.trim()).toLowerCase(),
        );
        if (spellings.length === 0)
          throw new DirectoryError(
            `the LDAP entry has no ${attributes.username} attribute. Check the attribute's spelling, and that the service account can read it.`,
          );
        if (!spellings.includes(name.toLowerCase())) return undefined;
        const person = this.personOf(entry);
        // Read as the service's own account, because people may not see their groups.
        const groups = await groupsOf(client, this.settings, entry);
        try {
          await client.bind(entry.dn, password);
        } catch (error) {
          if (refusals.some((kind) => error instanceof kind)) return undefined;
          throw error;
        }
        return { ...person, groups };
      }),
    );
  }

  async present(subjects: readonly string[]): Promise<ReadonlySet<string>> {
    const found = new Set<string>();
    if (subjects.length === 0) return found;
    await withDirectory(this.settings, 6, async (client) => {
      for (let at = 0; at < subjects.length; at += together) {
        const filters = subjects.slice(at, at + together).map((subject) => this.isSubject(subject));
        const entries = await this.search(client, new OrFilter({ filters }));
        for (const entry of this.openAmong(entries)) found.add(this.subjectOf(entry));
      }
    });
    return found;
  }

  async groups(subjects: readonly string[]): Promise<ReadonlyMap<string, readonly string[]>> {
    const found = new Map<string, readonly string[]>();
    if (subjects.length === 0) return found;
    await withDirectory(this.settings, 6, async (client) => {
      const filters = subjects.map((subject) => this.isSubject(subject));
      for (const entry of await this.search(client, new OrFilter({ filters }))) {
        const groups = await groupsOf(client, this.settings, entry);
        if (groups) found.set(this.subjectOf(entry), groups);
      }
    });
    return found;
  }

  async hasPeople(): Promise<boolean> {
    return withDirectory(
      this.settings,
      2,
      async (client) => (await this.search(client, undefined, 1)).length > 0,
    );
  }

  async probeOutage(): Promise<boolean> {
    const { bindDn, password = '' } = this.settings;
    // Mistakes on this side, such as no password or an unreadable `ca` file, say nothing about the directory.
    if (bindDn !== undefined && !isPassword(password)) return false;
    try {
      await this.hasPeople();
      return false;
    } catch (error) {
      const cause = error instanceof Error ? error.cause : undefined;
      if (cause instanceof ResultCodeError) return cause instanceof UnavailableError;
      return !(cause instanceof Error && 'path' in cause);
    }
  }

  /** `limit`: more are left out. Without it, an answer that is not complete is an error. */
  private async search(client: Client, also: Filter | undefined, limit?: number): Promise<readonly Entry[]> {
    const { base, attributes } = this.settings;
    const { id, username, displayName, groups } = attributes;
    const { searchEntries } = await client.search(base, {
      scope: 'sub',
      filter: also ? new AndFilter({ filters: [this.filter, also] }) : this.filter,
      attributes: [...new Set([id, username, displayName, groups, 'uid', ...statusAttributes])],
      // Directories may return names of attributes in their own spelling.
      explicitBufferAttributes: [id, 'objectGUID', 'entryUUID'],
      ...(limit !== undefined && { sizeLimit: limit }),
    });
    return searchEntries;
  }

  private openAmong(entries: readonly Entry[]): readonly Entry[] {
    return entries.filter((entry) => !isClosed(entry, this.now()));
  }

  private personOf(entry: Entry): Omit<DirectoryPerson, 'groups'> {
    const { username, displayName } = this.settings.attributes;
    return {
      subject: this.subjectOf(entry),
      name: valuesOf(entry, username)[0] ?? '',
      displayName: valuesOf(entry, displayName)[0] ?? '',
    };
  }

  private subjectOf(entry: Entry): string {
    const { id } = this.settings.attributes;
    const [value] = buffersOf(entry, id);
    if (!value || value.length === 0)
      throw new DirectoryError(
        `the LDAP entry has no ${id} attribute. Check that the service account can read it.`,
      );
    if (isGuid(id)) return value.toString('hex');
    // Different bytes must not become the same text.
    const isText = isUtf8(value) && !/\p{Cc}/u.test(value.toString());
    return isText ? value.toString().toLowerCase() : bytesMark + value.toString('hex');
  }

  private isSubject(subject: string): Filter {
    const { id } = this.settings.attributes;
    const isBytes = isGuid(id) || subject.startsWith(bytesMark);
    const value = isBytes ? Buffer.from(subject.replace(bytesMark, ''), 'hex') : subject;
    return new EqualityFilter({ attribute: id, value });
  }
}

/** Filters can have letters as escaped bytes of UTF-8 (RFC 4515). The library would take each byte for a letter. */
function withLetters(filter: string): string {
  return filter.replace(/(?:\\[89a-f][\da-f])+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('\\', ''), 'hex').toString(),
  );
}

/** Active Directory also takes spaces between the parts of a filter, and `(!a=b)`. The library does not. */
function strict(filter: string): string {
  return filter
    .replace(/(\)|\(\s*[&|!]?)\s*/g, (sign) => sign.replace(/\s/g, ''))
    .replace(/\(!([^()]+)\)/g, '(!($1))');
}

/** Active Directory has 16 bytes where others have text. */
function isGuid(attribute: string): boolean {
  return attribute.toLowerCase() === 'objectguid';
}
