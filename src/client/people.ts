import { Observable } from './async/observable.js';
import { withTimeout } from './async/timeout.js';
import type { ChatClient } from './chat-client.js';
import { ClientError } from './client-error.js';
import type { Person } from './display-text/people-text.js';
import { serverClock } from './transport/server-clock.js';
import type { Account, Conversation, Message, Page, Profile, Time } from './types.js';

type Known = { readonly profile: Profile; readonly since: number };

/** Milliseconds after which the profiles of all people that are still shown are loaded again, together. */
const fresh = 50_000;
/** Milliseconds after a failed request until the next one. */
const pause = 10_000;
/** Maximum time in milliseconds for which a list waits for the names in it. */
const patience = 300;
/** Maximum number of ids per request. */
const most = 200;
/** Maximum number of cached profiles. The oldest ones are removed. */
const remembered = 5_000;

const shownFields = [
  'displayName',
  'status',
  'statusExpireTime',
  'picture',
  'title',
  'timeZone',
  'disabled',
] as const;

/**
 * The display names of people, for user interfaces. Methods return at once what is known, and load missing or
 * old profiles in the background, many at a time. `subscribe` reports changes. Until a name is loaded, the
 * username is used.
 */
export class People {
  private readonly view = new Observable(() => ({}));
  readonly subscribe = this.view.subscribe;
  /** A new object after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private readonly profiles = new Map<string, Known>();
  /** Account ids by username in lower case. */
  private readonly ids = new Map<string, string>();
  /** Display names that several people have, in lower case; undefined until it is calculated. */
  private shared: ReadonlySet<string> | undefined;
  private readonly wanted = new Set<string>();
  /** Usernames for which a profile was requested. */
  private readonly looked = new Set<string>();
  private asking: Promise<void> | undefined;
  private pausedUntil = 0;
  private isFollowing = false;
  /** The end of a status that a timer is waiting for. */
  private nextEnd = Infinity;

  constructor(
    private readonly client: Pick<ChatClient, 'people' | 'getAccount' | 'clock'>,
    readonly signal: AbortSignal,
  ) {}

  /** The cached profile of an account. */
  of(accountId: string): Profile | undefined {
    const known = this.profiles.get(accountId);
    if (!known || known.since + fresh < this.client.clock.now()) this.want(accountId);
    return known && this.withCurrentStatus(known);
  }

  /** The cached profile of a username. */
  called(username: string): Profile | undefined {
    const id = this.ids.get(username.toLowerCase());
    if (id === undefined) void this.look(username.toLowerCase());
    return id === undefined ? undefined : this.of(id);
  }

  /**
   * The display name, or else the username. If several people have the same display name, the username is
   * added.
   */
  readonly nameOf = (person: Person | string): string => {
    const isName = typeof person === 'string';
    const username = isName ? person : person.username;
    const { displayName = '' } = (isName ? this.called(person) : this.of(person.accountId)) ?? {};
    if (displayName === '') return username;
    this.shared ??= this.findShared();
    return this.shared.has(displayName.toLowerCase()) ? `${displayName} (@${username})` : displayName;
  };

  /** The display name alone, for places that show the username next to it. */
  plainName(username: string): string {
    const { displayName = '' } = this.called(username) ?? {};
    return displayName === '' ? username : displayName;
  }

  /** The display name with the username, for places where a confusion would do harm. */
  fullName(username: string): string {
    const name = this.plainName(username);
    return name === username ? name : `${name} (@${username})`;
  }

  /**
   * Delays a page until the names of its people are loaded, so that names don't change on the screen. Waits
   * at most `patience`.
   */
  async with<T>(asked: Promise<Page<T>>, peopleIn: (item: T) => readonly string[]): Promise<Page<T>> {
    const page = await asked;
    const isNew = (id: string) => id !== '' && !this.profiles.has(id);
    page.items.flatMap(peopleIn).filter(isNew).forEach(this.want);
    const { asking, signal } = this;
    if (asking)
      await withTimeout(this.client.clock, patience, signal, async () => asking).catch(() => undefined);
    return page;
  }

  /** What is known of these accounts, without loading anything. */
  known(accountIds: Iterable<string>): readonly Profile[] {
    return [...new Set(accountIds)].flatMap((id) => this.profiles.get(id)?.profile ?? []);
  }

