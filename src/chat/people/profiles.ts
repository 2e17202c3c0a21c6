import type { Caller, Page, PageRequest, Profile } from '../context/types.js';

/** `withinWords`: also finds names that only contain a word of the text. `withBots`: also available bots. */
export type PeopleRequest = PageRequest & {
  readonly text: string;
  readonly withinWords?: boolean;
  readonly withBots?: boolean;
};

/** What people show beside their usernames: a display name and a status. */
export interface Profiles {
  /**
   * Undefined fields stay as they are; '' removes one. Throws UPGRADE_UNFINISHED, or an error about the text.
   */
  set(
    caller: Caller,
    request: {
      readonly displayName?: string | undefined;
      readonly status?: string | undefined;
      /** Id of one of the caller's own files. */
      readonly picture?: string | undefined;
    },
  ): Promise<Profile>;
  /** One profile for each id, in the same order. Throws PROFILES_TOO_MANY. */
  get(accountIds: readonly string[]): Promise<readonly Profile[]>;
  /** Finds people by the beginnings of words in their names. Throws SEARCH_TEXT_TOO_LONG. */
  find(request: PeopleRequest): Promise<Page<Profile>>;
}
