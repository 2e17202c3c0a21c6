import { isGroupId } from '../context/ids.js';
import type { EventBody } from '../context/types.js';
import type { KeywordMatcher } from '../keywords/keyword-matcher.js';

/** All subscribers with a hit share one event, so that it is encoded once. */
const marked = new WeakMap<EventBody, EventBody>();

/** Marks somebody else's new message in a group if it contains one of the subscriber's keywords. */
export function withKeywordHit(body: EventBody, accountId: string, keywords: KeywordMatcher): EventBody {
  if (body.type !== 'message') return body;
  const { conversationId: id, senderId } = body.message;
  if (keywords.find(id, body.message) === undefined || senderId === accountId || !isGroupId(id)) return body;
  const hit = marked.get(body) ?? { ...body, keywordHit: true };
  marked.set(body, hit);
  return hit;
}
