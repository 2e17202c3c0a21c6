import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { callerProfile } from '../../../chat/people/account-lookup.js';
import type { MailCodeRecord } from './mail-tables.js';
import { applied, optimistically, readRecord, storedRecord } from '../../../chat/store-access/optimistic.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import { notificationReasons } from '../reasons.js';
import { mailTables } from './mail-tables.js';
import { codeEmail, testEmail } from './email-templates.js';
import { mailAddress } from './mail-address.js';
import type { MailService } from './mail-service.js';
import type { Mail, MailState, MailSettingsUpdate } from './mail.js';

/** Milliseconds for which a code can be entered. */
const codeTime = 3_600_000;
/** Wrong codes after which the right one no longer works. */
const mostTries = 5;
/** Codes that a person can ask for in a day, so that nobody is flooded with them. */
const mostCodes = 5;
const day = 86_400_000;

/** Stores where people get mail about unread messages. An address is used once its owner has entered a code. */
export class MailStore implements Mail {
  constructor(
    private readonly context: ChatContext,
    /** Undefined: no mail is sent. */
    private readonly service: MailService | undefined,
  ) {}

  async state({ accountId }: Caller): Promise<MailState> {
    const { service } = this;
    const { box, code } = await this.read(accountId);
    const isOpen = code !== undefined && this.isValid(code.record);
    return {
      available: service !== undefined,
      address: box?.record.address ?? '',
      withText: box?.record.withText ?? false,
      unconfirmed: isOpen ? code.record.address : '',
      refused: box?.record.address === '',
    };
  }

  async set(caller: Caller, { address: typed, withText, language }: MailSettingsUpdate): Promise<MailState> {
    const service = this.requireService();
    const address = mailAddress(typed);
    if (address === undefined) throw new ChatError(notificationReasons.MAIL_ADDRESS_INVALID);
    const { store, now, random } = this.context;
    await requireSchema(store, 3);
    const { accountId } = caller;
    const { username } = (await callerProfile(store, accountId)).record;
    const code = await optimistically(async () => {
      const { box, code: last } = await this.read(accountId);
      if (box?.record.address === address) {
        const value = mailTables.box.encode({ ...box.record, withText, language });
        const key = mailTables.box.key(accountId);
        const checks = [{ key, revision: box.revision }];
        const result = await store.commit({ checks, writes: [{ type: 'put', key, value }] });
        return applied(result) && '';
      }
      const isSameDay = last !== undefined && last.record.countTime > now() - day;
      const count = isSameDay ? last.record.count : 0;
      if (count >= mostCodes) throw new ChatError('MAIL_CODES_TOO_MANY');
      const made = String(Buffer.from(random(6)).readUIntBE(0, 6) % 1_000_000).padStart(6, '0');
      const record: MailCodeRecord = {
        ...{ address, withText, language, code: made, createTime: now(), tries: 0 },
        ...{ count: count + 1, countTime: isSameDay ? last.record.countTime : now() },
      };
      return (await this.putCode(accountId, record, last?.revision)) && made;
    });
    if (code !== '') {
      const { result } = await service.send(codeEmail(address, username, code, language));
      if (result !== 'accepted') {
        await this.forgetCode(accountId, code);
        throw new ChatError(
          result === 'refused' ? notificationReasons.MAIL_ADDRESS_REFUSED : notificationReasons.MAIL_NOT_SENT,
        );
      }
    }
    return this.state(caller);
  }

  async confirm(caller: Caller, typed: string): Promise<MailState> {
    const { store, now, random } = this.context;
    const { accountId } = caller;
    const isRight = await optimistically(async () => {
      const { box, code } = await this.read(accountId);
      if (!code || !this.isValid(code.record)) return { right: false };
      const { record, revision } = code;
      if (record.code !== typed.replace(/\D/g, '')) {
        const tried = { ...record, tries: record.tries + 1 };
        return (await this.putCode(accountId, tried, revision)) && { right: false };
      }
      const { address, withText, language } = record;
      const [key, codeKey] = [mailTables.box.key(accountId), mailTables.code.key(accountId)];
      const value = mailTables.box.encode({
        ...{ address, withText, language, secret: Buffer.from(random(16)).toString('base64url') },
        ...{ isThere: true, awayTime: now(), toldTime: box?.record.toldTime ?? 0, failures: 0, retryTime: 0 },
      });
      const result = await store.commit({
        checks: [
          { key, revision: box?.revision ?? null },
          { key: codeKey, revision },
        ],
        writes: [
          { type: 'put', key, value, erase: true },
          {
            type: 'put',
            key: codeKey,
            value: mailTables.code.encode({ ...record, address: '', code: '' }),
          },
        ],
      });
      return applied(result) && { right: true };
    });
    if (!isRight.right) throw new ChatError(notificationReasons.MAIL_CODE_WRONG);
    return this.state(caller);
  }

  async remove({ accountId }: Pick<Caller, 'accountId'>): Promise<void> {
    await this.removeIf(accountId, () => true);
  }

  async stop(link: string): Promise<boolean> {
    const [, accountId = '', secret = ''] = /^([\w-]{22})\.([\w-]{22})$/.exec(link) ?? [];
    return accountId !== '' && this.removeIf(accountId, (box) => box.secret === secret);
  }

  async test(typed: string) {
    const service = this.requireService();
    const address = mailAddress(typed);
    if (address === undefined) throw new ChatError(notificationReasons.MAIL_ADDRESS_INVALID);
    const { result, answer } = await service.send(testEmail(address));
    return { sent: result === 'accepted', answer };
  }

  private requireService(): MailService {
    if (!this.service) throw new ChatError(notificationReasons.MAIL_OFF);
    return this.service;
  }

  private async read(accountId: string) {
    const requests = [{ key: mailTables.box.key(accountId) }, { key: mailTables.code.key(accountId) }];
    const { results } = await this.context.store.read(requests);
    return {
      box: storedRecord(results[0]?.[0], mailTables.box),
      code: storedRecord(results[1]?.[0], mailTables.code),
    };
  }

  private isValid({ code, createTime, tries }: MailCodeRecord): boolean {
    return code !== '' && tries < mostTries && createTime > this.context.now() - codeTime;
  }

  private async putCode(accountId: string, record: MailCodeRecord, revision: number | undefined) {
    const key = mailTables.code.key(accountId);
    const value = mailTables.code.encode(record);
    const checks = [{ key, revision: revision ?? null }];
    return applied(await this.context.store.commit({ checks, writes: [{ type: 'put', key, value }] }));
  }

  /** The number of codes is kept. */
  private async forgetCode(accountId: string, code: string): Promise<void> {
    await optimistically(async () => {
      const stored = await readRecord(this.context.store, mailTables.code.key(accountId), mailTables.code);
      if (stored?.record.code !== code) return true;
      return this.putCode(accountId, { ...stored.record, address: '', code: '' }, stored.revision);
    });
  }

  private async removeIf(
    accountId: string,
    isMeant: (box: { readonly secret: string }) => boolean,
  ): Promise<boolean> {
    const { store } = this.context;
    const key = mailTables.box.key(accountId);
    const removed = await optimistically(async () => {
      const stored = await readRecord(store, key, mailTables.box);
      if (!stored || !isMeant(stored.record)) return { removed: false };
      const checks = [{ key, revision: stored.revision }];
      const result = await store.commit({ reserve: true, checks, writes: [{ type: 'delete', key }] });
      return applied(result) && { removed: true };
    });
    return removed.removed;
  }
}
