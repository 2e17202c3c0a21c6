import { ConversationKind, ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { IncidentMark, IncidentService, IncidentStatus } from '../../src/api/holdfast/v1/incident_pb.js';
import { NoticeService } from '../../src/api/holdfast/v1/notice_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import type { Person } from '../stage/person.js';
import type { Scenario, Stage } from '../stage/stage.js';

const {
  declareIncident,
  changeIncident,
  attachAlert,
  markIncidentMessage,
  listIncidents,
  listIncidentTimeline,
} = IncidentService.method;

const urgency = { content: { type: { case: 'urgent', value: {} } } } as const;
const minute = 60_000;
/** Longer than the job's interval. */
const round = 12_000;

async function begin(stage: Stage) {
  await stage.start();
  const [ann, ben] = [await stage.person('ann'), await stage.person('ben')];
  const channel = await stage.channel(ann, ben);
  const sent = await ann.say(channel, 'Checkout is down @ben', urgency);
  await ben.call(UrgentService.method.acknowledgeMessage, { conversationId: channel, seq: sent.seq });
  return { ann, ben, alert: { conversationId: channel, seq: sent.seq } };
}

async function declared(stage: Stage) {
  const world = await begin(stage);
  const request = { title: 'Checkout down', usernames: ['ben'], clientRequestId: 'declare' };
  const conversationId = (await world.ann.call(declareIncident, request)).incident?.conversationId ?? '';
  const setStatus = async (status: IncidentStatus) =>
    world.ann.call(changeIncident, { conversationId, status, clientRequestId: crypto.randomUUID() });
  const timeline = async () =>
    (await world.ann.call(listIncidentTimeline, { conversationId })).entries.map(({ type }) => type.case);
  return { ...world, conversationId, setStatus, timeline };
}

async function listed(person: Person, request: object = {}): Promise<string[]> {
  return (await person.call(listIncidents, request)).incidents.map(({ conversationId }) => conversationId);
}

/** The audit expects that the job has removed what an interrupted request has left. */
async function rest(stage: Stage): Promise<void> {
  stage.skip(2 * minute);
  await stage.wait(2 * round);
}

export const incidentStories: readonly Scenario[] = [
  {
    name: 'incident-declaration',
    async play(stage) {
      const { ann, ben, alert } = await begin(stage);
      const request = { title: 'Checkout down', alert, clientRequestId: 'declare' };
      const answers = await stage.withFaults(async () =>
        Promise.all([ann.through(0), ben.through(1)].map(async (one) => one.call(declareIncident, request))),
      );
      await rest(stage);
      const ids = [...new Set(answers.map(({ incident }) => incident?.conversationId ?? ''))];
      stage.expect('both have the same incident', ids.length, 1);
      stage.expect('one has declared it', answers.filter(({ existing }) => !existing).length, 1);
      for (const person of [ann, ben]) {
        stage.expect('only that incident is listed', await listed(person), ids);
        stage.expect('the alert leads to it', await listed(person, { alert }), ids);
        const { conversations } = await person.call(ConversationService.method.listConversations, {
          kinds: [ConversationKind.GROUP],
        });
        const channels = conversations.map(({ id }) => id).filter((id) => id !== alert.conversationId);
        stage.expect('there is no other channel', channels, ids);
      }
    },
  },
  {
    name: 'incident-timeline',
    async play(stage) {
      const { ann, alert, conversationId, timeline } = await declared(stage);
      const [update, note] = [
        await ann.say(conversationId, 'Found it'),
        await ann.say(conversationId, 'v41'),
      ];
      await stage.withFaults(async () => {
        await ann.call(attachAlert, { conversationId, alert });
        await ann.call(markIncidentMessage, { conversationId, seq: note.seq, mark: IncidentMark.FOLLOW_UP });
        await ann.call(changeIncident, {
          conversationId,
          clientRequestId: 'c',
          lead: 'ben',
          updateSeq: update.seq,
        });
      });
      stage.expect('each entry is there once', await timeline(), [
        'alert',
        'change',
        'message',
        'message',
        'change',
      ]);
      stage.expect('the alert leads to the incident', await listed(ann, { alert }), [conversationId]);
    },
  },
  {
    name: 'incident-resolution',
    async play(stage) {
      const { ann, ben, conversationId, setStatus } = await declared(stage);
      await ann.say(conversationId, 'Help @ben', urgency);
      await stage.withFaults(async () => setStatus(IncidentStatus.RESOLVED));
      await rest(stage);
      const { pending } = await ben.call(UrgentService.method.listPendingUrgent, {});
      stage.expect('the page has ended', pending.length, 0);
      const { incident } = await ann.call(IncidentService.method.getIncident, { conversationId });
      stage.expect("the page's time is kept for the review", incident?.firstPageTime !== undefined, true);
      stage.expect(
        'it is listed as resolved',
        [await listed(ann), await listed(ann, { unresolved: true })],
        [[conversationId], []],
      );
    },
  },
  {
    name: 'incident-reopening',
    async play(stage) {
      const { ann, conversationId, setStatus, timeline } = await declared(stage);
      await stage.withFaults(async () => {
        await setStatus(IncidentStatus.RESOLVED);
        await setStatus(IncidentStatus.MONITORING);
      });
      await rest(stage);
      stage.expect('it is listed as unresolved', await listed(ann, { unresolved: true }), [conversationId]);
      stage.expect('each change is there once', await timeline(), ['change', 'change', 'change']);
    },
  },
  {
    name: 'incident-reminder',
    jobs: ['incidents'],
    async play(stage) {
      const { ann, conversationId } = await declared(stage);
      const reminders = async () =>
        (await ann.call(NoticeService.method.listNotices, {})).notices.flatMap(({ kind, count }) =>
          kind === 'update-overdue' ? count : [],
        );
      await stage.withFaults(async () => {
        stage.skip(31 * minute);
        await stage.wait(round);
      });
      await stage.eventually('the lead is reminded once', reminders, [1]);
      const { seq: updateSeq } = await ann.say(conversationId, 'Found it');
      await ann.call(changeIncident, { conversationId, clientRequestId: 'c', updateSeq });
      await stage.eventually('the update ends the reminder', reminders, []);
    },
  },
  {
    name: 'incident-deletion',
    async play(stage) {
      const { ann, alert, conversationId, setStatus } = await declared(stage);
      await ann.call(attachAlert, { conversationId, alert });
      await stage.withFaults(async () => {
        await setStatus(IncidentStatus.RESOLVED);
        await ann.attempt(ConversationService.method.deleteGroup, { conversationId });
      });
      await rest(stage);
      await stage.wait(minute);
      stage.expect('no incident is listed', [await listed(ann), await listed(ann, { alert })], [[], []]);
    },
  },
];
