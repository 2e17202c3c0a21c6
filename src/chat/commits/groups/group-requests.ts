import type { Writer } from '../../people/usernames.js';
import type { MemberRecord } from '../../tables/group-tables.js';
import type { Change } from './group-change.js';
import {
  adding,
  joining,
  leaving,
  removing,
  settingRole,
  type Add,
  type Departure,
  type GroupSource,
  type Join,
  type Remove,
  type SetRole,
} from './member-changes.js';
import { following, moving, titling } from './thread-changes.js';

/** A change of a group's members or threads as plain data, which can be forwarded to another node. */
export type GroupRequest =
  | ({ readonly type: 'join' } & Join)
  | ({ readonly type: 'add' } & Add)
  | { readonly type: 'leave' }
  | ({ readonly type: 'remove' } & Remove)
  | ({ readonly type: 'role' } & SetRole)
  | { readonly type: 'follow'; readonly seq: number; readonly leave: boolean }
  | { readonly type: 'move'; readonly seq: number; readonly threadSeq: number }
  | { readonly type: 'title'; readonly seq: number; readonly title: string };

type Results = { add: readonly MemberRecord[]; leave: Departure; remove: MemberRecord; follow: number };

export type GroupResult<R extends GroupRequest> = R['type'] extends keyof Results
  ? Results[R['type']]
  : undefined;

export function changeFor(source: GroupSource, by: Writer, request: GroupRequest): Change<unknown> {
  switch (request.type) {
    case 'join':
      return joining(source, by, request);
    case 'add':
      return adding(source, by, request);
    case 'leave':
      return leaving(source, by);
    case 'remove':
      return removing(source, by, request);
    case 'role':
      return settingRole(by, request);
    case 'follow':
      return following(by, request.seq, request.leave);
    case 'move':
      return moving(by, request.seq, request.threadSeq);
    case 'title':
      return titling(by, request.seq, request.title);
  }
}
