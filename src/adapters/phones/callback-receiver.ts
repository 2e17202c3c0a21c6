import type { PagingCallbacks } from '../../features/paging/contact-methods/paging-providers.js';
import { callbackPaths, type CallbackOrigins } from './callback-origins.js';
import type { TwilioSettings } from './paging-settings.js';
import { receiptPattern, type Pushover } from './pushover.js';
import { smsText } from './sms-text.js';
import { signedOrigin } from './twilio-signature.js';
import { twilioState } from './twilio-states.js';
import { messageTwiml, replyTwiml } from './twiml.js';

/** A POST. `target`: its path and query. `signature`: the header X-Twilio-Signature. */
export type CallbackRequest = { readonly target: string; readonly body: string; readonly signature: string };

export type CallbackResponse = { readonly status: number; readonly text: string; readonly isXml?: boolean };

type Providers = {
  readonly pushover: Pushover | undefined;
  readonly twilio: TwilioSettings | undefined;
};

const done = { status: 200, text: 'ok' };
const notFound = { status: 404, text: 'not found' };
const malformed = { status: 400, text: 'a parameter is missing or malformed' };
const expired = { status: 410, text: 'the link is wrong or has expired' };

/** Verifies the callbacks of phones and providers, and passes them to the feature. */
export class CallbackReceiver {
  /** `providers`: asked for each callback, because owners can change them. */
  constructor(
    private readonly origins: CallbackOrigins,
    private readonly providers: () => Providers,
  ) {}

  /** Throws what `feature` throws. */
  async receive(request: CallbackRequest, feature: PagingCallbacks): Promise<CallbackResponse> {
    const [path = ''] = request.target.split('?', 1);
    const form = new URLSearchParams(request.body);
    if (path === callbackPaths.sms) return this.fromTwilio(request, form, async () => sms(form, feature));
    const [, prefix, token = ''] = /^(.*\/)([\w.~-]{1,1000})$/.exec(path) ?? [];
    switch (prefix) {
      case callbackPaths.ntfy:
        return (await feature.acknowledged(token, 'ntfy')) ? done : expired;
      case callbackPaths.pushover:
        return this.fromPushover(token, form.get('receipt') ?? '', feature);
      case callbackPaths.key:
        return this.fromTwilio(request, form, async (origin) => key(token, form, origin + path, feature));
      case callbackPaths.status:
        return this.fromTwilio(request, form, async () => status(token, form, feature));
      default:
        return notFound;
    }
  }

  /** Pushover signs nothing, so its callback is only a reason to read the receipt. It repeats a callback that fails. */
  private async fromPushover(
    token: string,
    receipt: string,
    feature: PagingCallbacks,
  ): Promise<CallbackResponse> {
    const { pushover } = this.providers();
    if (!pushover) return notFound;
    if (!receiptPattern.test(receipt)) return malformed;
    // Pushover blocks an address that sends many invalid requests, so strangers must not be able to cause any.
    if (!(await feature.isGenuine(token, 'pushover'))) return expired;
    const state = await pushover.state(receipt, new AbortController().signal, 'callback');
    if (!state || 'cause' in state) return { status: 503, text: "can't read the receipt" };
    if (state.status !== 'acknowledged') return { status: 403, text: 'the receipt is not acknowledged' };
    await feature.acknowledged(token, 'pushover');
    return done;
  }

  private async fromTwilio(
    { target, signature }: CallbackRequest,
    form: URLSearchParams,
    handle: (origin: string) => Promise<CallbackResponse>,
  ): Promise<CallbackResponse> {
    const { twilio } = this.providers();
    if (!twilio) return notFound;
    const origin = signedOrigin(twilio.authToken, this.origins.all, { target, form, signature });
    if (origin !== undefined && form.get('AccountSid') === twilio.accountSid) return handle(origin);
    // Twilio's console shows this text.
    return { status: 403, text: 'the signature is wrong. Check auth_token, account_sid and the public URL.' };
  }
}

async function sms(form: URLSearchParams, feature: PagingCallbacks): Promise<CallbackResponse> {
  const [from, body] = [form.get('From'), form.get('Body')];
  if (from === null || body === null) return malformed;
  // Short codes and named senders belong to nobody here.
  const text = /^\+\d{5,15}$/.test(from) ? await feature.smsReceived(from, body) : undefined;
  return { status: 200, text: messageTwiml(text && smsText({ text })), isXml: true };
}

async function key(
  token: string,
  form: URLSearchParams,
  url: string,
  feature: PagingCallbacks,
): Promise<CallbackResponse> {
  // The request to a call's fallback URL may lack the key.
  const digits = form.get('Digits') ?? '';
  if (!/^[\d*#]?$/.test(digits)) return malformed;
  return { status: 200, text: replyTwiml(await feature.keyPressed(token, digits), url), isXml: true };
}

async function status(
  token: string,
  form: URLSearchParams,
  feature: PagingCallbacks,
): Promise<CallbackResponse> {
  const word = form.get('MessageStatus') ?? form.get('CallStatus');
  if (word === null) return malformed;
  const state = twilioState(word, form.get('ErrorCode'));
  if (state.status !== 'pending')
    await feature.stateChanged(token, state, form.has('MessageStatus') ? 'sms' : 'voice');
  return { status: 200, text: messageTwiml(undefined), isXml: true };
}
