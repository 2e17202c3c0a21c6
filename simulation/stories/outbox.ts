// One story for each kind and method in the outbox's table. The provider fails twice. Then the sending node dies twice:
// before its request arrives, and after the provider has accepted one.
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { BotScope, BotService, HookEvent } from '../../src/api/holdfast/v1/bot_pb.js';
import { ContactKind } from '../../src/api/holdfast/v1/contact_pb.js';
import { DrillService } from '../../src/api/holdfast/v1/drill_pb.js';
import { EmailInvitationService } from '../../src/api/holdfast/v1/email_invitation_pb.js';
import { EncryptionService } from '../../src/api/holdfast/v1/encryption_pb.js';
import { PasswordResetService } from '../../src/api/holdfast/v1/password_reset_pb.js';
import { ReminderService } from '../../src/api/holdfast/v1/reminder_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import {
  notificationKinds,
  ruleOf,
  type NotificationKind,
} from '../../src/features/messaging/notifications/outbox/kinds.js';
import { deliveryMethods, type DeliveryMethod } from '../../src/model/content/urgent-timeline.js';
import { backOffDelay } from '../../src/platform/retry/back-off.js';
import { day, minute } from '../../src/platform/time/durations.js';
import type { Person } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';
import { setUpKeys } from './accounts.js';
import { addContact, addEmail, addPushover, pushesTo } from './notifications.js';

const { acknowledgeMessage, resolveUrgent, setEscalationPolicy } = UrgentService.method;

const urgent = { content: { type: { case: 'urgent', value: {} } } } as const;
/** Rounds of waiting. Together they are shorter than the time after which a page or a drill is repeated anyway. */
const maxRounds = 30;

/** Ben can only be reached by `method`, and Ann not at all. */
type Cast = {
  readonly stage: Stage;
  readonly ann: Person;
  readonly ben: Person;
  readonly method: DeliveryMethod;
};

type Cause = {
  /** Recognizes the notification among the requests of its method. */
  readonly pattern: RegExp;
  /** Milliseconds to skip in each round. Default: the kind's first delay. */
  readonly pace?: number;
  readonly begin: (cast: Cast) => Promise<unknown>;
};

const causes: Record<NotificationKind, Cause> = {
  page: { pattern: /site is down|"purpose":"page"/, begin: page },
  'urgent-notice': {
    pattern: /reached nobody/,
    begin: async ({ ann, ben }) => ben.say(ann, 'The site is down', urgent),
  },
  security: {
    pattern: /keysReset|encryption keys/i,
    async begin({ stage, ben }) {
      await stage.operator.call(EncryptionService.method.setEncryptionPolicy, { allowed: true });
      await setUpKeys(ben, 'first', '');
      await setUpKeys(ben, 'second', 'first');
    },
  },
  'password-reset': {
    pattern: /#\/reset\//,
    begin: async ({ stage }) =>
      stage.device().call(PasswordResetService.method.requestPasswordReset, { account: 'ben' }),
  },
  reminder: {
    pattern: /textReminder/,
    async begin({ stage, ben }) {
      const remindTime = timestampFromMs(Date.now() + 10 * minute);
      await ben.call(ReminderService.method.setTextReminder, { id: 'lunch', text: 'Lunch', remindTime });
      stage.skip(10 * minute);
    },
  },
  notice: {
    pattern: /escalation step/i,
    async begin({ stage, ann, ben }) {
      const policy = { steps: [{ people: ['ann'] }] };
      await ben.call(setEscalationPolicy, { conversationId: await stage.channel(ben, ann), policy });
    },
  },
  drill: {
    pattern: /drill/i,
    begin: async ({ stage }) =>
      stage.operator.call(DrillService.method.startDrill, { id: 'first', to: ['ben'], email: true }),
  },
  withdrawal: {
    pattern: /"token":""/,
    async begin(cast) {
      const { stage, ben } = cast;
      const sent = await page(cast);
      await stage.eventually('the page rings', () => pushesTo(stage, ben).some((push) => push.urgent), true);
      await ben.call(acknowledgeMessage, sent);
    },
  },
  recovery: {
    pattern: /"recovered":true/,
    async begin({ stage, ann, ben }) {
      const conversationId = await stage.channel(ann, ben);
      const named = { conversationId, name: 'monitor' };
      await ann.attempt(BotService.method.createBot, named);
      const { token } = await ann.call(BotService.method.createBotToken, { ...named, scope: BotScope.WRITE });
      const bot = stage.device('monitor[bot]', token);
      const { seq } = await bot.say(conversationId, '@ben The site is down', urgent);
      await bot.call(resolveUrgent, { conversationId, seq });
    },
  },
  'expiry-warning': {
    pattern: /expire/i,
    // Its job runs once an hour.
    pace: 20 * minute,
    begin: ({ stage }) => Promise.resolve(stage.skip(80 * day)),
  },
  invitation: {
    pattern: /#\/invitation\//,
    begin: async ({ stage }) =>
      stage.operator.call(EmailInvitationService.method.inviteByEmail, {
        people: [{ address: 'dan@example.org' }],
      }),
  },
};