  /** Adds profiles that were loaded by other code. */
  learn(profiles: readonly Profile[]): void {
    const since = this.client.clock.now();
    let isNews = false;
    for (const profile of profiles) {
      const { accountId, username } = profile;
      const before = this.profiles.get(accountId)?.profile;
      isNews ||= shownFields.some((field) => (profile[field] ?? '') !== (before?.[field] ?? ''));
      this.profiles.delete(accountId);
      this.profiles.set(accountId, { profile, since });
      if (username !== '') this.ids.set(username.toLowerCase(), accountId);
    }
    for (const [id, { profile }] of this.profiles) {
      if (this.profiles.size <= remembered) break;
      this.profiles.delete(id);
      this.ids.delete(profile.username.toLowerCase());
    }
    this.shared = undefined;
    void this.follow();
    if (isNews) this.view.changed();
  }

  /**
   * Loads the profiles again. Call this after each reconnect, because changes may have been missed and
   * another server may be newer.
   */
  refresh(): void {
    this.pausedUntil = 0;
    this.looked.clear();
    this.expire();
  }

  /** Reports a change, so that whatever is shown asks for its names again. Names that nobody shows cost nothing. */
  private expire(): void {
    for (const [id, { profile }] of this.profiles) this.profiles.set(id, { profile, since: -Infinity });
    this.view.changed();
  }

  /** Removes a status when it expires, also while no server can be asked. */
  private withCurrentStatus({ profile, since }: Known): Profile {
    if (profile.statusExpireTime === undefined) return profile;
    const { statusExpireTime: end, ...rest } = profile;
    const left = end - (this.client.clock.time() - serverClock.getError());
    if (left > 0) {
      // A later end needs no timer yet, because `follow` makes everything that is shown ask again.
      if (left < 2 * fresh && end < this.nextEnd) void this.reportEnd(end, left);
      return profile;
    }
    const without = { ...rest, status: '' };
    this.profiles.set(profile.accountId, { profile: without, since });
    return without;
  }

  private async reportEnd(end: Time, left: number): Promise<void> {
    this.nextEnd = end;
    await this.client.clock.wait(left, this.signal);
    if (this.signal.aborted) return;
    this.nextEnd = Infinity;
    this.view.changed();
  }

  private async follow(): Promise<void> {
    if (this.isFollowing) return;
    this.isFollowing = true;
    await this.client.clock.wait(fresh, this.signal);
    this.isFollowing = false;
    if (!this.signal.aborted) this.expire();
  }

  private readonly want = (accountId: string): void => {
    if (accountId === '' || this.client.clock.now() < this.pausedUntil) return;
    this.wanted.add(accountId);
    this.asking ??= this.ask();
  };

  private async look(username: string): Promise<void> {
    if (username === '' || this.looked.has(username) || this.client.clock.now() < this.pausedUntil) return;
    this.looked.add(username);
    // Other parts of the screen often ask for the same person by id, and those requests are combined.
    await Promise.resolve();
    await this.asking;
    if (this.ids.has(username)) return;
    try {
      this.learn([profileOf(await this.client.getAccount(username, this))]);
    } catch {
      // The name does not exist, or could not be loaded. It is not important enough to try again.
    }
  }

  private async ask(): Promise<void> {
    const { client, signal, wanted } = this;
    // Wait until everything is drawn, and then load all names with one request.
    await Promise.resolve();
    while (wanted.size > 0) {
      const ids = [...wanted].slice(0, most);
      try {
        this.learn(await client.people.getProfiles(ids, { signal }));
      } catch (error) {
        if (!signal.aborted && !(error instanceof ClientError)) throw error;
        this.pausedUntil = signal.aborted ? Infinity : client.clock.now() + pause;
        wanted.clear();
      }
      for (const id of ids) wanted.delete(id);
    }
    // In the same turn as the last check above, so that no name is missed in between.
    this.asking = undefined;
    // Also after a failure.
    void this.follow();
  }

  private findShared(): ReadonlySet<string> {
    const names = new Set<string>();
    const shared = new Set<string>();
    for (const { profile } of this.profiles.values()) {
      const name = (profile.displayName || profile.username).toLowerCase();
      if (names.has(name)) shared.add(name);
      names.add(name);
    }
    return shared;
  }
}

export function profileOf({ id, displayName = '', status = '', ...rest }: Account): Profile {
  return { ...rest, accountId: id, displayName, status, deleted: false };
}

/** Account ids of the people whom a line in the list of conversations names. */
export function peopleInConversation({ group, members, lastMessage }: Conversation): readonly string[] {
  if (!group) return members.map(({ accountId }) => accountId);
  return lastMessage ? peopleInMessage(lastMessage) : [];
}

export function peopleInMessage({ senderId, event, mentions = [] }: Message): readonly string[] {
  const named = [...(event?.members ?? []), ...mentions.filter(({ everyone }) => !everyone)];
  return [senderId, ...named.map(({ accountId }) => accountId)];
}
