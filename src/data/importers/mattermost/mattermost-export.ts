import type { Archive } from '../source/archive.js';
import {
  at,
  fieldsOf,
  flagIn,
  isFields,
  keyIn,
  keysIn,
  listIn,
  numberIn,
  objectIn,
  objectsIn,
  textIn,
  word,
  type Fields,
} from '../source/json-values.js';
import { SourceError } from '../source/source-error.js';
import {
  stranger,
  type Source,
  type SourceChannel,
  type SourceEmoji,
  type SourceFile,
  type SourceMessage,
  type SourcePerson,
  type SourceSink,
} from '../source/source.js';
import { textLines } from '../source/text-lines.js';
import { normalized } from '../../../platform/text/normalized.js';
import { channelKey, chatKey, personKey, rekey } from './mattermost-keys.js';
import { fromMattermostMarkup } from './mattermost-markup.js';
import { textOfPost, unknownInPost, whySkipped } from './mattermost-post.js';

/** Usernames have no space, so no person has a key that begins like this. */
const webhook = 'webhook ';
const imported = new Set(['team', 'channel', 'user', 'bot', 'direct_channel', 'post', 'direct_post']);

/** Reads Mattermost's bulk export, whose lines can come in any order. Throws SourceError. */
export async function readMattermost(archive: Archive, file: string, sink: SourceSink): Promise<Source> {
  const reader = new MattermostReader(archive, file.replace(/[^/]+$/, ''), sink);
  const size = archive.size(file) ?? 1;
  let number = 0;
  sink.use(file);
  for await (const { lines: some, bytes } of textLines(archive.stream(file))) {
    for (const line of some) {
      number += 1;
      const place = `line ${number}`;
      if (line.trim() !== '') at(place, () => reader.take(parseLine(line), place));
    }
    await sink.pause(bytes / size);
  }
  return reader.source();
}

function parseLine(line: string): Fields {
  try {
    // Files that were joined can have a byte order mark in any line.
    return fieldsOf(JSON.parse(line.trim()));
  } catch (cause) {
    throw cause instanceof SourceError
      ? cause
      : new SourceError('is not valid JSON, or is truncated', { cause });
  }
}

class MattermostReader {
  private readonly emoji: SourceEmoji[] = [];
  private readonly people: (SourcePerson & { readonly teams: readonly string[] })[] = [];
  private readonly channels = new Map<string, SourceChannel & { readonly team: string }>();
  /** Whether everybody may join, by the team's name. */
  private readonly teams = new Map<string, boolean>();
  /** By the key of the channel. */
  private readonly rosters = new Map<string, { members: string[]; moderators: string[] }>();

  constructor(
    private readonly archive: Archive,
    private readonly root: string,
    private readonly sink: SourceSink,
  ) {}

  take(line: Fields, place: string): void {
    const type = keyIn(line, 'type');
    if (type === 'version') {
      if (numberIn(line, 'version') !== 1)
        throw new SourceError("is not in version 1 of Mattermost's bulk export format");
      return;
    }
    // A line that is only counted can have any content.
    const fields = imported.has(type) ? objectIn(line, type) : {};
    if (type === 'team') this.teams.set(keyIn(fields, 'name'), isOpenTeam(fields));
    else if (type === 'channel') this.channel(fields);
    else if (type === 'emoji') this.customEmoji(line.emoji);
    else if (type === 'user' || type === 'bot') this.person(fields, type === 'bot');
    else if (type === 'direct_channel') this.chat(membersOf(fields), textIn(fields, 'header'));
    else if (type === 'post')
      this.thread(channelKey(keyIn(fields, 'team'), keyIn(fields, 'channel')), fields, place, true);
    else if (type === 'direct_post')
      this.thread(this.chat(keysIn(fields, 'channel_members'), ''), fields, place, false);
    else if (['post', 'direct_post', 'channel', 'user'].some((name) => isFields(line[name])))
      throw new SourceError(`has the type "${type}", which does not match its content`);
    else if (type === 'role' || type === 'scheme') this.sink.omit(`${type}s`, nameIn(line[type]));
    else this.sink.omit('unknown_lines', type);
  }

