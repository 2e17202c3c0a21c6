import type {
  OutgoingPage,
  PageState,
  PagingFailure,
} from '../../features/paging/contact-methods/paging-providers.js';
import { notPermitted } from './provider.js';

type Meaning = readonly [
  status: PagingFailure['status'] | 'not-permitted',
  cause: string,
  ...codes: number[],
];

const optedOut = 21_610;
const phoneOff = 30_003;
/** https://www.twilio.com/docs/api/errors */
const meanings: readonly Meaning[] = [
  ['bad-address', 'the phone number is not valid', 13_223, 13_224, 21_211, 21_214, 21_217, 30_005],
  ['bad-address', "the number can't receive SMS from the sender", 21_612, 21_614, 30_006],
  ['bad-address', 'the number is blocked', 13_225, 21_268, 30_004],
  ['bad-address', "the recipient's carrier filtered the SMS as spam", 30_007],
  ['bad-address', 'the person has opted out with STOP', optedOut],
  ['not-permitted', "the account's geo permissions exclude the country", 13_227, 21_215, 21_408],
  ['not-permitted', 'the account has no approved business profile, or the number is blocked', 21_216],
  ['not-permitted', 'a trial account reaches only its verified numbers', 21_219, 21_608],
  ['misconfigured', 'the credentials were rejected, or the account is suspended', 20_003],
  ['misconfigured', 'the account is not active', 10_001, 20_005, 30_002],
  ['misconfigured', "the account can't use the sender's number", 21_210, 21_212, 21_606, 21_659, 21_660],
  ['misconfigured', "the sender's number is not registered for SMS", 30_032, 30_034],
  ['temporary', 'the rate limit was reached', 20_429, 21_611, 30_001, 30_022],
];

/** Undefined for an unknown code. */
export function twilioFailure(code: unknown, purpose: OutgoingPage['purpose']): PagingFailure | undefined {
  const number = Number(code);
  const meaning = meanings.find((one) => one.includes(number));
  if (!meaning) return undefined;
  const [status, words] = meaning;
  const cause = `${words} (Twilio error ${number})`;
  if (status === 'not-permitted') return notPermitted(purpose, cause);
  return { status, cause, ...(number === optedOut && { optedOut: true }) };
}

/** From the status and the error code of a message or a call. */
export function twilioState(status: unknown, code: unknown): PageState {
  switch (status) {
    case 'delivered':
    case 'read':
    case 'completed':
      return { status: 'delivered' };
    case 'busy':
    case 'no-answer':
    case 'canceled':
      return { status: 'unanswered' };
    case 'undelivered':
    case 'failed': {
      const number = Number(code);
      // Neither the number nor Twilio is at fault.
      if (number === phoneOff) return { status: 'unanswered' };
      const cause = `the delivery failed${number > 0 ? ` (Twilio error ${number})` : ''}`;
      return twilioFailure(number, 'page') ?? { status: 'temporary', cause };
    }
    default:
      return { status: 'pending' };
  }
}
