import type { Time } from '../../context/types.js';
import type { MessageRecord } from '../../tables/message-record.js';

/** What a member reports about a message. Only the feature knows its meaning. It can travel to another node as JSON. */
export type AmendmentDetails = Readonly<Record<string, boolean | number | string>>;

/** `person`: the member's number in the conversation. */
export type Amendment = { readonly person: number; readonly details: AmendmentDetails; readonly now: Time };

/**
 * A feature's rule for how an amendment changes a message; undefined: not at all. It runs while a commit is built,
 * possibly several times, so it must have no side effects. Throws ChatError to refuse.
 */
export type AmendmentRule = (
  record: MessageRecord,
  amendment: Amendment,
) => Partial<Pick<MessageRecord, 'content' | 'text'>> | undefined;

export const ignoreAmendments: AmendmentRule = () => undefined;
