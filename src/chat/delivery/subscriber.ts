import { reaches } from '../context/reach.js';
import { isGroupId } from '../context/ids.js';
import type { Caller } from '../context/types.js';
import type { FeedListener } from './feed-listeners.js';
import type { Starts } from './resume-position.js';

/** A subscription, as the code that delivers events sees it. */
export interface Subscriber extends FeedListener {
  readonly caller: Caller;
  /** Whether the subscriber understands edits, reactions and pins. */
  readonly changes: boolean;
  /** Whether the subscriber wants the user's private data, such as drafts. */
  readonly personal: boolean;
  /** The kinds of conversations that the subscriber wants, and from which revision on. */
  readonly starts: Starts;
}

/** Whether the subscriber wants this kind of conversation. */
export function wants({ starts, caller }: Subscriber, conversationId: string): boolean {
  return (
    starts[isGroupId(conversationId) ? 'group' : 'direct'] !== undefined && reaches(caller, conversationId)
  );
}
