// The broken links of a channel's path, each with the best thing that this user can do about it.
import type {
  EscalationPath,
  PathPerson,
  PathSource,
  PathStage,
} from '../../../../src/client/integrations/escalation-path-client.js';
import type { Time } from '../../../../src/client/types.js';
import { fewNames } from '../../conversation/urgent/few-names.js';
import { t } from '../../i18n/translate.js';
import { momentText } from '../../maintenance/time-text.js';
import { go, type Route } from '../../navigation/route.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import type { NameOf } from './path-text.js';
import type { Problem } from './problem-list.js';
import { reachOf, verdictOf } from './verdict.js';

export type Reader = {
  readonly me: string;
  readonly now: Time;
  readonly nameOf: NameOf;
  /** Without a provider, nobody can add a contact method. */
  readonly hasProvider: boolean;
  readonly editPolicy: () => void;
};

export function fixAt(label: string, route: Route): Problem['fix'] {
  return { label, run: () => go(route) };
}

/** In the order in which an alert meets them. */
export function problemsOf(path: EscalationPath, reader: Reader): readonly Problem[] {
  const { owner, archived, urgentOff, sources, stages } = path;
  const edit = owner ? { label: t('paths.editPolicy'), run: reader.editPolicy } : undefined;
  if (verdictOf(path) === 'posts') return [];
  if (archived) return [{ text: t('paths.problems.archived'), isSerious: true }];
  if (urgentOff) return [{ text: t('paths.problems.urgentOff'), isSerious: true, fix: edit }];
  const problems = [
    ...sourceProblems(path, reader),
    ...(sources.length === 0
      ? [
          {
            text: t('paths.problems.noSource'),
            fix: owner ? fixAt(t('integrations.new'), integrations) : undefined,
          },
        ]
      : []),
    ...stages.flatMap((stage) => stageProblems(path, stage, edit, reader)),
  ];
  // Somebody can be in several steps.
  return problems.filter((one, i) => problems.findIndex(({ text }) => text === one.text) === i);
}

const integrations = { page: 'on-call', part: 'integrations' } as const;

/** Sources that have the same problem and the same fix share a line. */
function sourceProblems(path: EscalationPath, { now }: Reader): readonly Problem[] {
  const groups = new Map<string, PathSource[]>();
  const isAlone = path.sources.every(({ problem }) => problem === 'postsOnly');
  for (const one of path.sources) {
    if (!one.problem || (one.problem === 'postsOnly' && !isAlone)) continue;
    const place = one.problem === 'maintenance' ? '' : `${one.kind} ${one.integrationId}`;
    const key = `${one.problem} ${one.until} ${place}`;
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()].flatMap((sources) => {
    const [first] = sources;
    if (!first?.problem) return [];
    const { problem, until } = first;
    const names = fewNames(
      sources.map(({ name }) => ({ username: name })),
      (name) => name,
    );
    const time = until === undefined ? '' : momentText(until, now);
    const text = t(`paths.sources.${problem === 'postsOnly' ? 'notUrgent' : problem}`, { names, time });
    return { text, isSerious: until === undefined && problem !== 'paused', fix: sourceFix(path, first) };
  });
}

function sourceFix({ conversationId: id, owner }: EscalationPath, source: PathSource): Problem['fix'] {
  const { kind, problem, integrationId } = source;
  const monitors = { page: 'on-call', part: 'monitors' } as const;
  if (problem === 'maintenance') return fixAt(t('maintenance.windows'), monitors);
  if (!owner) return undefined;
  if (kind === 'heartbeat') return fixAt(t('monitors.heartbeats'), monitors);
  if (problem === 'notUrgent' || problem === 'postsOnly') return fixAt(t('integrations.new'), integrations);
  if (kind === 'webhook') return fixAt(t('bots.title'), { page: 'conversation', id, part: 'bots' });
  return fixAt(t('paths.openIntegration'), { ...integrations, name: integrationId });
}

function stageProblems(
  path: EscalationPath,
  stage: PathStage,
  edit: Problem['fix'],
  reader: Reader,
): readonly Problem[] {
  const { teams, people, hook, reach, step: count } = stage;
  const isSerious = reach === 'nobody';
  const problems: Problem[] = [
    ...teams.flatMap(({ name, schedule, empty, next }) => {
      if (!empty) return [];
      const text = t(`paths.problems.${schedule ? (next ? 'noNext' : 'gap') : 'emptyTeam'}`, {
        name: isolated(`@${name}`),
      });
      const open = fixAt(t('paths.openSchedule'), { page: 'on-call', part: 'schedules', name });
      return { text, isSerious, fix: schedule ? open : edit };
    }),
    ...(hook && hook !== 'working'
      ? [{ text: t('paths.problems.hook', { count }), isSerious, fix: edit }]
      : []),
    // A whole channel has many people who aren't meant to be woken.
    ...people
      .filter(({ username }) => stage.stage !== 'send' || username === reader.me)
      .flatMap((person) => personProblem(path, person, isSerious, reader) ?? []),
  ];
  if (stage.stage === 'send') {
    const text = t(`paths.problems.${people.length === 0 ? 'tooMany' : 'noPolicy'}`);
    return [{ text, fix: edit }, ...problems];
  }
  if (!isSerious || problems.some((one) => one.isSerious)) return problems;
  const text = count > 0 ? t('paths.problems.emptyStep', { count }) : t('paths.problems.noOwner');
  return [{ text, isSerious, fix: edit }, ...problems];
}

function personProblem(
  { conversationId: id, owner }: EscalationPath,
  person: PathPerson,
  isSerious: boolean,
  { me, nameOf, hasProvider }: Reader,
): Problem | undefined {
  const { username, outside, quiet, failingMethods } = person;
  const [reach, isMe, name] = [reachOf(person), username === me, isolated(nameOf(username))];
  if (outside) {
    const fix = owner ? fixAt(t('paths.addToChannel'), { page: 'conversation', id, part: 'add' }) : undefined;
    return { text: t('paths.problems.outside', { name }), isSerious, fix };
  }
  if (reach === undefined || reach === 'phone' || (reach === 'notification' && !hasProvider))
    return undefined;
  const cause = quiet ? 'quiet' : failingMethods.length > 0 ? 'failing' : reach;
  const own = quiet
    ? fixAt(t('urgent.reach.quietHours'), { page: 'settings', part: 'quiet' })
    : fixAt(t('schedules.contactMethods'), { page: 'settings', part: 'contact' });
  return {
    text: t(`paths.people.${cause}`, { name, isMe }),
    isSerious: isSerious && reach === 'nobody',
    fix: isMe ? own : fixAt(t('schedules.message', { name }), { page: 'with', username }),
  };
}
