// A team's routing rules choose among policies, but a channel has only one. So the rules that page become "page", and those
// that notify nobody become "post". When in doubt, an alert pages.
import {
  noRules,
  ruleLimits,
  type AlertRule,
  type LabelCondition,
} from '../../../../model/content/integrations.js';
import { quoted } from '../omissions.js';
import type { SourceChannel } from '../source-setup.js';
import { partyOf, type Condition, type RoutingRule } from './responses.js';

const priorities = ['P1', 'P2', 'P3', 'P4', 'P5'];
const labelNames = new Map([
  ['message', 'title'],
  ['entity', 'entity'],
  ['source', 'source'],
]);
const patterns = new Map([
  ['equals', (value: string) => value],
  ['contains', (value: string) => `*${value}*`],
  ['starts-with', (value: string) => `${value}*`],
  ['ends-with', (value: string) => `*${value}`],
  ['is-empty', () => ''],
]);

export function convertRouting(
  unordered: readonly RoutingRule[],
  note: (text: string) => void,
): Pick<SourceChannel, 'policy' | 'rules'> {
  const routes = unordered.toSorted(
    (a, b) => Number(a.isDefault ?? false) - Number(b.isDefault ?? false) || (a.order ?? 0) - (b.order ?? 0),
  );
  const isSilent = ({ notify }: RoutingRule): boolean => notify.type === 'none';
  const paging = routes.filter((one) => !isSilent(one));
  const main = (paging.find(({ isDefault }) => isDefault) ?? paging[0])?.notify;
  const nameOf = ({ name }: RoutingRule): string => `The routing rule ${quoted(name ?? '')}`;
  for (const route of paging.filter(({ notify }) => notify.id !== main?.id))
    note(
      `${nameOf(route)} pages ${quoted(route.notify.name ?? '')}, but a channel has one policy, so its alerts page ${quoted(main?.name ?? '')}. Send them to a channel of their own.`,
    );
  // After the last silent rule, everything pages anyway.
  const deciding = routes.slice(0, routes.findLastIndex(isSilent) + 1);
  const timed = deciding.find(({ timeRestriction, timezone }) => timeRestriction.length > 0 && timezone);
  const hoursOf = (route: RoutingRule): string => `${route.timezone} ${route.timeRestriction.join()}`;
  const rules: AlertRule[] = [];
  let isPagingRuleLost = false;
  for (const route of deciding) {
    const isTimed = route.timeRestriction.length > 0;
    const hoursFit =
      !isTimed ||
      (timed &&
        hoursOf(route) === hoursOf(timed) &&
        route.timeRestriction.length <= ruleLimits.maxWorkingHours);
    const alternatives = hoursFit ? alternativesOf(route) : undefined;
    if (isPagingRuleLost)
      note(`${nameOf(route)} isn't imported, because it could silence the alerts of an earlier rule.`);
    else if (!alternatives || rules.length + alternatives.length > ruleLimits.maxRules) {
      note(
        `${nameOf(route)} isn't imported, because Holdfast's rules can't express its conditions or hours.`,
      );
      isPagingRuleLost = !isSilent(route);
    } else
      for (const labels of alternatives)
        rules.push({
          severities: [],
          labels,
          hours: isTimed ? 'working' : 'any',
          action: isSilent(route) ? 'post' : 'page',
          waitSeconds: 0,
          resolveAfterSeconds: 0,
        });
  }
  const hasHours = timed && rules.some(({ hours }) => hours === 'working');
  return {
    policy: main?.type === 'escalation' ? (main.id ?? '') : main && partyOf(main),
    rules: {
      ...noRules,
      rules,
      ...(hasHours && { workingHours: timed.timeRestriction, timeZone: timed.timezone ?? '' }),
    },
  };
}

/** The rule matches if all conditions of any alternative hold. Undefined if Holdfast can't express it. */
function alternativesOf({ criteria }: RoutingRule): readonly (readonly LabelCondition[])[] | undefined {
  if (!criteria || criteria.type === 'match-all') return [[]];
  const each = criteria.conditions.map(labelsOf);
  if (!each.every((one) => one !== undefined)) return undefined;
  if (criteria.type === 'match-any-condition') return each;
  const all = each.flat();
  return criteria.type === 'match-all-conditions' && all.length <= ruleLimits.maxConditions
    ? [all]
    : undefined;
}

function labelsOf({
  field,
  key,
  not,
  operation,
  expectedValue,
}: Condition): readonly LabelCondition[] | undefined {
  const [expected, negated] = [expectedValue ?? '', not ?? false];
  if (field === 'priority') {
    if (operation !== 'equals' || !priorities.includes(expected)) return undefined;
    if (expected !== 'P3') return [{ name: 'priority', value: expected, negated }];
    // An alert without a priority is P3 in Opsgenie, and has no such label in Holdfast.
    const others = priorities.filter((one) => one !== expected);
    return negated
      ? ['P3', ''].map((value) => ({ name: 'priority', value, negated }))
      : others.map((value) => ({ name: 'priority', value, negated: true }));
  }
  const isTag = field === 'tags' && (operation === 'contains' || operation === 'is-empty');
  const name = isTag ? 'tag' : field === 'extra-properties' ? key : labelNames.get(field);
  const value = patterns.get(isTag && operation === 'contains' ? 'equals' : operation)?.(expected);
  if (!name || value === undefined || /[*\p{Cc}]/u.test(name + expected)) return undefined;
  const fits = name.length <= ruleLimits.maxLabelName && value.length <= ruleLimits.maxLabelValue;
  return fits ? [{ name, value, negated }] : undefined;
}