async function page({ stage, ann, ben, method }: Cast): Promise<{ conversationId: string; seq: bigint }> {
  const conversationId = await stage.channel(ann, ben);
  const step = { people: ['ben'], email: method === 'email', hookId: '' };
  if (method === 'hook') {
    const bot = { conversationId, name: 'gateway' };
    await ann.attempt(BotService.method.createBot, bot);
    const hook = { ...bot, url: 'https://hooks.example/', events: [HookEvent.ESCALATIONS] };
    step.hookId = (await ann.call(BotService.method.createHook, hook)).hook?.id ?? '';
  }
  await ann.call(setEscalationPolicy, { conversationId, policy: { steps: [step] } });
  const { seq } = await ann.say(conversationId, 'The site is down', urgent);
  return { conversationId, seq };
}

async function addMethod({ stage, ben, method }: Cast): Promise<void> {
  if (method === 'push') await stage.enablePush(ben);
  else if (method === 'email') await addEmail(stage, ben);
  else if (method === 'pushover') await addPushover(stage, ben);
  else if (method === 'ntfy') await addContact(stage, ben, ContactKind.NTFY, '');
  else if (method !== 'hook')
    await addContact(stage, ben, method === 'sms' ? ContactKind.SMS : ContactKind.VOICE, '+15551234567');
}

function story(kind: NotificationKind, method: DeliveryMethod): Scenario {
  const { pattern, begin, pace = backOffDelay(0, ruleOf(kind, method).delays) } = causes[kind];
  return {
    name: `outbox-${kind}-${method}`,
    async play(stage) {
      await stage.start();
      const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
      const cast = { stage, ann, ben, method };
      await addMethod(cast);
      const { cluster } = stage;
      let requests = 0;
      stage.providers.script = (used, sent) => {
        if (used !== method || !pattern.test(sent)) return undefined;
        requests += 1;
        if (requests === 3 || requests === 4) cluster.fail(cluster.node(cluster.leader), 'crash', 500);
        return requests <= 3 ? 'down' : 'accepted';
      };
      const copies = (): number => Math.max(0, requests - 3);
      await stage.withFaults(async () => {
        await begin(cast);
        // The last rounds give a further copy time to arrive.
        for (let round = 0, last = maxRounds; round < last; round += 1) {
          if (copies() >= 2) last = Math.min(last, round + 4);
          await stage.wait(2_000);
          stage.skip(pace);
        }
      });
      // A further fault may delay the notification, and cause a further copy.
      if (stage.isRehearsal)
        stage.expect('it arrives, with at most one duplicate', [1, 2].includes(copies()), true);
      else await stage.eventually('it arrives', () => copies() > 0, true);
    },
  };
}

export const outboxStories: readonly Scenario[] = (
  Object.keys(notificationKinds) as NotificationKind[]
).flatMap((kind) =>
  deliveryMethods
    .filter((method) => method in notificationKinds[kind].methods)
    .map((method) => story(kind, method)),
);
