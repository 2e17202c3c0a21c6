import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { PeopleService, type Profile as ApiProfile } from '../../api/holdfast/v1/people_pb.js';
import { presences } from '../../wire/names.js';
import { pick, pickIfSet } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { RequestOptions } from '../transport/failover.js';
import type { Page, PageRequest, Presence, Privacy, Profile, Time } from '../types.js';
import { ServiceClient } from './service-client.js';

const rpc = PeopleService.method;

/**
 * The API's methods for profiles, presence and privacy. They throw the same errors as the methods of
 * `ChatClient`.
 */
export class PeopleClient extends ServiceClient {
  /** Changes the user's own profile. Missing fields stay as they are; '' removes one. */
  async setProfile(
    request: {
      readonly displayName?: string;
      readonly status?: string;
      /** Id of one of the user's own files; empty: removes the picture. */
      readonly picture?: string;
      readonly title?: string;
      /** An IANA name; empty: hides the time zone. */
      readonly timeZone?: string;
      /** When the `status` of this request disappears. Default: never. */
      readonly statusExpireTime?: Time;
      /** The device's time zone. Only stored if the user has neither set nor hidden one. */
      readonly defaultTimeZone?: string;
    },
    options: RequestOptions = {},
  ): Promise<Profile> {
    const { picture: pictureFileId, statusExpireTime: end, ...rest } = request;
    const query = {
      ...rest,
      pictureFileId,
      ...(end !== undefined && { statusExpireTime: timestampFromMs(end) }),
    };
    return decodeProfile(requiredField((await this.repeat(rpc.setProfile, query, options)).profile));
  }

  /** One profile for each id, in the same order; at most 200. */
  async getProfiles(
    accountIds: readonly string[],
    options: RequestOptions = {},
  ): Promise<readonly Profile[]> {
    return (await this.repeat(rpc.getProfiles, { accountIds }, options)).profiles.map(decodeProfile);
  }

  /** Shows others that the user is active, for 5 minutes. */
  async signalPresence(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.signalPresence, {}, options);
  }

  /**
   * Tells who is online: one state for each id, in the same order; at most 200. `active`: the user has used the client since
   * the last call. `reported`: the stream with `live` will report changes for 3 minutes.
   */
  async getPresence(
    accountIds: readonly string[],
    { active = false, ...options }: RequestOptions & { readonly active?: boolean } = {},
  ): Promise<{ readonly states: readonly Presence[]; readonly reported: boolean }> {
    const { states, reported } = await this.repeat(rpc.getPresence, { accountIds, active }, options);
    return { states: states.map((state) => presences.nameOf(state) ?? 'offline'), reported };
  }

  /** What the user hides from others. */
  async getPrivacy(options: RequestOptions = {}): Promise<Privacy> {
    return decodePrivacy(await this.repeat(rpc.getPrivacy, {}, options));
  }

  /** Missing fields stay as they are. */
  async setPrivacy(change: Partial<Privacy>, options: RequestOptions = {}): Promise<Privacy> {
    return decodePrivacy(await this.repeat(rpc.setPrivacy, change, options));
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
    const { profiles, nextPageToken } = await this.repeat(rpc.findPeople, request, options);
    return { items: profiles.map(decodeProfile), nextPageToken };
  }
}

function decodeProfile(profile: ApiProfile): Profile {
  return {
    ...pick(profile, 'accountId', 'username', 'displayName', 'status', 'deleted', 'createTime'),
    ...pickIfSet(profile, 'disabled', 'title', 'timeZone', 'statusExpireTime'),
    ...(profile.pictureFileId !== '' && { picture: profile.pictureFileId }),
  };
}

function decodePrivacy({ privacy }: { readonly privacy?: Privacy | undefined }): Privacy {
  const { hidePresence = false, hideTyping = false, hideReading = false } = privacy ?? {};
  return { hidePresence, hideTyping, hideReading };
}
