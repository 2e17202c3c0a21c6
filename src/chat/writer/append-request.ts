import type { Append } from '../commits/messages/message-operations.js';
import type { TimeLimit } from '../context/types.js';
import type { SendOperation } from './forwarding/operation.js';
import type { SendTurn } from './send-order.js';

export type AppendRequest = Pick<Append, 'sender' | 'text' | 'clientMessageId' | 'mentioned' | 'opening'> &
  Partial<
    Pick<
      Append,
      | 'replyTo'
      | 'quietly'
      | 'forwardedFrom'
      | 'files'
      | 'thread'
      | 'alsoToGroup'
      | 'title'
      | 'content'
      | 'membersVersion'
      | 'escalation'
      | 'usesReserve'
      | 'teams'
      | 'unavailable'
    >
  > & {
    readonly knownSeq: number | undefined;
    readonly limit?: TimeLimit | undefined;
    readonly turn?: SendTurn | undefined;
  };

/** Fills in what most messages don't have. */
export function sendOperation(request: AppendRequest): SendOperation {
  return {
    type: 'append',
    sender: request.sender,
    text: request.text,
    clientMessageId: request.clientMessageId,
    mentioned: request.mentioned,
    teams: request.teams,
    opening: request.opening,
    knownSeq: request.knownSeq,
    replyTo: request.replyTo ?? 0,
    quietly: request.quietly ?? false,
    forwardedFrom: request.forwardedFrom ?? null,
    files: request.files ?? [],
    thread: request.thread ?? 0,
    alsoToGroup: request.alsoToGroup ?? false,
    title: request.title ?? '',
    content: request.content,
    membersVersion: request.membersVersion,
    escalation: request.escalation,
    usesReserve: request.usesReserve,
    unavailable: request.unavailable,
  };
}
