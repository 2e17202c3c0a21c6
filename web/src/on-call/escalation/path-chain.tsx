import type {
  EscalationPath,
  PathPerson,
  PathSource,
  PathStage,
} from '../../../../src/client/integrations/escalation-path-client.js';
import { t } from '../../i18n/translate.js';
import { Avatar } from '../../people/avatar.js';
import { PersonLink } from '../../people/person-link.js';
import { usePeople } from '../../session/session-context.js';
import {
  BellIcon,
  BotIcon,
  ClusterIcon,
  HeartbeatIcon,
  IntegrationIcon,
  NextIcon,
  PhoneIcon,
  WarningIcon,
} from '../../ui/icons/icons.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ScheduleLink } from '../schedules/schedule-rows.js';
import styles from './escalation.module.css';
import { methodsText, sourceName, startText } from './path-text.js';
import { isBroken, reachOf } from './verdict.js';

/** Sources of a channel, and people of a stage, that are shown by name. */
const most = 4;
const sourceIcons = {
  integration: IntegrationIcon,
  webhook: BotIcon,
  heartbeat: HeartbeatIcon,
  system: ClusterIcon,
};
const reachIcons = { phone: PhoneIcon, notification: BellIcon, nobody: WarningIcon };

/** The way of an alert: its sources, the stages and their people. */
export function PathChain({ path }: { readonly path: EscalationPath }) {
  const { sources, stages } = path;
  const shown = sources.toSorted((a, b) => Number(isBroken(b)) - Number(isBroken(a))).slice(0, most);
  return (
    <div className={styles.chain}>
      <ul className={styles.sources} aria-label={t('paths.sourcesLabel')}>
        {shown.map((source, i) => (
          <Source key={i} source={source} />
        ))}
        {sources.length === 0 && <li className={styles.blank}>{t('urgent.title')}</li>}
        <More count={sources.length - shown.length} />
      </ul>
      <Arrow />
      <ol className={styles.stages} aria-label={t('urgent.escalation')}>
        {stages.map((stage) => (
          <Stage key={`${stage.stage} ${stage.step}`} stage={stage} />
        ))}
        {stages.length === 0 && <li className={styles.blank}>{t('schedules.nobody')}</li>}
      </ol>
    </div>
  );
}

function Arrow() {
  return (
    <span className={styles.arrow}>
      <NextIcon size={16} />
    </span>
  );
}

function More({ count }: { readonly count: number }) {
  return count > 0 && <li className={styles.note}>{t('reach.omitted', { count })}</li>;
}

function Source({ source }: { readonly source: PathSource }) {
  const Icon = isBroken(source) ? WarningIcon : sourceIcons[source.kind];
  return (
    <li className={styles.node} data-broken={isBroken(source)}>
      <Icon size={16} />
      <span>
        <bdi>{sourceName(source)}</bdi>
        {source.problem === 'postsOnly' && <span className={styles.note}>{t('paths.states.posts')}</span>}
      </span>
    </li>
  );
}

function Stage({ stage }: { readonly stage: PathStage }) {
  const { teams, people, omittedCount, reach } = stage;
  const title =
    stage.stage === 'step' ? t('urgent.step', { count: stage.step }) : t(`paths.stages.${stage.stage}`);
  // In a whole channel, the phones that ring matter. In a step, those that don't.
  const rank = (one: PathPerson) => Number((reachOf(one) === 'phone') === (stage.stage !== 'send'));
  const shown = people.length > most ? people.toSorted((a, b) => rank(a) - rank(b)).slice(0, most) : people;
  return (
    <li className={styles.stage}>
      <p className={styles.node} data-broken={reach === 'nobody'}>
        <span>
          <strong>{startText(stage)}</strong>
          <span className={styles.note}>
            {title}
            {teams.map(({ name, schedule, next }) =>
              next ? (
                <span key={`next ${name}`}>{t('policies.nextPerson', { name: isolated(`@${name}`) })}</span>
              ) : schedule ? (
                <ScheduleLink key={name} name={name} />
              ) : (
                <bdi key={name} dir="ltr">
                  @{name}
                </bdi>
              ),
            )}
          </span>
        </span>
      </p>
      <Arrow />
      <ul className={styles.people}>
        {shown.map((person) => (
          <Person key={person.username} person={person} />
        ))}
        {people.length === 0 && (
          <li className={styles.reach} data-reach="nobody">
            <WarningIcon size={14} />
            {t('schedules.nobody')}
          </li>
        )}
        <More count={people.length + omittedCount - shown.length} />
      </ul>
    </li>
  );
}

function Person({ person }: { readonly person: PathPerson }) {
  const { username, outside, quiet, methods } = person;
  const name = usePeople().nameOf(username);
  const reach = reachOf(person);
  const Icon = reach && reachIcons[reach];
  const why = outside ? t('reach.absent') : quiet ? t('reach.quiet') : t('urgent.reach.connected');
  return (
    <li className={styles.person}>
      <Avatar name={name} of={username} size="small" />
      <span>
        <PersonLink username={username} className={styles.name}>
          <bdi>{name}</bdi>
        </PersonLink>
        {Icon && (
          <span className={styles.reach} data-reach={reach}>
            <Icon size={14} />
            {reach === 'nobody' ? why : methodsText(methods)}
          </span>
        )}
      </span>
    </li>
  );
}
