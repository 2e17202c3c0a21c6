import type { Caller } from '../../chat/context/types.js';
import type { PayloadPart } from '../../model/slack/payload-part.js';
import type { RequestContext } from '../rpc/route.js';

/** Its message is Slack's name for the error. */
export class SlackError extends Error {}

export type SlackCall = {
  readonly call: RequestContext;
  readonly caller: Caller;
  readonly args: PayloadPart;
  /** Begins the addresses that the bot is given. See `originOf`. */
  readonly origin: string;
};

export type SlackMethod = {
  /** The RPC whose scope and limits apply. */
  readonly rpc: string;
  /** A token that only posts may call it too. The method must show such a token nothing but the bot's own messages. */
  readonly forNotifiers?: true;
  readonly handle: (request: SlackCall) => Promise<object>;
};
