import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { CallService } from '../../src/api/holdfast/v1/call_pb.js';
import { ContactKind, ContactService, ContactState } from '../../src/api/holdfast/v1/contact_pb.js';
import { CallOutcome } from '../../src/api/holdfast/v1/content_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { DrillReach, DrillService } from '../../src/api/holdfast/v1/drill_pb.js';
import { MailService } from '../../src/api/holdfast/v1/mail_pb.js';
import { NoticeService } from '../../src/api/holdfast/v1/notice_pb.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import type { Person } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';

const { addContactMethod, getContacts, testContactMethod, verifyContactMethod } = ContactService.method;
const { answerDrill, getPendingDrill, listDrillResults, listDrills, setDrillSchedule, startDrill } =
  DrillService.method;
const { confirmMail, getMail, setMail } = MailService.method;

const hour = 3_600_000;
const day = 24 * hour;

export function pushesTo(stage: Stage, { username }: Person): PushPayload[] {
  return stage.providers.pushes.flatMap(({ device, payload }) => (device === username ? payload : []));
}

/** The kind of each notice, once for each of its events. */
export async function noticesOf(person: Person): Promise<string[]> {
  const { notices } = await person.call(NoticeService.method.listNotices, {});
  return notices.flatMap(({ kind, count }) => Array<string>(count).fill(kind)).sort();
}

/** Returns the ID of the verified method. */
export async function addPushover(stage: Stage, person: Person): Promise<string> {
  return addContact(stage, person, ContactKind.PUSHOVER, person.username.padEnd(30, '0'));
}

export async function addContact(
  stage: Stage,
  person: Person,
  kind: ContactKind,
  address: string,
): Promise<string> {
  const { id } = await person.call(addContactMethod, { kind, address });
  // A call speaks the digits one by one.
  await person.call(verifyContactMethod, {
    id,
    code: codeIn(stage.providers.pages.pop()?.text.replaceAll(', ', '')),
  });
  return id;
}

export async function addEmail(stage: Stage, person: Person): Promise<void> {
  await person.call(setMail, { address: `${person.username}@mail.example`, withText: true });
  await person.attempt(confirmMail, { code: codeIn(stage.providers.emails.pop()?.subject) });
}

function codeIn(text = ''): string {
  return /\d{6}/.exec(text)?.[0] ?? '';
}

function drillStory(name: string, begin: (ann: Person, stage: Stage) => Promise<unknown>): Scenario {
  return {
    name,
    jobs: name === 'scheduled-drill' ? ['drills'] : [],
    async play(stage) {
      await stage.start();
      const ann = await stage.owner('ann');
      await Promise.all([stage.enablePush(ann), addEmail(stage, ann)]);
      const token = () => pushesTo(stage, ann).find(({ check }) => check)?.check?.token ?? '';
      await stage.withFaults(async () => {
        await begin(ann, stage);
        await stage.eventually('the drill rings', () => token() !== '', true);
        await stage.device().call(answerDrill, { pushToken: token() });
      });
      const { drills } = await ann.call(listDrills, {});
      stage.expect('there is one drill', drills.length, 1);
      const report = async () =>
        (await ann.call(listDrillResults, { id: drills[0]?.id ?? '' })).results.map((one) => [
          one.reach,
          one.answerTime !== undefined,
        ]);
      await stage.eventually('the report has the push and the response', report, [[DrillReach.PUSHED, true]]);
      await stage.eventually('the drill is emailed', () => stage.providers.emails.length > 0, true);
    },
  };
}

