import { serverMessages } from '../../../model/i18n/server-messages.js';
import { day } from '../../../platform/time/durations.js';
import {
  readAllRecipients,
  readContacts,
  readPagingSettings,
  updateMethod,
  type Recipient,
} from './contact-rows.js';
import type { SendName } from './contact-tokens.js';
import type { ContactKind, PageState, PagingCallbacks, SpokenReply } from './paging-providers.js';
import { pagesMeant, parseReply } from './reply-codes.js';
import type { RungSenderDependencies } from './rung-sender.js';

/** Replies in a day to texts that have acknowledged nothing. Two machines must not text each other forever. */
const maxIdleReplies = 5;

type Answer = 'acknowledged' | 'ended' | 'whichOne' | 'help';

/** What people and providers send back. It needs only the store, so it works on any node. */
export class ContactCallbacks implements PagingCallbacks {
  constructor(private readonly dependencies: RungSenderDependencies) {}

  async isGenuine(token: string, kind: ContactKind): Promise<boolean> {
    return (await this.sentBy(kind, token)) !== undefined;
  }

  /** True also if the page has ended, because the person has nothing left to do. */
  async acknowledged(token: string, kind: ContactKind): Promise<boolean> {
    const name = await this.sentBy(kind, token);
    if (name) await this.acknowledge(name);
    return name !== undefined;
  }

  async keyPressed(token: string, key: string): Promise<SpokenReply> {
    const { context, tokens, rows } = this.dependencies;
    const name = await tokens.open(token);
    if (!name) return { text: serverMessages.en.t('contact.open'), language: 'en' };
    const { language } = await readContacts(context.store, name.accountId);
    const { t } = serverMessages[language];
    if (key !== '1') return { text: t('contact.press'), language, askAgain: true };
    // First, so that the end of the page doesn't hang up on the person.
    if (name.page !== '') await rows.settle(name, () => 'delivered');
    return { text: t((await this.acknowledge(name)) ? 'contact.acknowledged' : 'contact.ended'), language };
  }

  async stateChanged(token: string, state: PageState, reported?: ContactKind): Promise<void> {
    const { context, tokens, rows, sender } = this.dependencies;
    const name = await tokens.open(token);
    if (!name) return;
    if (name.page !== '') await rows.report(name, state);
    else if (state.status === 'acknowledged') await this.acknowledge(name);
    else {
      await sender.noteState(name.accountId, name.methodId, state, reported);
      await updateMethod(context.store, name.accountId, name.methodId, ({ kind, code, lastTest }) => {
        const result = sender.laterResultOf(kind, state);
        if (code?.time === name.send && state.status !== 'pending' && state.status !== 'delivered')
          return { lastTest: { time: code.time, result, acknowledged: false } };
        return lastTest?.time === name.send && lastTest.result === 'accepted'
          ? { lastTest: { ...lastTest, result } }
          : undefined;
      });
    }
  }

  /** Strangers get no reply. Several people can share a phone. */
  async smsReceived(from: string, text: string): Promise<string | undefined> {
    const { context, sender, budget } = this.dependencies;
    const people = (await readAllRecipients(context.store)).filter(
      ({ method }) => method.kind === 'sms' && method.address === from,
    );
    const [first] = people;
    if (!first) return undefined;
    const reply = parseReply(text);
    if (reply.type === 'stop' || reply.type === 'start') {
      for (const { accountId, method } of people)
        await sender.setState(accountId, method, reply.type === 'stop' ? 'stopped' : 'ready');
      return undefined;
    }
    const answer = reply.type === 'acknowledge' ? await this.acknowledgeByText(people, reply.code) : 'help';
    if (first.method.state === 'stopped') return undefined;
    const allowance =
      answer === 'acknowledged'
        ? { counter: 'confirmation', most: (await readPagingSettings(context.store)).smsPerDay }
        : { counter: 'reply', most: maxIdleReplies };
    const grant = await budget.charge([{ ...allowance, owner: first.accountId, window: day }]);
    return 'wait' in grant ? undefined : `Holdfast: ${serverMessages[first.language].t(`contact.${answer}`)}`;
  }

  /** ntfy's path needs no signature, so it must not take the token of a call, or of a topic that was removed. */
  private async sentBy(kind: ContactKind, token: string): Promise<SendName | undefined> {
    const { context, tokens } = this.dependencies;
    const name = await tokens.open(token);
    if (!name) return undefined;
    const { methods } = await readContacts(context.store, name.accountId);
    return methods.some((one) => one.id === name.methodId && one.kind === kind) ? name : undefined;
  }

  /** A reply without a code may be a late one to an earlier text, so it counts only if there was no other. */
  private async acknowledgeByText(people: readonly Recipient[], code: string | undefined): Promise<Answer> {
    const { context, rows } = this.dependencies;
    const accountIds = people.map(({ accountId }) => accountId);
    const [meant, ...others] = await pagesMeant(context, accountIds, code);
    if (!meant) return 'help';
    if (others.length > 0) return 'whichOne';
    return (await rows.acknowledge(meant)) ? 'acknowledged' : 'ended';
  }

  private async acknowledge(name: SendName): Promise<boolean> {
    const { context, rows } = this.dependencies;
    if (name.page !== '') return rows.acknowledge(name);
    await updateMethod(context.store, name.accountId, name.methodId, ({ lastTest }) =>
      lastTest?.time === name.send && !lastTest.acknowledged
        ? { lastTest: { ...lastTest, result: 'delivered', acknowledged: true } }
        : undefined,
    );
    return true;
  }
}
