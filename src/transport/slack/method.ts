import type { DescMethod } from '@bufbuild/protobuf';
import type { Caller } from '../../chat/context/types.js';
import type { Chat } from '../../features/create-chat.js';
import type { PayloadPart } from '../../model/slack/payload-part.js';
import type { BotRules } from '../../rpc/auth/bot-scopes.js';
import type { RequestContext } from '../../rpc/request-context.js';
import type { Warnings } from './warnings.js';

/** Its message is Slack's name for the error. */
export class SlackError extends Error {}

export type SlackCall = {
  readonly call: RequestContext<Chat>;
  readonly caller: Caller;
  readonly args: PayloadPart;
  /** Begins the addresses that the bot is given. See `originOf`. */
  readonly origin: string;
  readonly warnings: Warnings;
  /** Whether the sender has stopped waiting for the response. */
  readonly isAbandoned?: () => boolean;
};

export type SlackMethod = {
  /** The method whose route's policy applies. */
  readonly rpc: DescMethod;
  /** Exceptions to that policy. */
  readonly rules?: BotRules;
  readonly handle: (request: SlackCall) => Promise<object>;
};
