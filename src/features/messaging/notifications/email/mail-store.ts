import type { ChatContext } from '../../../../chat/context/chat-context.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../../chat/errors/chat-error.js';
import { callerAccount, callerProfile } from '../../../../chat/people/account-lookup.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { transact } from '../../../../chat/store-access/transaction.js';
import { day } from '../../../../platform/time/durations.js';
import type { Store } from '../../../../storage/kv/store.js';
import { codeEmail, testEmail } from './email-templates.js';
import { forgetMailIfDeleted } from './forget-mail.js';
import { mailAddress } from './mail-address.js';
import type { MailOutcome } from './mail-service.js';
import { mailTables, type MailBoxRecord, type MailCodeRecord, type MailLanguage } from './mail-tables.js';
import type { Mailer } from './mailer.js';
import { mailReasons } from './reasons.js';

/** Milliseconds for which a code can be entered. */
const codeTime = 3_600_000;
/** Wrong codes after which the right one no longer works. */
const mostTries = 5;
/** Codes that a person can ask for in a day, so that nobody is flooded with them. */
const mostCodes = 5;

/** What a person wants to be sent. */
export type MailSettingsUpdate = {
  readonly address: string;
  /** Letters contain the beginnings of messages. */
  readonly withText: boolean;
  readonly language: MailLanguage;
};

export type MailState = {
  /** Whether the server sends mail. */
  readonly available: boolean;
  /** The confirmed address; '': none. */
  readonly address: string;
  readonly withText: boolean;
  /** An address to which a code was sent that has not been entered yet; '': none. */
  readonly unconfirmed: string;
  /** The last address was forgotten, because its mail server refused it for good. */
  readonly refused: boolean;
};

/** Undefined unless the person has a confirmed address. */
export async function readMailBox(store: Store, accountId: string): Promise<MailBoxRecord | undefined> {
  const box = (await readRow(store, mailTables.box.at(accountId)))?.record;
  return box?.address ? box : undefined;
}

/** A value for `secret` of a `MailBoxRecord`. */
export function newMailSecret(random: ChatContext['random']): string {
  return Buffer.from(random(16)).toString('base64url');
}

/** Stores where people get mail about unread messages. An address is used once its owner has entered a code. */
export class MailStore {
  constructor(
    private readonly context: ChatContext,
    private readonly mailer: Mailer,
    private readonly proofs: { requireProof(caller: Caller): Promise<void> },
  ) {}

  async state({ accountId }: Caller): Promise<MailState> {
    const [box, code] = await read(this.context.store, placesOf(accountId));
    const isOpen = code !== undefined && this.isValid(code.record);
    return {
      available: await this.mailer.check(),
      address: box?.record.address ?? '',
      withText: box?.record.withText ?? false,
      unconfirmed: isOpen ? code.record.address : '',
      refused: box?.record.address === '',
    };
  }

  /**
   * Sends a code to a new address. Throws MAIL_OFF, MAIL_ADDRESS_INVALID, MAIL_ADDRESS_REFUSED, MAIL_CODES_TOO_MANY or
   * MAIL_NOT_SENT.
   */
  async set(caller: Caller, { address: typed, withText, language }: MailSettingsUpdate): Promise<MailState> {
    await this.mailer.require();
    const address = requireAddress(typed);
    const { store, now, random } = this.context;
    const { accountId } = caller;
    const { username } = (await callerProfile(store, accountId)).record;
    const code = await transact(store, async (tx) => {
      const [box, last] = await tx.read(placesOf(accountId));
      if (box?.record.address === address) {
        tx.put(box, { ...box.record, withText, language });
        return undefined;
      }
      const isSameDay = last !== undefined && last.record.countTime > now() - day;
      const count = isSameDay ? last.record.count : 0;
      if (count >= mostCodes) throw new ChatError(mailReasons.MAIL_CODES_TOO_MANY);
      const made = String(Buffer.from(random(6)).readUIntBE(0, 6) % 1_000_000).padStart(6, '0');
      tx.put(mailTables.code.at(accountId), {
        address,
        withText,
        language,
        code: made,
        createTime: now(),
        tries: 0,
        count: count + 1,
        countTime: isSameDay ? last.record.countTime : now(),
      });
      return made;
    });
    if (code !== undefined) {
      await forgetMailIfDeleted(store, accountId);
      const { result } = await this.mailer.send(codeEmail(address, username, code, language));
      if (result !== 'accepted') {
        await this.forgetCode(accountId, code);
        throw new ChatError(
          result === 'refused' ? mailReasons.MAIL_ADDRESS_REFUSED : mailReasons.MAIL_NOT_SENT,
        );
      }
    }
    return this.state(caller);
  }

