import type {
  AlertEvent,
  AttemptStage,
  DeliveryMethod,
  DeliveryResult,
  TimelineEntry,
  UrgentDetails,
  UrgentEventKind,
  UrgentRecipient,
} from '../../../../src/client/rpc/urgent-client.js';
import type { Time } from '../../../../src/client/types.js';

export type Named = { readonly username: string };

/** The deliveries of one attempt that have the same method and result. */
export type Outcome = {
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
  /** Empty for hooks. */
  readonly people: Named[];
  /** The most attempts in a row with this result, and the time of the last. */
  count: number;
  lastTime: Time;
};

export type Attempt = {
  readonly type: 'attempt';
  readonly stage: AttemptStage;
  readonly step: number;
  /** The people whom it addresses for the first time. */
  readonly added: readonly Named[];
  readonly outcomes: Outcome[];
  miss?: 'noRecipients' | 'reachedNobody';
};

export type Notice = Extract<UrgentEventKind, `${string}Told`>;

/** `key` stays the same when the story grows. */
export type Chapter = { readonly key: string; readonly time: Time } & (
  | Attempt
  | { readonly type: 'acknowledgements'; readonly people: Named[] }
  | { readonly type: 'notice'; readonly notice: Notice }
  /** `attempt`: the notifications that the action has caused. */
  | { readonly type: 'action'; readonly action: AlertEvent; readonly attempt: Attempt | undefined }
  | { readonly type: 'end' | 'nextStep' | 'nextRound' | 'reopening' }
);

const endings = new Set<AlertEvent['event']>(['acknowledged', 'snoozed', 'resolved']);
const openings = new Set<AlertEvent['event']>(['pagedAgain', 'handedOver', 'shiftBegun', 'roundBegun']);

/** The recipients who have yet to answer. After a reopening, earlier answers don't count. */
export function awaitedIn({ urgent, recipients, waitingFor }: UrgentDetails): readonly UrgentRecipient[] {
  if (urgent.state !== 'open' || urgent.openTime === undefined)
    return recipients.filter(({ acknowledgeTime }) => acknowledgeTime === undefined);
  const names = new Set(waitingFor);
  return recipients.filter(({ username }) => names.has(username));
}

/** What has happened to an urgent message, oldest first. Its length depends on the attempts, not on the recipients. */
export function storyOf(
  sendTime: Time,
  details: Pick<UrgentDetails, 'urgent' | 'recipients' | 'nextStepTime' | 'nextRoundTime'>,
  entries: readonly TimelineEntry[],
): readonly Chapter[] {
  const { urgent, recipients, nextStepTime, nextRoundTime } = details;
  const { mode, state, endTime, endedBy, reopenTime } = urgent;
  const actions = entries.filter((entry) => entry.type === 'action');
  const ends = actions.filter(({ event }) => endings.has(event));
  // The end already names the acknowledgement that was enough.
  const ender = mode === 'any' && state === 'acknowledged' ? endedBy : undefined;
  const answers = recipients.flatMap(({ accountId, username, acknowledgeTime: time }): Chapter[] =>
    time === undefined ||
    (username === ender && time === endTime) ||
    ends.some((one) => one.by === username && one.time === time)
      ? []
      : [{ type: 'acknowledgements', key: accountId, time, people: [{ username }] }],
  );
  const end: Chapter[] =
    endTime === undefined || ends.at(-1)?.time === endTime
      ? []
      : [{ type: 'end', key: 'end', time: endTime }];
  const notices = entries.flatMap((entry): Chapter[] =>
    entry.type === 'event' && isNotice(entry.event)
      ? [{ type: 'notice', key: `${entry.event} ${entry.time}`, time: entry.time, notice: entry.event }]
      : [],
  );
  const [send, ...attempts] = attemptsIn(entries, sendTime, recipients);
  const causedBy = ({ event, attempt }: AlertEvent) =>
    openings.has(event) ? attempts.find(({ key }) => key === `again ${attempt + 1}`) : undefined;
  const done = actions.map((action, at) => ({
    type: 'action' as const,
    key: `action ${at}`,
    time: action.time,
    action,
    attempt: causedBy(action),
  }));
  const others = attempts.filter((one) => !done.some(({ attempt }) => attempt === one));
  const story: Chapter[] = send ? [send] : [];
  for (const chapter of [...done, ...others, ...answers, ...end, ...notices].sort(
    (a, b) => a.time - b.time,
  )) {
    const last = story.at(-1);
    if (chapter.type === 'acknowledgements' && last?.type === chapter.type)
      last.people.push(...chapter.people);
    else story.push(chapter);
  }
  if (state === 'open' && nextStepTime !== undefined)
    story.push({ type: 'nextStep', key: 'next', time: nextStepTime });
  if (state === 'open' && nextRoundTime !== undefined)
    story.push({ type: 'nextRound', key: 'next', time: nextRoundTime });
  if (reopenTime !== undefined) story.push({ type: 'reopening', key: 'next', time: reopenTime });
  return story;
}

/** The send comes first, even if nothing was recorded for it. A retry's result stays with its attempt. */
function attemptsIn(
  entries: readonly TimelineEntry[],
  sendTime: Time,
  recipients: readonly UrgentRecipient[],
): readonly (Chapter & Attempt)[] {
  const attempts = new Map<string, Chapter & Attempt>();
  const attemptOf = (key: string, time: Time, stage: AttemptStage, step: number): Attempt => {
    const isAdded = (one: UrgentRecipient) =>
      one.asOwner
        ? stage === 'owners'
        : (stage === 'send' || stage === 'step') && one.step === step && !one.addedLater;
    const attempt = attempts.get(key) ?? {
      type: 'attempt',
      key,
      time,
      stage,
      step,
      added: recipients.filter(isAdded),
      outcomes: [],
    };
    attempts.set(key, attempt);
    return attempt;
  };
  attemptOf('send', sendTime, 'send', 0);
  for (const entry of entries) {
    if (entry.type === 'action' || (entry.type === 'event' && isNotice(entry.event))) continue;
    const { time, stage, step } = entry;
    const attempt = attemptOf(stage === 'send' ? stage : `${stage} ${entry.attempt}`, time, stage, step);
    if (entry.type === 'delivery') {
      const { method, result, username, count, lastTime } = entry;
      let outcome = attempt.outcomes.find((one) => one.method === method && one.result === result);
      if (!outcome) attempt.outcomes.push((outcome = { method, result, people: [], count, lastTime }));
      if (method !== 'hook') outcome.people.push({ username });
      outcome.count = Math.max(outcome.count, count);
      outcome.lastTime = Math.max(outcome.lastTime, lastTime);
    } else if (entry.event === 'noRecipients' || entry.event === 'reachedNobody') attempt.miss = entry.event;
  }
  return [...attempts.values()];
}

function isNotice(event: UrgentEventKind): event is Notice {
  return event === 'ownersTold' || event === 'senderTold' || event === 'expiryTold';
}
