import { dateText } from '../../model/slack/mrkdwn.js';
import { addName, type Named } from './source/omissions.js';
import type { SourceMessage } from './source/source.js';

export const countedKinds = ['messages', 'reactions', 'files', 'pins', 'members'] as const;
export type Counted = (typeof countedKinds)[number];

/**
 * Why something is left out. The names are in the output of --json. A dry run opens no files, so it never finds
 * `file_refused` or a `damaged` file.
 */
export const whyLeftOut = {
  notice: 'system notices, such as "joined the channel"',
  edit_log: "entries in Slack's log of edits and deletions",
  unsupported: 'made by an app or plugin, with no text that Holdfast can show',
  damaged: 'could not be read',
  twice: 'duplicated in the export',
  empty: 'no text and no remaining files',
  future: 'dated in the future',
  too_long: 'longer than 300 kB',
  account_deleted: 'from people whose Holdfast accounts were deleted',
  outsider: 'from someone who is not part of this direct message',
  with_message: 'on messages that were skipped or deleted',
  custom_emoji: 'with a custom emoji that is not in the export or was skipped',
  unnamed: 'from people who are not identified in the export',
  too_many: 'over the limit for a message or conversation',
  file_gone: 'deleted or hidden before the export',
  file_missing: 'not in the export',
  file_not_fetched: 'not in the export (add --download to fetch them)',
  file_elsewhere: 'hosted on a server that --download does not allow',
  file_refused: 'the download was refused (the links may have expired)',
  file_unreachable: 'their server did not respond (import the export again to add them)',
  file_too_large: "over this server's file size limit",
  message_there: 'can no longer be added to messages that were imported earlier',
  unlisted: 'in a channel that the export does not list, so its permissions are unknown',
  file_comments: 'comments on a canvas or a list, which are not imported',
  open_here: 'private in the export but public in Holdfast (make the channel private, then import again)',
  others_here:
    'private in the export, but the Holdfast channel has only former members (ask one of them to add a current member)',
  other_history: 'new to a channel that has older history (its members can add them)',
  nobody: 'in a conversation with no members',
  closed: 'in a conversation that was deleted or closed in Holdfast',
  archived_here: 'new in a channel that is archived in Holdfast (reopen it, then import again)',
  gone: 'already left or were removed in Holdfast',
  full: 'already in the maximum number of channels',
} as const;
export type Why = keyof typeof whyLeftOut;

/** Why a whole conversation is left out. The names are in the output of --json. */
export const whyConversationLeftOut = {
  no_messages: 'it is a direct message with no messages to import',
  unlisted: 'the export does not list it, so its permissions are unknown',
  nobody: 'it has no members',
  closed: "it was deleted or closed in Holdfast, or one of its two participants' accounts was deleted",
  file_comments: whyLeftOut.file_comments,
  open_here: whyLeftOut.open_here,
  others_here: whyLeftOut.others_here,
} as const;
export type Refusal = keyof typeof whyConversationLeftOut & Why;

/** `inFile` is counted while the export is read, the others while it is imported. They add up. */
export type Count = { inFile: number; added: number; there: number; leftOut: number };

/**
 * `places`: where the first ones are in the export, for what is damaged. `names`: of files, emoji and kinds of notices, or
 * the times of messages.
 */
export type LeftOut = Named & { readonly kind: Counted; readonly why: Why; readonly places: string[] };

/** Which thing is left out. */
export type Which = { readonly name?: string | undefined; readonly place?: string | undefined };

type Extras = Pick<SourceMessage, 'reactions' | 'files' | 'pinned'>;

const mostPlaces = 5;

/** What has become of everything in one conversation. */
export class Tally {
  readonly counts = Object.fromEntries(
    countedKinds.map((kind) => [kind, { inFile: 0, added: 0, there: 0, leftOut: 0 }]),
  ) as Readonly<Record<Counted, Count>>;
  readonly leftOut: LeftOut[] = [];
  /** Messages that come after newer ones, and say their time in their text. */
  late = 0;
  /** Messages that are there already, and get a newer text. */
  edited = 0;
  /** Usernames of members who are removed, because the private channel no longer has them. */
  removed: readonly string[] = [];
  /** Usernames of those who are not added, because the group may have the history of another channel. */
  withheld: readonly string[] = [];
  /** Usernames of a merged group's members who can read the history, although the private channel doesn't have them. */
  newReaders: readonly string[] = [];

  copy(): Tally {
    return Object.assign(new Tally(), structuredClone(this));
  }

  /** Counts a message of the export, and what it has. */
  find(message: Extras): void {
    const { counts } = this;
    counts.messages.inFile += 1;
    counts.reactions.inFile += reactionsOf(message);
    counts.files.inFile += message.files?.length ?? 0;
    counts.pins.inFile += Number(message.pinned ?? false);
  }

  keep(kind: Counted, isNew: boolean, count = 1): void {
    this.counts[kind][isNew ? 'added' : 'there'] += count;
  }

  leave(kind: Counted, why: Why, count = 1, { name, place }: Which = {}): void {
    if (count === 0) return;
    this.counts[kind].leftOut += count;
    let entry = this.leftOut.find((one) => one.kind === kind && one.why === why);
    if (!entry) {
      entry = { kind, why, count: 0, places: [], names: [] };
      this.leftOut.push(entry);
      this.leftOut.sort(
        (a, b) => countedKinds.indexOf(a.kind) - countedKinds.indexOf(b.kind) || (a.why < b.why ? -1 : 1),
      );
    }
    entry.count += count;
    addName(entry, name);
    if (place !== undefined && entry.places.length < mostPlaces) entry.places.push(place);
  }

  leaveMessage(message: Extras & { readonly time?: number }, why: Why, which?: Which): void {
    // The reasons of a whole conversation need no list of its messages.
    const time = why in whyConversationLeftOut ? undefined : message.time;
    this.leave('messages', why, 1, which ?? { name: time === undefined ? time : dateText(time / 1e6) });
    this.leaveExtras(message);
  }

  leaveExtras(message: Extras): void {
    this.leave('reactions', 'with_message', reactionsOf(message));
    for (const { name } of message.files ?? []) this.leave('files', 'with_message', 1, { name });
    this.leave('pins', 'with_message', Number(message.pinned ?? false));
  }
}

function reactionsOf({ reactions }: Extras): number {
  return reactions?.reduce((sum, { people, unnamed = 0 }) => sum + people.length + unnamed, 0) ?? 0;
}
