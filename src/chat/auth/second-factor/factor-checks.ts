import type { ChatContext } from '../../context/chat-context.js';
import { ChatError } from '../../errors/chat-error.js';
import { hasApp, type FactorsRecord } from '../../tables/factor-tables.js';
import { afterRightCode, afterWrongCode, codeDelay } from './code-delays.js';
import type { PasskeyUse, Passkeys } from './passkeys.js';
import { hashOfCode, parseRecoveryCode } from './recovery-codes.js';
import { findStep, stepAt } from './totp.js';

/** What somebody gives to prove who they are. */
export type FactorResponse = {
  /** Of the authenticator app, or a recovery code. Default: ''. */
  readonly code?: string | undefined;
  /** What the browser says for a passkey, as JSON. Default: ''. */
  readonly passkey?: string | undefined;
};

/** The record to store. With `refusal`, it only notes the wrong attempt. */
export type Verdict = { readonly record: FactorsRecord; readonly refusal?: ChatError };

/** Checks a second factor against the record of an account, and notes there that it is used. */
export class FactorChecks {
  constructor(
    private readonly context: Pick<ChatContext, 'now'>,
    private readonly passkeys: Passkeys,
  ) {}

  /** `place`: where wrong codes are counted. Throws CODES_PAUSED, CODE_USED or PASSKEY_REFUSED. */
  async check(
    {
      use,
      accountId,
      place,
    }: { readonly use: PasskeyUse; readonly accountId: string; readonly place: string },
    { code = '', passkey = '' }: FactorResponse,
    record: FactorsRecord,
  ): Promise<Verdict> {
    if (passkey === '') return this.checkCode(accountId, place, code, record);
    const found = await this.passkeys.verify({ use, accountId }, passkey, record.passkeys);
    return { record: this.withChallenge(withPasskey(record, found.passkey), found.used) };
  }

  /** Notes that a challenge is used. Throws PASSKEY_REFUSED if it was used before. */
  withChallenge(record: FactorsRecord, used: FactorsRecord['challenges'][number]): FactorsRecord {
    if (record.challenges.some(({ id }) => id === used.id)) throw new ChatError('PASSKEY_REFUSED');
    const now = this.context.now();
    const running = record.challenges.filter(({ expireTime }) => expireTime > now);
    return { ...record, challenges: [...running, used] };
  }

  private checkCode(accountId: string, place: string, typed: string, record: FactorsRecord): Verdict {
    const now = this.context.now();
    const { wrongCodes } = record;
    const right = (change: Partial<FactorsRecord>): Verdict => ({
      record: { ...record, ...change, wrongCodes: afterRightCode(wrongCodes, place) },
    });
    // Nobody can guess one of these, so that they also work during a pause: an attacker can't lock out the owner.
    const recovery = hashOfCode(accountId, typed);
    if (parseRecoveryCode(typed) !== undefined && record.recoveryCodes.includes(recovery)) {
      return right({ recoveryCodes: record.recoveryCodes.filter((one) => one !== recovery) });
    }
    const retryDelay = codeDelay(wrongCodes, place, now);
    if (retryDelay > 0) throw new ChatError('CODES_PAUSED', { retryDelay });
    const code = typed.replace(/\D/g, '');
    const found = hasApp(record) ? findStep(record.secret, code, now) : undefined;
    const noted = { ...record, wrongCodes: afterWrongCode(wrongCodes, place, now) };
    if (!found) return { record: noted, refusal: new ChatError('CODE_WRONG') };
    const { step, isNow } = found;
    if (step <= record.lastStep || record.toldSteps.includes(step)) throw new ChatError('CODE_USED');
    if (isNow) return right({ lastStep: step });
    // Whoever has guessed a later code learns here that it is right, and must not be able to wait for its time.
    const toldSteps = [...record.toldSteps, step].filter((one) => one >= stepAt(now) - 1);
    return { record: { ...noted, toldSteps }, refusal: new ChatError('CODE_OF_OTHER_TIME') };
  }
}

function withPasskey(record: FactorsRecord, used: FactorsRecord['passkeys'][number]): FactorsRecord {
  return { ...record, passkeys: record.passkeys.map((one) => (one.id === used.id ? used : one)) };
}
