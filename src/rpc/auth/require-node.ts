import { ChatError } from '../../chat/errors/chat-error.js';
import type { SecretPair } from '../node-view.js';
import type { RequestContext } from '../request-context.js';

/**
 * Returns the secrets that the caller uses. Throws TOKEN_MALFORMED unless a current member of the cluster makes the call,
 * and WRONG_NODE unless it is for this node.
 */
export function requireNode(call: RequestContext): SecretPair {
  const secrets = call.cluster.peerAccess?.admit(call);
  if (!secrets) throw new ChatError('TOKEN_MALFORMED');
  if (call.misdirected) throw new ChatError('WRONG_NODE');
  return secrets;
}
