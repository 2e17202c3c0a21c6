import type { IncomingMessage } from 'node:http';
import { heartbeatLimits } from '../../../../model/content/monitors.js';
import type { HttpContext } from '../../../../rpc/http/endpoint.js';
import type { Reply } from '../../../../rpc/http/replies.js';
import { maxBodyBytes } from '../../../../rpc/http/request-body.js';
import type { HeartbeatCall } from '../heartbeat-rules.js';
import type { Credentials, RefusedCalls } from '../refused-calls.js';
import { readCallBody, type CallBody } from './call-body.js';

type Context = HttpContext<{ readonly refusedCalls: RefusedCalls }>;

/** Reads the body once. Later calls return the same body. */
export type ReadBody = (maxBytes: number) => Promise<CallBody>;

const noBody: CallBody = { tail: Buffer.alloc(0), encoding: 'utf-8' };

/** Runs `attempt` for a call to a monitor. If the store is unavailable, the node remembers the call. */
export async function guardCall(
  context: Context,
  request: IncomingMessage,
  { callOf, ...credentials }: Credentials & { readonly callOf: (body: CallBody) => HeartbeatCall },
  attempt: (readBody: ReadBody) => Promise<Reply>,
): Promise<Reply> {
  let body: Promise<CallBody> | undefined;
  const readBody: ReadBody = async (maxBytes) => (body ??= readCallBody(request, context.hold, maxBytes));
  const readCall = async (isProven: boolean): Promise<HeartbeatCall> => {
    // Once the sender has stopped waiting, not even an empty body can be read.
    if (!body && request.complete && request.readableLength === 0) return callOf(noBody);
    return callOf(await readBody(isProven ? heartbeatLimits.maxBodyBytes : maxBodyBytes));
  };
  const run = async (): Promise<Reply> => attempt(readBody);
  return refusedCallsOf(context)?.guard(credentials, run, readCall) ?? run();
}

/** Undefined until the node has reached the store for the first time. It can already relay calls then. */
function refusedCallsOf({ call }: Context): RefusedCalls | undefined {
  try {
    return call.chat.refusedCalls;
  } catch {
    return undefined;
  }
}