  source(): Source {
    const exported = new Set([...this.channels.values()].map(({ team }) => team).filter(Boolean));
    const hasTeams = exported.size > 1;
    // Who has left a team, or was removed from it, keeps an account that can't read the team's public channels.
    const people = this.people.map(({ teams, ...person }): SourcePerson => {
      const isInside =
        person.administrator || teams.some((team) => exported.size === 0 || exported.has(team));
      return person.kind === 'member' && !isInside ? { ...person, kind: 'outsider' } : person;
    });
    const channels = [...this.channels.values()].map((channel): SourceChannel => {
      const { team, name, title, kind } = channel;
      const whole = { ...channel, ...this.rosters.get(channel.key) };
      if (!hasTeams || kind === 'chat') return whole;
      // What was public only within a closed team does not become public to the other teams.
      const isPublic = kind === 'public' && this.teams.get(team) === true;
      return {
        ...whole,
        name: `${team}-${name}`,
        title: `${title} (${team})`,
        kind: isPublic ? 'public' : 'private',
      };
    });
    return {
      program: 'Mattermost',
      people,
      channels,
      rekey,
      emoji: this.emoji,
      stranger: (key) => {
        const name = key.slice(webhook.length);
        return key.startsWith(webhook)
          ? stranger(key, 'bot', [name], name)
          : stranger(key, 'unknown', [key], '');
      },
      convert: (text, names, channel) => {
        const { team: own = '' } = this.channels.get(channel) ?? {};
        const team = own || (hasTeams ? '' : [...this.teams.keys()][0]);
        return fromMattermostMarkup(text, {
          ...names,
          group: (name) => names.group(channelKey(team ?? '', name)),
        });
      },
    };
  }

  /** An emoji without its picture is only counted. */
  private customEmoji(value: unknown): void {
    const { name, image }: Fields = isFields(value) ? value : {};
    const path = typeof image === 'string' ? this.file(image).path : undefined;
    this.sink.use(path ?? '');
    if (typeof name === 'string' && path !== undefined) this.emoji.push({ name, path });
    else this.sink.omit('emoji_missing', nameIn(value));
  }

  private channel(fields: Fields): void {
    const [team, name] = [keyIn(fields, 'team'), keyIn(fields, 'name')];
    const key = channelKey(team, name);
    this.channels.set(key, {
      key,
      team,
      name,
      createTime: 0,
      creator: '',
      members: [],
      moderators: [],
      kind: textIn(fields, 'type') === 'O' ? 'public' : 'private',
      title: textIn(fields, 'display_name') || name,
      topic: [textIn(fields, 'header'), textIn(fields, 'purpose')].filter(Boolean).join(' · '),
      archived: numberIn(fields, 'deleted_at') > 0,
    });
  }

  /** Returns the key. */
  private chat(names: readonly string[], topic: string): string {
    const members = [...new Set(names.map(personKey))].sort();
    // Mattermost exports some chats without their members. Nobody may read them, and the report counts their messages.
    const key = members.length === 0 ? 'chats without members' : chatKey(members);
    if (topic !== '' && members.length <= 2) this.sink.omit('direct_topics', members.join(', '));
    if (topic !== '' || !this.channels.has(key)) {
      const nothing = {
        team: '',
        name: '',
        title: '',
        createTime: 0,
        creator: '',
        archived: false,
        moderators: [],
      };
      this.channels.set(key, { ...nothing, key, kind: 'chat', topic, members });
    }
    return key;
  }

  private person(fields: Fields, isBot: boolean): void {
    const name = keyIn(fields, 'username');
    const key = personKey(name);
    const roles = textIn(fields, 'roles').split(' ');
    const fullName = `${textIn(fields, 'first_name')} ${textIn(fields, 'last_name')}`.trim();
    const mail = textIn(fields, 'email').trim();
    if (word(fields.profile_image) !== '' || isFields(fields.custom_status)) this.sink.omit('profiles', name);
    if (word(fields.profile_image) !== '') this.sink.use(this.file(word(fields.profile_image)).path ?? '');
    this.people.push({
      key,
      mail,
      names: [name, mail],
      mark: mail.toLowerCase(),
      displayName: textIn(fields, 'display_name') || fullName || textIn(fields, 'nickname'),
      title: textIn(fields, 'position'),
      kind: isBot ? 'bot' : roles.includes('system_guest') ? 'guest' : 'member',
      deactivated: numberIn(fields, 'delete_at') > 0,
      administrator: roles.includes('system_admin'),
      teams: objectsIn(fields, 'teams').map((team) => textIn(team, 'name')),
    });
    for (const team of objectsIn(fields, 'teams')) {
      for (const membership of objectsIn(team, 'channels')) {
        const channel = channelKey(keyIn(team, 'name'), keyIn(membership, 'name'));
        const roster = this.rosters.get(channel) ?? { members: [], moderators: [] };
        this.rosters.set(channel, roster);
        roster.members.push(key);
        if (textIn(membership, 'roles').split(' ').includes('channel_admin')) roster.moderators.push(key);
      }
    }
  }

