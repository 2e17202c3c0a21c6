import type { HoldSubject } from '../../features/retention/legal-holds.js';
import type { GroupSubject } from '../../features/admin/group-administration.js';

type ApiSubject =
  | { readonly case: 'username' | 'conversationId' | 'handle'; readonly value: string }
  | { readonly case?: undefined };

/** A missing subject becomes an empty conversation id, which is refused later. */
export function decodeHoldSubject(subject: ApiSubject): HoldSubject {
  return subject.case === 'username' ? { username: subject.value } : decodeGroupSubject(subject);
}

export function decodeGroupSubject(subject: ApiSubject): GroupSubject {
  if (subject.case === 'handle') return { handle: subject.value };
  return { conversationId: subject.case ? subject.value : '' };
}
