import type { JoinAudit } from '../../features/workspace/admin/join-audit-log.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { Chat } from '../../features/create-chat.js';
import { JoinError } from '../enrolment/join-error.js';
import type { Joining } from '../enrolment/joining.js';
import type { RequestContext } from '../../rpc/request-context.js';
import type { NodeServer } from './node-server.js';

type Work<T> = (joining: Joining, audit: JoinAudit) => Promise<T>;

/** Runs an operator's request about tokens. */
export async function tokenRequest<T>(
  call: RequestContext<Chat, NodeServer>,
  work: Work<T>,
): Promise<T | { refusal: string }> {
  return run(call, work).catch((error: unknown) => ({ refusal: refusalOf(error) }));
}

/** Runs a request of a joining machine. Throws CALLS_TOO_MANY. */
export async function joinRequest<T>(
  call: RequestContext<Chat, NodeServer>,
  work: Work<T>,
): Promise<T | { case: 'refusal'; value: string }> {
  call.server.cluster.joining?.limit(call.address);
  return run(call, work).catch((error: unknown) => ({ case: 'refusal' as const, value: refusalOf(error) }));
}

async function run<T>(call: RequestContext<Chat, NodeServer>, work: Work<T>): Promise<T> {
  const { joining } = call.server.cluster;
  if (!joining)
    throw new JoinError(
      'join tokens only work for clusters created with "holdfast init". This cluster is configured with "peers", so use "holdfast node add" instead.',
    );
  // Throws until the node serves, so that nobody joins a cluster whose data is still being restored.
  const { joinAuditLog } = call.chat;
  return work(joining, async (event) => joinAuditLog.write(event, call.operator, call.address));
}

/** Throws the errors after which the caller should ask again, or ask another node. */
function refusalOf(cause: unknown): string {
  if (cause instanceof JoinError) return cause.message;
  if (cause instanceof EtcdError && cause.code === 'NO_SPACE') throw new ChatError('STORE_FULL', { cause });
  if (cause instanceof EtcdError || cause instanceof EngineError)
    throw new ChatError('STORE_UNAVAILABLE', { cause });
  throw cause;
}
