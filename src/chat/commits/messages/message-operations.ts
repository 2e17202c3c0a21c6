import type { PageRecord } from '../../tables/alert-tables.js';
import type { Reach, Rounds } from '../../tables/urgent-tables.js';
import type { PolicyRecord } from '../../tables/policy-tables.js';
import type { ContentInput } from '../../../model/content/content.js';
import type { EditBase } from '../../../model/edit-base.js';
import type { Message, Time } from '../../context/types.js';
import type { ChatError } from '../../errors/chat-error.js';
import type { StoredMessage } from '../../message-log/message-log.js';
import type { Writer } from '../../people/usernames.js';
import type { AttachedFile } from '../../tables/attached-file.js';
import type { AnnotationRecord } from '../../tables/change-tables.js';
import type { InfoRecord } from '../../tables/tables.js';
import { buttonBytes, buttonsIn } from '../../message-log/buttons.js';
import type { StoredContent } from '../../tables/stored-content.js';
import type { AmendmentDetails } from './amendment.js';
import type { HeldCopies } from './held-messages.js';

/**
 * `sentAs`: number of the copy that was already stored. 'again': the index no longer covers enough messages;
 * search again.
 */
export type Appended = { readonly message: Message } | { readonly sentAs: number } | 'again';

/** A `TeamMention` before the commit. `members`: folded usernames, which are in `mentioned`, too. */
export type MentionedTeam = {
  readonly name: string;
  readonly members: readonly string[];
  readonly skippedCount: number;
};

/** `addressed`: the people's numbers in the conversation. */
export type NewEscalation = Pick<PolicyRecord, 'steps' | 'repeatSeconds'> & {
  readonly addressed: readonly number[];
  /** Nobody is paged before the first step. */
  readonly waits?: true;
  readonly alert?: Pick<PageRecord, 'teams' | 'pageAgainSeconds' | 'isPersonal'>;
  /** As in `SendRequest`. */
  readonly isFiring?: boolean;
  readonly rounds?: Rounds;
  /** A step has supplied `addressed`, so each round finds these people anew. */
  readonly isFromStep?: true;
};

/** What a message needs to open again: the conversation's current policy, and people by their numbers. */
export type Reopening = Pick<PolicyRecord, 'steps' | 'repeatSeconds'> & {
  readonly rounds?: Rounds;
  /** All who were paged before. */
  readonly earlier: readonly number[];
  /** On call now in the schedules that the message has addressed. */
  readonly onDuty: readonly number[];
};

/** `request`: the name by which a retry is recognized. */
export type AlertChange =
  | { readonly type: 'snooze'; readonly request: string; readonly seconds: number }
  | { readonly type: 'snoozeAtSource'; readonly until: Time }
  | {
      readonly type: 'escalate';
      readonly request: string;
      readonly plan: Reopening;
      readonly hasOwners: boolean;
    }
  | {
      readonly type: 'handOver';
      readonly request: string;
      readonly plan: Reopening;
      readonly people: readonly number[];
      readonly team?: string;
      /** The schedule's person on call can't read the message, and is paged by a notice. */
      readonly hasOutsider?: true;
    };

export type Append = {
  readonly type: 'append';
  readonly sender: Writer;
  readonly text: string;
  readonly clientMessageId: string;
  /** In a group: folded usernames that the text mentions, and '' for everybody. */
  readonly mentioned: readonly string[];
  readonly teams?: readonly MentionedTeam[] | undefined;
  /** Number of the message that this one replies to; 0: none. */
  readonly replyTo: number;
  /** Does not notify the author of that message. */
  readonly quietly: boolean;
  /** As in `MessageRecord`. */
  readonly forwardedFrom: string | null;
  readonly files: readonly AttachedFile[];
  /** Number of a message of the thread to answer in; 0: none. */
  readonly thread: number;
  /** As in `MessageRecord`. */
  readonly alsoToGroup: boolean;
  readonly title: string;
  readonly content?: StoredContent | undefined;
  /** Of an encrypted message: it is stored only while `changes` of the group's head has this value. */
  readonly membersVersion?: number | undefined;
  /** Set for an urgent message. */
  readonly escalation?: NewEscalation | undefined;
  /** As in `SendRequest`. A full 0.6.0 writer ignores this and declines, and the node that has forwarded it then commits it. */
  readonly usesReserve?: boolean | undefined;
  /**
   * Set if there is nothing to forward any more, or the urgency is refused. The message is then only compared
   * with earlier copies, not stored.
   */
  readonly unavailable: ChatError | undefined;
  /** An earlier search has found no copy of this message before this number. */
  readonly unsentBefore: number;
  /** The record that creates a direct conversation with its first message. */
  readonly opening: InfoRecord | undefined;
  readonly resolve: (outcome: Appended) => void;
  readonly reject: (error: unknown) => void;
};