export const notificationStories: readonly Scenario[] = [
  {
    name: 'push',
    jobs: ['push_notifications'],
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
      await stage.enablePush(ben);
      await stage.wait(1_000);
      await stage.withFaults(async () => {
        const { conversationId, seq } = await ann.say(ben, 'Lunch?');
        await stage.eventually('the message is pushed', () => pushesTo(stage, ben).at(-1)?.text, 'Lunch?');
        await ben.call(ConversationService.method.markRead, { conversationId, seq });
        // The job stores its position this often.
        stage.skip(30_000);
        await stage.wait(1_500);
      });
      // A device ignores a late copy of a message that it has shown.
      const isRemoved = () => pushesTo(stage, ben).some(({ seq }) => seq === 0);
      await stage.eventually('reading removes the notification', isRemoved, true);
    },
  },
  {
    name: 'email-digest',
    jobs: ['mail_digests'],
    async play(stage) {
      await stage.start();
      const [ann, ben, cam] = await Promise.all([
        stage.person('ann'),
        stage.person('ben'),
        stage.person('cam'),
      ]);
      const nextRound = async (): Promise<void> => {
        stage.skip(5 * hour);
        await stage.wait(2_000);
      };
      const people = [ann, ben, cam];
      for (const person of people) await addEmail(stage, person);
      await nextRound();
      await Promise.all([ann.say(ben, 'Lunch?'), ben.say(cam, 'Lunch?'), cam.say(ann, 'Lunch?')]);
      await stage.withFaults(async () => nextRound().then(nextRound));
      await nextRound();
      const addresses = stage.providers.emails.map(({ to }) => to);
      stage.expect('nobody gets two emails', addresses, [...new Set(addresses)]);
      // A node sends two at a time, and a crash can lose both.
      stage.expect('the other emails are sent', addresses.length >= people.length - 2, true);
    },
  },
  {
    name: 'contact-setup',
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      await stage.withFaults(async () => {
        await addEmail(stage, ann);
        await addPushover(stage, ann);
      });
      const states = (await ann.call(getContacts, {})).contacts?.methods.map(({ state }) => state);
      stage.expect('the method stays verified', states, [ContactState.READY]);
      stage.expect(
        'the address is confirmed',
        (await ann.call(getMail, {})).mail?.address,
        'ann@mail.example',
      );
    },
  },
  {
    name: 'contact-broken',
    async play(stage) {
      const { paging } = stage.providers.options;
      const rejection = { status: 'bad-address', cause: 'unknown user' } as const;
      let isBroken = false;
      await stage.start(() => ({
        paging: paging && {
          ...paging,
          send: async (page, signal) => (isBroken ? rejection : paging.send(page, signal)),
        },
      }));
      const ann = await stage.person('ann');
      const id = await addPushover(stage, ann);
      await stage.withFaults(async () => {
        for (isBroken of [true, false]) {
          // A test doesn't fail if its effect on the method can't be stored. The next one makes up for it.
          for (let i = 0; i < 2; i += 1) await ann.call(testContactMethod, { id });
          await stage.drain();
          const state = (await ann.call(getContacts, {})).contacts?.methods[0]?.state;
          stage.expect(
            'the state follows the test',
            state,
            isBroken ? ContactState.BROKEN : ContactState.READY,
          );
          stage.expect(
            'the notice follows the test',
            await noticesOf(ann),
            isBroken ? ['contact-broken'] : [],
          );
        }
      });
    },
  },
  drillStory('drill', async (ann) => ann.call(startDrill, { id: 'first', email: true })),
  drillStory('scheduled-drill', async (ann, stage) => {
    const schedule = { nextTime: timestampFromMs(Date.now() + hour), intervalDays: 7, email: true };
    await ann.call(setDrillSchedule, { schedule });
    await stage.drain();
    stage.skip(hour);
  }),
  {
    name: 'session-expiry-warning',
    jobs: ['expiry_warnings'],
    async play(stage) {
      await stage.start();
      const ann = await stage.person('ann');
      await Promise.all([stage.enablePush(ann), addEmail(stage, ann)]);
      await stage.withFaults(async () => {
        stage.skip(80 * day);
        await stage.wait(1_500);
      });
      stage.skip(hour);
      await stage.wait(1_500);
      stage.expect(
        'there is one email, or copies of it',
        new Set(stage.providers.emails.map(({ id }) => id)).size,
        1,
      );
      await stage.device().call(answerDrill, { pushToken: pushesTo(stage, ann).at(-1)?.check?.token ?? '' });
      stage.skip(20 * day);
      stage.expect('the push renews the session', (await ann.attempt(getPendingDrill, {})).reason, '');
    },
  },
  {
    name: 'call-record',
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
      const conversationId = await stage.channel(ann, ben);
      const { seq } = await ann.say(conversationId, '', { content: { type: { case: 'call', value: {} } } });
      await stage.withFaults(async () => {
        for (const ended of [false, true])
          await Promise.all(
            [ann, ben].map(async (one) =>
              one.call(CallService.method.recordCall, { conversationId, seq, ended }),
            ),
          );
      });
      const calls = (await ben.messages(conversationId)).map(({ content }) =>
        content?.type.case === 'call'
          ? [content.type.value.outcome, content.type.value.participants.length]
          : [],
      );
      stage.expect('the call has ended, with both people', calls, [[CallOutcome.COMPLETED, 2]]);
    },
  },
];
