import type { Group } from '../types.js';

// What a person may do in a group. Servers decide; clients only leave out what servers would refuse.

export type GroupRights = {
  readonly post: boolean;
  /** Add and invite people. */
  readonly add: boolean;
  /** Change the title and the topic, remove members, delete any message. */
  readonly moderate: boolean;
  /** Change everything else, and delete the group. */
  readonly own: boolean;
};

export function rightsIn({
  role,
  posting,
  adding,
  readOnly,
}: Pick<Group, 'role' | 'posting' | 'adding' | 'readOnly'>): GroupRights {
  const moderate = role !== 'member';
  return {
    post: !readOnly && (posting === 'all' || moderate),
    add: !readOnly && (adding === 'all' || moderate),
    moderate,
    own: role === 'owner',
  };
}

/** In groups with more members, only moderators may use @all and @here. */
const mostCalledByAll = 100;

/** Number of members whom `@all` notifies; 0 if the person may not use it. */
export function mentionedByAll({ role, memberCount }: Pick<Group, 'role' | 'memberCount'>): number {
  return memberCount <= mostCalledByAll || role !== 'member' ? memberCount : 0;
}