  /** Uses the address from now on. Throws MAIL_CODE_WRONG, or PROOF_NEEDED if `requireProof` is set. */
  async confirm(caller: Caller, typed: string, { requireProof = false } = {}): Promise<MailState> {
    const { store, now, random } = this.context;
    const { accountId } = caller;
    const isUnproven = await this.isUnproven(caller, requireProof);
    const isRight = await transact(store, async (tx) => {
      const [box, code] = await tx.read(placesOf(accountId));
      if (!code || !this.isValid(code.record)) return false;
      const { record } = code;
      if (record.code !== typed.replace(/\D/g, '')) {
        tx.put(code, { ...record, tries: record.tries + 1 });
        return false;
      }
      const { address, withText, language } = record;
      const confirmed = {
        address,
        withText,
        language,
        secret: newMailSecret(random),
        isThere: true,
        awayTime: now(),
        toldTime: box?.record.toldTime ?? 0,
        failures: 0,
        retryTime: 0,
        ...(isUnproven && { isUnproven }),
      };
      tx.put(mailTables.box.at(accountId), confirmed, { erase: true });
      tx.put(code, { ...record, address: '', code: '' });
      return true;
    });
    if (!isRight) throw new ChatError(mailReasons.MAIL_CODE_WRONG);
    return this.state(caller);
  }

  /** Idempotent. */
  async remove({ accountId }: Pick<Caller, 'accountId'>): Promise<void> {
    await this.removeIf(accountId, () => true);
  }

  /** For the link in letters, without a login. Returns false if the link is no longer valid. */
  async stop(link: string): Promise<boolean> {
    const [, accountId = '', secret = ''] = /^([\w-]{22})\.([\w-]{22})$/.exec(link) ?? [];
    return accountId !== '' && this.removeIf(accountId, (box) => box.secret === secret);
  }

  /** Sends a letter for a test. Returns what the mail server has answered. Throws MAIL_OFF or MAIL_ADDRESS_INVALID. */
  async test(typed: string): Promise<{ readonly sent: boolean } & Omit<MailOutcome, 'result'>> {
    await this.mailer.require();
    const { result, ...rest } = await this.mailer.send(testEmail(requireAddress(typed)));
    return { sent: result === 'accepted', ...rest };
  }

  /** Otherwise, a stranger at an open session could add an address, and take the account with a reset link. */
  private async isUnproven(caller: Caller, requireProof: boolean): Promise<boolean> {
    const { store } = this.context;
    try {
      await this.proofs.requireProof(caller);
      return false;
    } catch (error) {
      if (!isRefusal(error, 'PROOF_NEEDED')) throw error;
      // People without a password get no reset links, so they aren't asked.
      if (requireProof && (await callerAccount(store, caller.accountId)).account.record.passwordHash !== '')
        throw error;
      return true;
    }
  }

  private isValid({ code, createTime, tries }: MailCodeRecord): boolean {
    return code !== '' && tries < mostTries && createTime > this.context.now() - codeTime;
  }

  /** The number of codes is kept. */
  private async forgetCode(accountId: string, code: string): Promise<void> {
    await transact(this.context.store, async (tx) => {
      const row = await tx.readRow(mailTables.code.at(accountId));
      if (row?.record.code === code) tx.put(row, { ...row.record, address: '', code: '' });
    });
  }

  private async removeIf(accountId: string, isMeant: (box: MailBoxRecord) => boolean): Promise<boolean> {
    return transact(this.context.store, async (tx) => {
      const box = await tx.readRow(mailTables.box.at(accountId));
      if (!box || !isMeant(box.record)) return false;
      tx.delete(box);
      tx.useReserve();
      return true;
    });
  }
}

function placesOf(accountId: string) {
  return [mailTables.box.at(accountId), mailTables.code.at(accountId)] as const;
}

function requireAddress(typed: string): string {
  const address = mailAddress(typed);
  if (address === undefined) throw new ChatError(mailReasons.MAIL_ADDRESS_INVALID);
  return address;
}