export type Delete = {
  readonly type: 'delete';
  /** Undefined permits the deletion of other people's messages. */
  readonly sender: Writer | undefined;
  readonly seqs: readonly number[];
  /** Those that are under a legal hold. */
  readonly kept: HeldCopies;
  /** Receives the numbers of messages that may still have reactions. */
  readonly resolve: (reacted: readonly number[]) => void;
  readonly reject: (error: unknown) => void;
};

/** A message with its changes since sending. */
export type ChangedMessage = {
  readonly stored: StoredMessage;
  readonly annotation: AnnotationRecord;
  /** Emoji with which the author has reacted. */
  readonly own: readonly string[];
};

export type Edit = {
  readonly type: 'edit';
  readonly sender: Writer;
  readonly seq: number;
  readonly text: string;
  /** Undefined: the text says what the message is. */
  readonly content?: ContentInput | undefined;
  /** Identifies the edit, so that a repeated call is recognised (edit-marks.ts). */
  readonly mark: string;
  /** Undefined: it replaces any version. */
  readonly base: EditBase | undefined;
  /** As in `Append`. */
  readonly membersVersion?: number | undefined;
  readonly usesReserve?: boolean | undefined;
  /** A legal hold covers the bot's message, so every text is kept. */
  readonly isHeld?: boolean;
  /** In a group: as in `Append`. */
  readonly mentioned: readonly string[];
  readonly teams?: readonly MentionedTeam[] | undefined;
  readonly resolve: (outcome: ChangedMessage) => void;
  readonly reject: (error: unknown) => void;
};

