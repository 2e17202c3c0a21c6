import type { Signal } from '../../model/signal.js';
import type { Caller, FeatureEvent, Presence, Privacy, Typing } from '../context/types.js';

/** A connected person. Both fields are milliseconds from now, because the clocks of nodes differ. */
export type Present = {
  readonly accountId: string;
  readonly activeFor: number;
  readonly connectedFor: number;
};

/** What a node tells the others about the people connected to it. */
export type LiveShare = {
  readonly present: readonly Present[];
  readonly typing: readonly Typing[];
  readonly signals?: readonly Signal[];
};

/** The event that the members get for a signal. */
export type SignalEvent = (signal: Signal) => FeatureEvent;

/** Who is online and who is typing. Nothing of this is stored, and all of it expires by itself. */
export interface LiveSignals {
  /** Tells the others in a conversation that the caller is typing. Throws CONVERSATION_NOT_FOUND. */
  typing(caller: Caller, conversationId: string, threadSeq?: number): Promise<void>;
  /** Call this when the caller uses a client: it counts as active for the next 5 minutes. */
  active(caller: Caller): void;
  /**
   * One state for each id, in the same order. People who block the caller appear offline. Throws
   * PROFILES_TOO_MANY.
   */
  presence(caller: Caller, accountIds: readonly string[]): Promise<readonly Presence[]>;
  /**
   * The same. `reported`: the caller has a live stream here, which reports changes for the next 3 minutes.
   */
  watch(
    caller: Caller,
    accountIds: readonly string[],
  ): Promise<{ readonly states: readonly Presence[]; readonly reported: boolean }>;
  privacy(caller: Caller): Promise<Privacy>;
  /** Undefined fields stay as they are. Throws UPGRADE_UNFINISHED. */
  setPrivacy(
    caller: Caller,
    change: { readonly [K in keyof Privacy]?: Privacy[K] | undefined },
  ): Promise<Privacy>;
  /** Takes over what another node has sent. */
  receive(share: LiveShare): void;
}
