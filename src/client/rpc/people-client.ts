import type { Profile as ApiProfile } from '../../api/holdfast/v1/people_pb.js';
import { presences } from '../../wire/names.js';
import { decodeTime } from '../codec/decode-time.js';
import { encodePage } from '../codec/encode.js';
import type { Failover, RequestOptions } from '../transport/failover.js';
import type { Page, PageRequest, Presence, Privacy, Profile } from '../types.js';

/**
 * The API's methods for profiles, presence and privacy. They throw the same errors as the methods of
 * `ChatClient`.
 */
export class PeopleClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  constructor(calls: Failover) {
    this.#calls = calls;
  }

  /** Changes the user's own profile. Missing fields stay as they are; '' removes one. */
  async setProfile(
    request: {
      readonly displayName?: string;
      readonly status?: string;
      /** Id of one of the user's own files; empty: removes the picture. */
      readonly picture?: string;
    },
    options: RequestOptions = {},
  ): Promise<Profile> {
    const { picture, ...texts } = request;
    const query = { ...texts, ...(picture !== undefined && { pictureFileId: picture }) };
    const reply = await this.#calls.repeat(({ people }, call) => people.setProfile(query, call), options);
    return decodeProfile(reply.profile);
  }

  /** One profile for each id, in the same order; at most 200. */
  async getProfiles(
    accountIds: readonly string[],
    options: RequestOptions = {},
  ): Promise<readonly Profile[]> {
    const query = { accountIds: [...accountIds] };
    const reply = await this.#calls.repeat(({ people }, call) => people.getProfiles(query, call), options);
    return reply.profiles.map(decodeProfile);
  }

  /** Shows others that the user is active, for 5 minutes. */
  async signalPresence(options: RequestOptions = {}): Promise<void> {
    await this.#calls.repeat(({ people }, call) => people.signalPresence({}, call), options);
  }

  /**
   * Tells who is online: one state for each id, in the same order; at most 200. `active`: the user has used the client since
   * the last call. `reported`: the stream with `live` will report changes for 3 minutes.
   */
  async getPresence(
    accountIds: readonly string[],
    { active = false, ...options }: RequestOptions & { readonly active?: boolean } = {},
  ): Promise<{ readonly states: readonly Presence[]; readonly reported: boolean }> {
    const query = { accountIds: [...accountIds], active };
    const reply = await this.#calls.repeat(({ people }, call) => people.getPresence(query, call), options);
    return {
      states: reply.states.map((state) => presences.nameOf(state) ?? 'offline'),
      reported: reply.reported,
    };
  }

  /** What the user hides from others. */
  async getPrivacy(options: RequestOptions = {}): Promise<Privacy> {
    const reply = await this.#calls.repeat(({ people }, call) => people.getPrivacy({}, call), options);
    return decodePrivacy(reply);
  }

  /** Missing fields stay as they are. */
  async setPrivacy(change: Partial<Privacy>, options: RequestOptions = {}): Promise<Privacy> {
    const reply = await this.#calls.repeat(({ people }, call) => people.setPrivacy(change, call), options);
    return decodePrivacy(reply);
  }

  /**
   * Finds people by the beginnings of words in their names. An exact username comes first, then usernames
   * that begin with the text. `withinWords`: also finds names that only contain a word of the text, unless the server is
   * older. `withBots`: also finds available bots.
   */
  async find(
    request: PageRequest & {
      readonly text: string;
      readonly withinWords?: boolean;
      readonly withBots?: boolean;
    },
    options: RequestOptions = {},
  ): Promise<Page<Profile>> {
    const { text, withinWords = false, withBots = false } = request;
    const query = { text, withinWords, withBots, ...encodePage(request) };
    const reply = await this.#calls.repeat(({ people }, call) => people.findPeople(query, call), options);
    return { items: reply.profiles.map(decodeProfile), nextPageToken: reply.nextPageToken };
  }
}

function decodeProfile(profile: ApiProfile | undefined): Profile {
  if (!profile) throw new Error('the server has sent no profile');
  const { accountId, username, displayName, status, deleted, disabled, createTime, pictureFileId } = profile;
  return {
    ...{ accountId, username, displayName, status, deleted, createTime: decodeTime(createTime) },
    ...(disabled && { disabled }),
    ...(pictureFileId !== '' && { picture: pictureFileId }),
  };
}

function decodePrivacy({ privacy }: { readonly privacy?: Privacy | undefined }): Privacy {
  const { hidePresence = false, hideTyping = false, hideReading = false } = privacy ?? {};
  return { hidePresence, hideTyping, hideReading };
}
