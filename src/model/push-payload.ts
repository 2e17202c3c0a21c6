import type { ContentSummary } from './content/content-summary.js';

/** What a device receives, as JSON. Its service worker (web/worker/push-notes.ts) puts it into words. */
export type PushPayload = {
  /** Id of the conversation. A device shows one notification for each. */
  readonly id: string;
  /** Number of the message. 0: the conversation has nothing more to show. */
  readonly seq: number;
  /** With a message, once history has been rewound. Numbers of different generations cannot be compared. */
  readonly generation?: number;
  /** With 0: the number of the last message that this is true of. Later ones may arrive first, and they stay. */
  readonly upTo?: number;
  /** The same message as before, after an edit: it replaces what is shown, without a sound. */
  readonly quiet?: true;
  /** Username of the other person in a direct conversation. Missing in an encrypted one. */
  readonly with?: string;
  /** Title of the group. */
  readonly group?: string;
  /** The message is an answer in the thread whose root has this number. */
  readonly thread?: number;
  /** The same in a direct conversation. */
  readonly directThread?: number;
  /** Name of the author. */
  readonly sender?: string;
  /** One line. Missing if the user wants no texts in notifications. */
  readonly text?: string;
  /** Is shown in place of `text`, which says the same in English. Without texts, only for calls. */
  readonly summary?: ContentSummary;
  /** The message is a call that can be answered now. */
  readonly rings?: true;
  /** A message that consists of files: their number, and what all of them are. */
  readonly files?: { readonly count: number; readonly kind: 'picture' | 'video' | 'file' };
  /** Somebody has logged in to the account on this new device. Then `id` is 'device' and `seq` the time. */
  readonly device?: { readonly name: string; readonly address: string };
  /** With `device`: the user's encryption keys were reset there. Then `id` is 'keys'. */
  readonly keysReset?: true;
  /** A reminder about this message is due. Then `id` is its tag and `seq` its time. */
  readonly reminder?: {
    readonly conversationId: string;
    readonly seq: number;
    /** Name of the message's author, and title of its group. */
    readonly sender?: string;
    readonly group?: string;
  };
  /** The same for a reminder with its own `text`. */
  readonly textReminder?: true;
  /** Notices of one kind. Then `seq` is the time, `sender` says in English what has happened, and `text` says where. */
  readonly notice?: {
    readonly kind: string;
    readonly count: number;
    readonly message?: { readonly conversationId: string; readonly seq: number };
  };
  /** With `notice`: `count` alerts have recovered. It is shown without a sound. */
  readonly recovered?: true;
  /**
   * A drill, or a warning that this login expires. `token` is for DrillService.AnswerDrill. For a drill, `id` is its
   * `drillTag`, and `seq` is as for an urgent message.
   */
  readonly check?: { readonly kind: 'drill' | 'expiry'; readonly token: string };
  /** An urgent message waits. Then `id` is its `urgentTag`, and `seq` grows with each attempt; 0 ends it. */
  readonly urgent?: {
    readonly conversationId: string;
    readonly seq: number;
    readonly token: string;
    /** The message has opened again at this time, so its earlier end no longer counts. */
    readonly openTime?: number;
    /** Number of the attempt. An end names the last one that it knows of, and leaves a later one on the screen. */
    readonly attempt?: number;
  };
  /** The author has put the user into the group. */
  readonly added?: true;
  /** Number of unread messages in all conversations, as in the title of the page. Missing: not counted now. */
  readonly unread?: number;
};

/** A POST to this path, followed by a token, acknowledges. 200: done; 410: the token is void; 503: try again. */
export const acknowledgePath = '/acknowledge/';

export function urgentTag(message: { readonly conversationId: string; readonly seq: number }): string {
  return `${message.conversationId}/${message.seq}`;
}

export function drillTag(drill: { readonly createTime: number }): string {
  return `drill-${drill.createTime}`;
}

export function isDrillTag(tag: string): boolean {
  return /^drill-\d+$/.test(tag);
}
