// Ben is on call, has Pushover, and isn't in Ann's channel. Its policy pages the schedule, and then Cam.
import { ConversationService, GroupJoin } from '../../src/api/holdfast/v1/conversation_pb.js';
import { OnCallService } from '../../src/api/holdfast/v1/on_call_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import type { Scenario, Stage } from '../stage/stage.js';
import { addPushover, noticesOf, pushesTo } from './notifications.js';

const { acknowledgeMessage, setEscalationPolicy } = UrgentService.method;

const urgent = { content: { type: { case: 'urgent', value: {} } } } as const;

async function setUp(stage: Stage, join: GroupJoin, afterSeconds: number) {
  await stage.start();
  const [ann, ben, cam] = await Promise.all([stage.person('ann'), stage.person('ben'), stage.person('cam')]);
  await Promise.all([addPushover(stage, ben), stage.enablePush(ben), stage.enablePush(cam)]);
  const layers = [{ people: ['ben'], start: '2020-01-06T09:00', turnHours: 168 }];
  await ann.call(OnCallService.method.createSchedule, {
    settings: { name: 'primary', timeZone: 'UTC', layers },
  });
  const channel = { title: 'Ops', handle: 'ops', join, usernames: ['cam'], clientGroupId: 'ops' };
  const { conversation } = await ann.call(ConversationService.method.createGroup, channel);
  const conversationId = conversation?.id ?? '';
  const steps = [
    { afterSeconds, teams: ['primary'] },
    { afterSeconds: 900, people: ['cam'] },
  ];
  await ann.call(setEscalationPolicy, { conversationId, policy: { steps } });
  return { ann, ben, cam, conversationId };
}

/** Without a delay, the send lets Ben join. With one, the job does. */
function joining(name: string, afterSeconds: number): Scenario {
  return {
    name,
    async play(stage) {
      const { ann, ben, conversationId } = await setUp(stage, GroupJoin.OPEN, afterSeconds);
      await stage.withFaults(async () => {
        const { seq } = await ann.say(conversationId, 'The site is down', urgent);
        stage.skip(afterSeconds * 1_000);
        await stage.eventually(
          'the page arrives',
          () => pushesTo(stage, ben).some((push) => push.urgent),
          true,
        );
        await stage.eventually('the phone rings', () => stage.providers.repeating.size > 0, true);
        await ben.call(acknowledgeMessage, { conversationId, seq });
      });
      const texts = (await ben.messages(conversationId)).map(({ text }) => text);
      stage.expect('Ben can read the message', texts, ['The site is down']);
    },
  };
}

export const standInStories: readonly Scenario[] = [
  joining('stand-in-joins-at-send', 0),
  joining('stand-in-joins-at-step', 60),
  {
    name: 'stand-in-stays-outside',
    async play(stage) {
      const { ann, ben, cam, conversationId } = await setUp(stage, GroupJoin.INVITED, 0);
      await stage.withFaults(async () => {
        await ann.say(conversationId, 'The site is down', urgent);
        await stage.eventually('the phone rings', () => stage.providers.repeating.size > 0, true);
        await stage.eventually(
          'the next step rings',
          () => pushesTo(stage, cam).some((push) => push.urgent),
          true,
        );
      });
      stage.expect(
        'Ben has one notice',
        (await noticesOf(ben)).filter((kind) => kind.startsWith('page-')),
        ['page-unreadable'],
      );
      const seen = JSON.stringify(pushesTo(stage, ben));
      stage.expect(
        'G11: Ben learns nothing of the channel',
        [conversationId, 'Ops', 'site is'].filter((one) => seen.includes(one)),
        [],
      );
    },
  },
];
