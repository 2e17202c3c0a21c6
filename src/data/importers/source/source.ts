// What the readers make of the exports of other chats. People are named by their keys.
import type { EmojiNames } from '../../../model/slack/emoji-names.js';
import type { Omitted } from './omissions.js';

export type SourcePerson = {
  readonly key: string;
  /** What the person is called, best for a username first. */
  readonly names: readonly string[];
  readonly displayName: string;
  readonly title?: string;
  /** An IANA name. */
  readonly timeZone?: string;
  readonly mail: string;
  /** Tells two people apart whose keys are the same, because the keys are names. */
  readonly mark: string;
  /**
   * 'outsider': listed, but the export does not show that the person could read its public channels.
   * 'unknown': wrote or reacted, but the export does not list the person.
   */
  readonly kind: 'member' | 'guest' | 'outsider' | 'bot' | 'unknown';
  readonly deactivated: boolean;
  readonly administrator: boolean;
};

export type SourceChannel = {
  readonly key: string;
  /** 'chat': some people without a name for their conversation. */
  readonly kind: 'public' | 'private' | 'chat';
  /** For the handle. */
  readonly name: string;
  readonly title: string;
  readonly topic: string;
  /** Milliseconds since 1970; 0: unknown. */
  readonly createTime: number;
  readonly creator: string;
  readonly archived: boolean;
  readonly members: readonly string[];
  readonly moderators: readonly string[];
};

export type SourceFile = {
  readonly key: string;
  readonly name: string;
  /** Where the content is in the export. */
  readonly path?: string | undefined;
  /** Where the other chat has it, and its size there. The address can contain a secret. */
  readonly address?: string | undefined;
  readonly size?: number | undefined;
  /** The other chat does not have it any more. */
  readonly gone?: boolean | undefined;
};

/** `unnamed`: further people who have reacted. */
export type SourceReaction = {
  readonly name: string;
  readonly people: readonly string[];
  readonly unnamed?: number | undefined;
};

export type SourceMessage = {
  /** The same in each export, and different for each message of a channel, or for each text. */
  readonly key: string;
  readonly author: string;
  /** Microseconds since 1970. */
  readonly time: number;
  /** In the other chat's markup. */
  readonly text: string;
  /** Milliseconds since 1970. */
  readonly editTime?: number | undefined;
  /** The key of the first message of its thread. */
  readonly root?: string | undefined;
  /** Where messages can share a key: the same for all messages of one thread, and only within one export. */
  readonly thread?: string | undefined;
  readonly alsoToGroup?: boolean | undefined;
  readonly pinned?: boolean | undefined;
  /** Only its answers are left. */
  readonly deleted?: boolean | undefined;
  readonly reactions?: readonly SourceReaction[] | undefined;
  readonly files?: readonly SourceFile[] | undefined;
};

/** Takes what a reader finds, in any order. `channel`: a key. */
export interface SourceSink {
  message(channel: string, message: SourceMessage): void;
  /** `name`: the kind of message. `place`: where it is in the export, for what is damaged. */
  skip(
    channel: string,
    message: Pick<SourceMessage, 'reactions' | 'files' | 'pinned'>,
    why: 'notice' | 'edit_log' | 'unsupported' | 'damaged',
    which: { readonly name?: string; readonly place?: string },
  ): void;
  /** Call this with each file of the export that is accounted for, except the files of messages. */
  use(path: string): void;
  /** Anything else that is not imported. */
  omit(why: Omitted, name?: string): void;
  /** Lets other work run. `part`: how much has been read, from 0 to 1. */
  pause(part: number): Promise<void>;
}

/** What names in texts are here. */
export type Names = {
  readonly person: (key: string) => string | undefined;
  readonly group: (key: string) => string | undefined;
  readonly emoji: EmojiNames;
};

/** The keys under which renamed people were imported, by their present keys. */
export type FormerKeys = ReadonlyMap<string, readonly string[]>;

/** A custom emoji, and the path of its picture in the archive. */
export type SourceEmoji = { readonly name: string; readonly path: string };

export type Source = {
  readonly program: 'Slack' | 'Mattermost';
  /** Sentences for the report about the export as a whole. */
  readonly notes?: readonly string[];
  readonly people: readonly SourcePerson[];
  readonly channels: readonly SourceChannel[];
  readonly emoji?: readonly SourceEmoji[];
  /** Only where keys are made of usernames: the keys that a message or a chat of renamed people can have had. */
  readonly rekey?:
    | {
        readonly message: (key: string, former: FormerKeys) => readonly string[];
        readonly chat: (members: readonly string[], former: FormerKeys) => readonly string[];
      }
    | undefined;
  /** Whether a key that is not among `channels` stands for the comments on a file. */
  readonly isFileComments?: (key: string) => boolean;
  /** What is known of somebody who is not among `people`. */
  readonly stranger: (key: string) => SourcePerson;
  /** Turns a text of a channel into Holdfast's markup. */
  readonly convert: (text: string, names: Names, channel: string) => string;
};

export function stranger(
  key: string,
  kind: 'bot' | 'unknown',
  names: readonly string[],
  displayName: string,
): SourcePerson {
  return { key, names, displayName, mail: '', mark: '', kind, deactivated: true, administrator: false };
}
