// The port to the services that ring a phone. src/adapters/phones sends, and src/transport/http/phone-callbacks.ts
// receives. Texts arrive here translated. A provider shortens a text that is too long for it.
import type { Rate } from '../../../chat/concurrency/rate-limit.js';
import type { ProviderName, ProviderSettings } from '../../../model/content/provider-setup.js';
import type { ContactKind } from '../../../model/content/urgent-timeline.js';

/** The address is an ntfy topic, a Pushover user key, or a phone number in E.164 form, such as +15551234567. */
export type { ContactKind };

export type OutgoingPage = {
  readonly kind: ContactKind;
  readonly address: string;
  /** A page and a test are as loud as the provider allows. The others are ordinary notifications. */
  readonly purpose: 'page' | 'test' | 'code' | 'info';
  /** The heading of a notification. An SMS and a call leave it out. */
  readonly title: string;
  /** A call speaks it, so the digits of a code need separators: "1, 2, 3". */
  readonly text: string;
  /** How to acknowledge, never shortened: the label of ntfy's button, the end of an SMS, or a call's "Press 1 to…". */
  readonly prompt?: string;
  /** Opens the message. A call leaves it out. */
  readonly link?: string;
  /** The language of the texts, such as `de` or `pt-BR`. It selects the voice of a call. */
  readonly language: string;
  /** Comes back in `PagingCallbacks`, and must be unforgeable. Up to 600 characters of `A-Za-z0-9._~-`. */
  readonly token?: string;
  /** Names the page for `cancelRepeats`. Several pages can share it. */
  readonly tag?: string;
  /** For ntfy: names this one send, so that `ntfyReference` is known before it. Up to 64 characters of `A-Za-z0-9_-`. */
  readonly id?: string | undefined;
};

export type PagingFailure = {
  /**
   * - `bad-address`: invalid, opted out, filtered by its carrier or out of the provider's reach. A retry won't help.
   * - `temporary`: an outage, a timeout or a rate limit. The page may have been sent all the same.
   * - `misconfigured`: an admin has to act, for example on the credentials, the balance or the sender's registration.
   */
  readonly status: 'bad-address' | 'temporary' | 'misconfigured';
  /** A few words of English for admins and the log, without secrets or addresses. */
  readonly cause: string;
  /** Set with `bad-address` if the person has replied STOP, and has to send START. */
  readonly optedOut?: boolean;
  /** Milliseconds for which the provider asks to wait. */
  readonly retryAfter?: number;
  /** The provider has refused because of its rate limit or its quota. */
  readonly isThrottled?: boolean;
};

/** The messages that a provider takes until its day or month ends, and in a whole one. */
export type Quota = { readonly left: number; readonly most: number };

/** `reference`: names the page for `cancel` and `state`, on any node. Up to 200 characters, and may contain the address. */
export type SendResult = { readonly status: 'accepted'; readonly reference: string } | PagingFailure;

export function ntfyReference(topic: string, id: string): string {
  return `${topic}/${id}`;
}

/**
 * What has become of an accepted page. Only `pending` can still change.
 * - `delivered`: an SMS has arrived, or a call was picked up, perhaps by voicemail. It is no acknowledgment.
 * - `unanswered`: a call was busy, declined or not picked up, an SMS found the phone off, or Pushover has stopped repeating.
 * - `acknowledged`: only Pushover reports this as a state.
 */
export type PageState =
  | { readonly status: 'pending' | 'delivered' | 'unanswered' | 'acknowledged' }
  | PagingFailure;

/** A provider that an owner has entered. `secret`: '' if it has none. */
export type ProviderLogin = ProviderSettings & { readonly provider: ProviderName; readonly secret: string };

/** No method throws, and each ends within about 10 seconds, or a minute if it waits behind many others. */
export interface PagingProviders {
  /** The providers in this node's configuration file, which win over stored ones. Default: none. */
  readonly inFile?: readonly ProviderName[];
  /** The kinds that this node offers. Owners can change providers while it runs, so callers ask each time. */
  readonly kinds: readonly ContactKind[];
  /** The number that an SMS or a call comes from, for people to save as a contact. */
  readonly phoneNumber?: string | undefined;
  /** The ntfy server, on which people subscribe to their topic. */
  readonly ntfyUrl?: string | undefined;
  /** The documented limits on requests. Default: none. */
  readonly rates?: Partial<Record<ContactKind, Rate>>;
  /** Replaces the stored providers. Does no I/O. Default: they are not used. */
  readonly use?: (stored: readonly ProviderLogin[]) => void;
  /** False if acknowledgments and states of this kind can't reach the workspace. Then only `state` tells. */
  callsBack(kind: ContactKind): boolean;
  send(page: OutgoingPage, signal: AbortSignal): Promise<SendResult>;
  /** Asks the provider whether it accepts the credentials, and pages nobody. Default: they count as right. */
  check?(kind: ContactKind, signal: AbortSignal): Promise<PagingFailure | undefined>;
  /** Undefined if the provider has none, or doesn't tell. */
  quota?(kind: ContactKind, signal: AbortSignal): Promise<Quota | undefined>;
  /** Stops Pushover's repeats, ends a call that is still ringing, or clears ntfy's notification. False: try again. */
  cancel(kind: ContactKind, reference: string, signal: AbortSignal): Promise<boolean>;
  /** Stops Pushover's repeats of all pages with this tag, even if their references are lost. False: try again. */
  cancelRepeats(tag: string, signal: AbortSignal): Promise<boolean>;
  /** Ask at most every 5 seconds. Undefined if the provider didn't respond, and always for ntfy. */
  state(kind: ContactKind, reference: string, signal: AbortSignal): Promise<PageState | undefined>;
}

/** What a call says after a key. */
export type SpokenReply = {
  readonly text: string;
  readonly language: string;
  /** Waits for another key instead of hanging up. The text should then include the prompt. */
  readonly askAgain?: boolean;
};

/**
 * The feature implements this. Any node calls it, perhaps twice for one event, after it has verified the provider's
 * signature. The feature verifies the token. If a method throws, the provider is told to try again.
 */
export interface PagingCallbacks {
  /** Whether we sent the token by this kind. Asked before a callback without a signature causes a request to its provider. */
  isGenuine(token: string, kind: 'ntfy' | 'pushover'): Promise<boolean>;
  /** The button of ntfy or Pushover was pressed. False if the token isn't genuine. */
  acknowledged(token: string, kind: 'ntfy' | 'pushover'): Promise<boolean>;
  /** Returns the text of the reply, or undefined for none. STOP and START arrive here too, and Twilio replies to them. */
  smsReceived(from: string, text: string): Promise<string | undefined>;
  /** `key`: a digit, `*` or `#`. Empty if it was lost with a node, so the call should ask again. */
  keyPressed(token: string, key: string): Promise<SpokenReply>;
  /** The final state of an SMS or a call. It can arrive before `send` has returned. `kind`: if the provider names it. */
  stateChanged(token: string, state: PageState, kind?: 'sms' | 'voice'): Promise<void>;
}
