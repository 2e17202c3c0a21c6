// docs/api/exchange.md states these limits. Times are in milliseconds.
import { maxRequestBytes } from '../../rpc/parse-request.js';

/** Of one exchange. An account has at most 100 subscriptions, so they always leave room for other calls. */
export const maxRunningCalls = 256;
/** With this many calls waiting for their turn, or this many bytes of them, the server stops reading. */
export const maxWaitingCalls = 256;
export const maxWaitingBytes = maxRequestBytes;
/** With this many unsent bytes, no call begins and no stream goes on. */
export const congestedBytes = 64 * 1_024;
/** With this many, the server stops reading, because pings and refusals would add more. */
export const maxUnsentBytes = 4 * congestedBytes;
/** After this many frames, other connections get their turn. */
export const framesPerTurn = 512;
/** Above `maxRequestBytes`, so that a larger request fails alone, and with a reason. */
export const maxFrameBytes = 4 * maxRequestBytes;
export const maxFirstFrameBytes = 16 * 1_024;
/** Of one login, on each port. */
export const maxSessionExchanges = 128;

/** The precision of the next four times. */
export const sweepInterval = 1_000;
export const firstFrameTimeout = 10_000;
/** Below the minute after which proxies close a silent connection. */
export const pingInterval = 25_000;
export const silenceTimeout = 60_000;
/** For how long an exchange lasts whose login cannot be checked. */
export const unverifiedTimeout = 60_000;
/** For the client to read why its exchange has ended. */
export const closeTimeout = 5_000;
