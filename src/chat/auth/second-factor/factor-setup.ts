import type { ChatContext } from '../../context/chat-context.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { FactorsRecord } from '../../tables/factor-tables.js';
import type { SharedSecret } from '../secrets/shared-secret.js';
import { hashOfCode, newRecoveryCodes } from './recovery-codes.js';
import { base32, findStep, secretBytes, totpLink } from './totp.js';

/** Milliseconds for adding the secret to an app. */
const lifetime = 10 * 60_000;

/** What an authenticator app needs. */
export type CodeSetup = {
  /** For people who type it. */
  readonly secret: string;
  /** For a QR code. */
  readonly link: string;
  /** To be sent back with the first code. */
  readonly setup: string;
};

/**
 * Sets up an authenticator app. The new secret is in a signed text that the client sends back, so that nothing is stored until
 * the app has shown a right code, and another node can complete it.
 */
export class FactorSetup {
  constructor(
    private readonly context: Pick<ChatContext, 'now' | 'random'>,
    private readonly shared: SharedSecret,
  ) {}

  async create(accountId: string, username: string, host: string): Promise<CodeSetup> {
    const { now, random } = this.context;
    const secret = random(secretBytes);
    const setup = await this.shared.seal('codes', [accountId, secret, now() + lifetime]);
    return { secret: base32(secret), link: totpLink(secret, username, host), setup };
  }

  /** Throws SETUP_TOO_OLD. */
  async read(accountId: string, setup: string): Promise<Uint8Array> {
    const values = await this.shared.open('codes', setup);
    const [forAccount, secret, expireTime] = (values ?? []) as [string, Uint8Array, Time];
    if (!values || forAccount !== accountId || expireTime <= this.context.now()) {
      throw new ChatError('SETUP_TOO_OLD');
    }
    return secret;
  }

  /** The record with the new app, and recovery codes if there are none. Throws CODE_WRONG or CODE_OF_OTHER_TIME. */
  confirmed(accountId: string, record: FactorsRecord, secret: Uint8Array, code: string) {
    const now = this.context.now();
    const found = findStep(secret, code.replace(/\D/g, ''), now);
    if (!found?.isNow) throw new ChatError(found ? 'CODE_OF_OTHER_TIME' : 'CODE_WRONG');
    const next = { ...record, secret, secretTime: now, lastStep: found.step, toldSteps: [] };
    return this.withRecoveryCodes(accountId, next);
  }

  /** For a new factor: adds recovery codes if there are none, and ends the notice of a reset. */
  withRecoveryCodes(accountId: string, record: FactorsRecord) {
    return record.recoveryCodes.length > 0
      ? { record: { ...record, resetTime: 0 }, recoveryCodes: [] }
      : this.newRecoveryCodes(accountId, record);
  }

  newRecoveryCodes(accountId: string, record: FactorsRecord) {
    const recoveryCodes = newRecoveryCodes(this.context.random);
    const hashes = recoveryCodes.map((code) => hashOfCode(accountId, code));
    const next = { ...record, recoveryCodes: hashes, recoveryTime: this.context.now(), resetTime: 0 };
    return { record: next, recoveryCodes };
  }
}
