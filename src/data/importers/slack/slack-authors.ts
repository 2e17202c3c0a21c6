import { flagIn, isFields, keyIn, objectIn, textIn, word, type Fields } from '../source/json-values.js';
import { SourceError } from '../source/source-error.js';
import { stranger, type SourcePerson, type SourceSink } from '../source/source.js';

/** Finds the authors of messages: listed people, their bots, and those of whom only messages tell. */
export class Authors {
  private readonly listed = new Set<string>();
  private readonly bots = new Map<string, string>();
  private readonly strangers = new Map<string, SourcePerson>();

  constructor(private readonly sink: SourceSink) {}

  list(user: Fields, isElsewhere: boolean): SourcePerson {
    const key = keyIn(user, 'id');
    const profile = objectIn(user, 'profile');
    const isBot = flagIn(user, 'is_bot') || key === 'USLACKBOT';
    const isGuest = flagIn(user, 'is_restricted') || flagIn(user, 'is_ultra_restricted');
    const deactivated = flagIn(user, 'deleted');
    const administrator = ['is_admin', 'is_owner', 'is_primary_owner'].some((name) => flagIn(user, name));
    // Slack omits `is_restricted` for deactivated people, also for guests.
    const mayBeGuest = deactivated && user.is_restricted !== false && !administrator;
    const isOutsider = isElsewhere || mayBeGuest || flagIn(user, 'is_stranger');
    const realName = textIn(profile, 'real_name') || textIn(user, 'real_name');
    const hasDetails =
      ['image_original', 'phone', 'status_text'].some((name) => word(profile[name]) !== '') ||
      Object.keys(profile.fields ?? {}).length > 0;
    if (hasDetails && !isBot && !this.listed.has(key)) this.sink.omit('profiles', textIn(user, 'name'));
    this.listed.add(key);
    if (isBot) this.bots.set(textIn(profile, 'bot_id'), key);
    return {
      key,
      names: [textIn(user, 'name'), textIn(profile, 'display_name'), realName, textIn(profile, 'email'), key],
      displayName: realName || textIn(profile, 'display_name'),
      title: textIn(profile, 'title'),
      timeZone: textIn(user, 'tz'),
      mail: textIn(profile, 'email'),
      mark: '',
      kind: isBot ? 'bot' : isGuest ? 'guest' : isOutsider ? 'outsider' : 'member',
      deactivated,
      administrator,
    };
  }

  of(message: Fields): string {
    const user =
      (message.subtype === 'file_comment' && textIn(objectIn(message, 'comment'), 'user')) ||
      (message.subtype === 'huddle_thread' && textIn(objectIn(message, 'room'), 'created_by')) ||
      textIn(message, 'user');
    if (user === '') return this.botOf(message);
    const key = keyIn({ user }, 'user');
    const { user_profile: profile } = message;
    if (!this.listed.has(key) && !this.strangers.has(key) && isFields(profile))
      this.strangers.set(
        key,
        stranger(key, 'unknown', [textIn(profile, 'name'), key], textIn(profile, 'real_name')),
      );
    return key;
  }

  stranger(key: string): SourcePerson {
    if (key === 'USLACKBOT') return stranger(key, 'bot', ['slackbot'], 'Slackbot');
    return this.strangers.get(key) ?? stranger(key, 'unknown', [key], '');
  }

  private botOf(message: Fields): string {
    const id = textIn(message, 'bot_id');
    const name = textIn(message, 'username') || textIn(objectIn(message, 'bot_profile'), 'name');
    if (id === '' && name === '') throw new SourceError('"user" is missing');
    const key = (id === '' ? undefined : this.bots.get(id)) ?? `bot ${id || name}`.slice(0, 200);
    if (!this.listed.has(key) && !this.strangers.has(key))
      this.strangers.set(key, stranger(key, 'bot', [name, id], name));
    return key;
  }
}