export type React = {
  readonly type: 'react';
  readonly sender: Writer;
  readonly seq: number;
  readonly emoji: string;
  readonly remove: boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

export type Vote = Omit<React, 'type' | 'emoji'> & { readonly type: 'vote'; readonly optionId: number };

export type ClosePoll = Pick<Edit, 'sender' | 'seq' | 'resolve' | 'reject'> & { readonly type: 'closePoll' };

/** Changes a message's content by a feature's rule. Unlike an edit, it is open to all who may post, and leaves no version. */
export type Amend = Omit<ClosePoll, 'type'> & { readonly type: 'amend'; readonly details: AmendmentDetails };

export type AnswerUrgent = Omit<ClosePoll, 'type'> & {
  readonly type: 'answerUrgent';
  /** 'supersede': the sender has replaced the message with a newer one. */
  readonly action: 'acknowledge' | 'acknowledgeAtSource' | 'cancel' | 'resolve' | 'supersede' | AlertChange;
  /** The `openTime` that the person or the source saw, or any earlier time if it had none. Undefined: any opening is meant. */
  readonly seenTime?: Time | undefined;
  /** A bot resolves the message. */
  readonly isRecovery?: boolean;
  /** Numbers of recipients who have left. */
  readonly departed: readonly number[];
  /** Of the person who acts. `step`: the one that has addressed the person, if any; 0: the send. */
  readonly reader?: { readonly number: number; readonly step: number | undefined };
};

/** Whether the person says that they are handling the message. */
export function isHandling({ action }: AnswerUrgent): boolean {
  return action === 'acknowledge' || (typeof action !== 'string' && action.type === 'snooze');
}

/** Begins what is due at `time` or pages new people on call, unless an attempt after `lastAttempt` has begun meanwhile. */
export type Advance = Pick<AnswerUrgent, 'departed'> & {
  readonly type: 'advance';
  readonly time: Time;
  readonly lastAttempt: number;
  /** Numbers of the people of the step that is due. Undefined if none is. */
  readonly people: readonly number[] | undefined;
  /** Numbers of the channel's owners who can be paged. Undefined unless `ownersTime` has come. */
  readonly owners: readonly number[] | undefined;
  /** As in `Reopening`. */
  readonly onDuty: readonly number[];
  /** The next round begins, and `people` and `onDuty` refer to it. */
  readonly beginsRound?: true;
  /** As in `Reopening`. Set if the step has run in an earlier round. */
  readonly earlier?: readonly number[];
  /** Nothing else is left, the time is not in doubt (G13), and the people who must know have been told (G16). */
  readonly mayExpire: boolean;
  /** A notice of the expiry is stored. */
  readonly isExpiryTold: boolean;
};

/** What a begun attempt has achieved. */
export type Verdict = {
  readonly type: 'verdict';
  readonly attempt: number;
  readonly time: Time;
  /** Replaces an earlier verdict on this step, whose notifications have failed after they were accepted. */
  readonly lateStep?: number | undefined;
  /** With `lateStep` 0: the verdict is on the reopening that followed this step. */
  readonly afterStep?: number;
  /** Among all recipients. */
  readonly reach: Reach;
  /** Among the attempt's own people. Only the first outcome counts. Undefined: not known yet. */
  readonly outcome: 'reached' | 'reachedNobody' | 'noRecipients' | undefined;
  /** Numbers of the channel's owners who can be paged. */
  readonly owners: readonly number[];
};

/** The summary's `reopenTime` has come. Does nothing unless that is still `time`. */
export type Wake = {
  readonly type: 'wake';
  readonly time: Time;
  /** `holder`: the person who has the message, if they can still answer. A state: it pages nobody, and ends. */
  readonly outcome: (Reopening & { readonly holder: number | undefined }) | 'cancelled' | 'expired';
  /** A notice that it won't page again is stored. */
  readonly isTold: boolean;
};

/** Moves the planned times `lead` milliseconds earlier, after the clock was set back. Does nothing if `repeatTime` has changed. */
export type SetBack = { readonly type: 'setBack'; readonly repeatTime: Time; readonly lead: number };

/** The service's own change to an urgent message. */
export type Escalate = Pick<Pin, 'seq' | 'resolve' | 'reject'> & {
  readonly type: 'escalate';
  readonly change:
    | Advance
    | Verdict
    | Wake
    | SetBack
    | {
        readonly type: 'finish';
        readonly attempt: number;
        readonly told?: 'ownersTold' | 'senderTold' | undefined;
      }
    | { readonly type: 'stop'; readonly state: 'cancelled' | 'expired'; readonly isExpiryTold?: boolean };
};

/** These operations work in a full store too. */
export function changesUrgent({ type }: { readonly type: string }): boolean {
  return type === 'answerUrgent' || type === 'escalate';
}

export type Pin = {
  readonly type: 'pin';
  readonly sender: Writer;
  readonly seq: number;
  readonly remove: boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

/** A change to a stored message, other than its deletion. */
export type MessageOperation = Edit | React | Vote | ClosePoll | Amend | AnswerUrgent | Pin;

export type LogOperation = Append | Delete | Escalate | MessageOperation;

/** Approximate size of a new message in a commit. */
export function appendWeight({ text, files, content, escalation }: Append) {
  return {
    operations: 1 + 2 * files.length + (escalation ? changeWeight : 0),
    bytes: text.length * (content ? 6 : 3) + 300 + 700 * files.length + buttonWeight(content),
  };
}

/** Approximate bytes of an edit in a commit, with the text that it replaces. */
export function editBytes(edit: Pick<Edit, 'text' | 'content' | 'membersVersion'>): number {
  const replaced = edit.membersVersion === undefined ? 18_000 : 30_000;
  return edit.text.length * 3 + replaced + buttonWeight(edit.content);
}

function buttonWeight(content: StoredContent | ContentInput | undefined): number {
  const buttons = buttonsIn(content);
  return buttonBytes(buttons) + 60 * buttons.length;
}

/** Approximate number of writes that a change adds to a commit. */
export const changeWeight = 8;

/** The same for an operation that changes a message. */
export function changeWeightOf(operation: { readonly type: string }): number {
  return changesUrgent(operation) ? 2 * changeWeight : changeWeight;
}
