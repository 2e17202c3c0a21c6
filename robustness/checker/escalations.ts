import type { Call, History } from '../history/history.js';
import type { Findings } from './violation.js';
import { clockError, secondOf, workingSeconds } from './working-time.js';

/** Milliseconds within which a step must be attempted. */
const promised = 10_000;
/** Milliseconds by which right clocks may differ. */
const skew = 1_000;
/** Number of calls of one kind of which one must succeed. */
const enough = 10;

type Finding = readonly [kind: string, what: string];

type Escalation = {
  readonly send: Call<'sendUrgent'>;
  /** Without those that were refused. */
  readonly acknowledgements: readonly Call<'acknowledge'>[];
  readonly look: Call<'lookAtUrgent'>;
};

/** Checks G14, after checking that the run can show anything about it. */
export function checkEscalations(history: History, findings: Findings): void {
  const escalations = escalationsOf(history);
  const working = workingSeconds(history);
  for (const what of missedAssumptions(history, escalations, working))
    findings.add({ promise: 'run', kind: 'urgent-unproven', what });
  for (const escalation of escalations) {
    const { id, start } = escalation.send;
    const all = [
      ...wrongTimes(escalation, working, history),
      ...wrongIds(escalation, history),
      ...wrongEnds(escalation),
    ];
    for (const [kind, what] of all)
      findings.add({ promise: 'G14', kind, what: `the message of ${id} ${what}`, at: start });
  }
}

function escalationsOf(history: History): Escalation[] {
  const answers = history.of('acknowledge').filter(({ outcome }) => outcome !== 'refused');
  const looks = history.of('lookAtUrgent').filter(isOk);
  return history
    .of('sendUrgent')
    .filter(isOk)
    .flatMap((send) => {
      const { urgent } = send.request;
      const look = looks.find(({ request }) => request.urgent === urgent);
      const acknowledgements = answers.filter(({ request }) => request.urgent === urgent);
      return look ? [{ send, acknowledgements, look }] : [];
    });
}

function* missedAssumptions(
  history: History,
  escalations: readonly Escalation[],
  working: readonly number[],
): Generator<string> {
  for (const op of ['sendUrgent', 'acknowledge'] as const) {
    const calls = history.of(op);
    const chances = calls.filter(({ start }) => working.includes(secondOf(start)));
    if (chances.length >= enough && !calls.some(isOk)) yield `no ${op} ever succeeded`;
  }
  const needsPush = escalations.some(({ acknowledgements }) => acknowledgements.length === 0);
  if (needsPush && escalations.every(({ look }) => (look.result.pushes ?? []).length === 0))
    yield 'no urgent push has arrived: the nodes may not reach the push service';
}

function* wrongTimes(
  { send, acknowledgements, look }: Escalation,
  working: readonly number[],
  history: History,
): Generator<Finding> {
  const { pushes = [] } = look.result;
  const answered = Math.min(...acknowledgements.map(({ start }) => start));
  for (const [step, delay] of [0, ...send.request.delays].entries()) {
    const first = Math.min(...pushes.filter((push) => push.step === step).map(({ at }) => at));
    const lead = send.start + delay - first;
    if (lead > skew + clockError(history, send.start, first))
      yield ['step-early', `had step ${step} ${Math.round(lead)} ms before its time`];
    const until = Math.min(first, answered);
    // A step that never came was already overdue when later clocks went wrong.
    const waited = working.filter((second) => second >= send.end + delay && second + 1_000 <= until);
    const error = clockError(history, send.start, waited[promised / 1_000] ?? until);
    if (error === Infinity) continue;
    if (until === Infinity) yield ['step-missing', `never had step ${step}`];
    else if (waited.length * 1_000 > promised + error)
      yield ['step-late', `waited for step ${step} during ${waited.length} s in which the service worked`];
  }
}

/** A round is shorter than the interval of repeats, so there is one id for the send and one for each step. */
function* wrongIds({ send, look }: Escalation, history: History): Generator<Finding> {
  const pushes = (look.result.pushes ?? []).filter(
    ({ at }) => clockError(history, send.start, at) < Infinity,
  );
  const ids = new Set(pushes.map(({ attempt }) => attempt));
  const attempts = 1 + send.request.delays.length;
  if (ids.size > attempts) yield ['attempt-id', `had ${ids.size} ids for at most ${attempts} attempts`];
}

/** Needs no times: a step that began before an acknowledgement may arrive after it, but its reply counts that step. */
function* wrongEnds({ acknowledgements, look }: Escalation): Generator<Finding> {
  const { urgency: last, pushes = [] } = look.result;
  if (!last) return;
  if (last.isAcknowledged && acknowledgements.length === 0)
    yield ['acknowledgement-invented', 'is acknowledged, although nobody has done that'];
  const steps = Math.max(last.stepsBegun, ...pushes.map(({ step }) => step));
  for (const {
    id,
    result: { urgency },
  } of acknowledgements) {
    if (!urgency) continue;
    if (!last.isAcknowledged || last.endedBy !== urgency.endedBy)
      yield ['acknowledgement-lost', `lacks in ${look.id} the acknowledgement that ${id} has returned`];
    if (steps > urgency.stepsBegun)
      yield ['step-after-end', `began step ${steps} after ${id} had acknowledged it`];
  }
}

function isOk({ outcome }: Pick<Call, 'outcome'>): boolean {
  return outcome === 'ok';
}