  /** `hasWebhooks`: a webhook can be an author here. */
  private thread(channel: string, post: Fields, place: string, hasWebhooks: boolean): void {
    let root: SourceMessage | undefined;
    const replies = listIn(post, 'replies');
    const thread = replies.length > 0 ? place : undefined;
    for (const [i, entry] of [post, ...replies].entries()) {
      try {
        const fields = fieldsOf(entry);
        const own = { ...this.message(fields, hasWebhooks), thread };
        const message = root ? { ...own, root: root.key, time: Math.max(own.time, root.time) } : own;
        root ??= message;
        const why = whySkipped(fields, message);
        if (why) this.sink.skip(channel, message, why, { name: textIn(fields, 'type') });
        else this.sink.message(channel, message);
        for (const type of why ? [] : unknownInPost(fields)) this.sink.omit('unknown_parts', type);
      } catch (error) {
        if (!(error instanceof SourceError)) throw error;
        this.sink.skip(channel, {}, 'damaged', {
          place: `${place}${i > 0 ? `, reply ${i}` : ''}: ${error.message}`,
        });
      }
    }
  }

  private message(post: Fields, hasWebhooks: boolean): SourceMessage {
    const user = personKey(keyIn(post, 'user'));
    const time = Math.floor(numberIn(post, 'create_at'));
    // A time in seconds would be in January 1970.
    if (time < 1e11 || !Number.isSafeInteger(time * 1_000))
      throw new SourceError('"create_at" is not a time in milliseconds');
    const props = isFields(post.props) ? post.props : {};
    const { override_username: shownAs } = props;
    const isWebhook =
      hasWebhooks &&
      props.from_webhook === 'true' &&
      typeof shownAs === 'string' &&
      ![user, ''].includes(personKey(shownAs));
    const byName = new Map<string, string[]>();
    for (const reaction of objectsIn(post, 'reactions')) {
      const name = textIn(reaction, 'emoji_name');
      const people = byName.get(name) ?? [];
      byName.set(name, people);
      people.push(personKey(keyIn(reaction, 'user')));
    }
    const files = objectsIn(post, 'attachments').map((one) => this.file(textIn(one, 'path')));
    if (Array.isArray(post.flagged_by))
      for (const name of post.flagged_by) this.sink.omit('saved', word(name));
    return {
      key: `${time} ${user}`,
      author: isWebhook ? webhook + shownAs.slice(0, 100) : user,
      time: time * 1_000,
      text: textOfPost(post),
      editTime: Math.floor(numberIn(post, 'edit_at')) || undefined,
      pinned: flagIn(post, 'is_pinned') || undefined,
      reactions: byName.size > 0 ? [...byName].map(([name, people]) => ({ name, people })) : undefined,
      files: files.length > 0 ? files : undefined,
    };
  }

  private file(written: string): SourceFile {
    const key = normalized(written).replaceAll('\\', '/');
    const paths = [`${this.root}data/${key}`, this.root + key];
    const path = paths.find((one) => this.archive.size(one) !== undefined);
    return { key: key.slice(-500), name: key.split('/').at(-1) ?? '', path };
  }
}

function nameIn(value: unknown): string {
  return isFields(value) ? word(value.name) : '';
}

function membersOf(chat: Fields): readonly string[] {
  const participants = objectsIn(chat, 'participants').map((one) => keyIn(one, 'username'));
  return participants.length > 0 ? participants : keysIn(chat, 'members');
}

/** Mattermost gives every new team the type `O`. Only `allow_open_invite` lets people join without an invitation. */
function isOpenTeam(team: Fields): boolean {
  return textIn(team, 'type') === 'O' && team.allow_open_invite === true;
}
