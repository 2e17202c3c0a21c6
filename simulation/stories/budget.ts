import { ContactKind, ContactService } from '../../src/api/holdfast/v1/contact_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { minute } from '../../src/platform/time/durations.js';
import type { Scenario, Stage } from '../stage/stage.js';
import { addContact } from './notifications.js';

const { acknowledgeMessage, setEscalationPolicy } = UrgentService.method;

const urgent = { content: { type: { case: 'urgent', value: {} } } } as const;

/** Ann pages Ben, who has one contact method. */
async function begin(stage: Stage, kind: ContactKind, address: string, repeatSeconds: number) {
  await stage.start();
  const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
  const conversationId = await stage.channel(ann, ben);
  await addContact(stage, ben, kind, address);
  await ann.call(setEscalationPolicy, { conversationId, policy: { repeatSeconds } });
  const page = async (text: string) => {
    const { seq } = await ann.say(conversationId, `@ben ${text}`, urgent);
    return { conversationId, seq };
  };
  const texts = () => stage.providers.pages.map(({ text }) => text);
  return { ben, page, texts };
}

const combinedTexts: Scenario = {
  name: 'budget-combined-texts',
  async play(stage) {
    const { page, texts } = await begin(stage, ContactKind.SMS, '+15551234567', 3_600);
    const smsBurst = 4;
    await stage.operator.call(ContactService.method.updatePaging, { settings: { smsBurst } });
    for (const text of ['one', 'two']) await page(text);
    await stage.eventually('half of the limit goes at once', () => texts().length, 2);
    await stage.withFaults(async () => {
      for (const text of ['three', 'four', 'five']) await page(text);
      await stage.wait(2_000);
      stage.skip(4 * minute);
      await stage.wait(3_000);
    });
    if (stage.isRehearsal) stage.expect('the other pages share one text', texts().length, 3);
    stage.expect('the limit holds', texts().length <= smsBurst, true);
    const announced = () =>
      texts().reduce((sum, text) => sum + Number(/(\d+) pages/.exec(text)?.[1] ?? 1), 0);
    await stage.eventually('each page is in a text', () => announced() >= 5, true);
  },
};

const endOfQuota: Scenario = {
  name: 'budget-end-of-quota',
  async play(stage) {
    const { ben, page, texts } = await begin(stage, ContactKind.NTFY, '', 30);
    const { providers } = stage;
    await stage.operator.call(ContactService.method.updatePaging, { settings: { withText: true } });
    const quota = { left: 4, most: 250 };
    providers.ntfyQuota = quota;
    await stage.withFaults(async () => {
      const first = await page('one');
      for (let repeats = 0; repeats < 4; repeats += 1) {
        await stage.wait(2_000);
        stage.skip(30_000);
      }
      await ben.call(acknowledgeMessage, first);
      await stage.wait(2_000);
    });
    // A node that dies during a send repeats it.
    stage.expect('repeats and cleanup leave the reserve', quota.left >= 2, true);
    await page('two');
    await stage.eventually('the next page rings', () => texts().some((text) => text.includes('two')), true);
  },
};

export const budgetStories: readonly Scenario[] = [combinedTexts, endOfQuota];
