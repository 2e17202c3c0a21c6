import type { SubscribeResponse } from '../../src/api/holdfast/v1/message_pb.js';
import type { StreamEvent } from '../history/record.js';
import { Follower, lastText, type Beginning } from './follower.js';
import { groupsOnly, seenLine } from './group-caller.js';

/** Follows groups, and resumes with a token. */
export class GroupFollower extends Follower {
  private chain = '';

  protected override begin(): Beginning {
    const from = this.token === '' ? 'now' : 'token';
    if (from === 'now') this.chain = this.parts.recorder.nextId();
    const call = { chain: this.chain, from, about: 'groups' } as const;
    return { call, message: { kinds: groupsOnly, resumeToken: this.token } };
  }

  protected override see({ event }: SubscribeResponse): StreamEvent {
    if (event.case === 'conversationLeft') return { kind: 'leftGroup', group: event.value.conversationId };
    if (event.case === 'resync') return { kind: 'resync', conversation: event.value.conversationId };
    if (event.case !== 'message') return { kind: 'heartbeat' };
    const line = seenLine(event.value);
    if (line.text.startsWith(lastText)) this.lasts.add(line.group);
    return { kind: 'line', line };
  }
}
