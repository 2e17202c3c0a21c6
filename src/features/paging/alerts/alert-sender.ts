import type { Caller } from '../../../chat/context/types.js';

/** A bot's alerts beyond `most` within so many milliseconds share a page. */
export type PageLimit = { readonly most: number; readonly within: number };

/** The bot that posts a source's alerts, and its channel. */
export type AlertSender = {
  readonly caller: Caller;
  readonly groupId: string;
  /** The source has never reported a recovery, so a repeat may be another outage. */
  readonly isWithoutRecoveries?: boolean;
  /** The heartbeat monitor for which the bot posts. */
  readonly monitorId?: string;
  /** Default: `stormLimits.ownPages`. */
  readonly ownPages?: PageLimit;
};
