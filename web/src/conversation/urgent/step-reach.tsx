import { reachLists, type StepReach as Reach } from '../../../../src/client/rpc/urgent-client.js';
import { t } from '../../i18n/translate.js';
import { AlertIcon, CheckIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './escalation-dialog.module.css';
import { stepOf, type StepDraft } from './step-draft.js';

type StepReachProps = { readonly draft: StepDraft; readonly reach: Reach; readonly lacksMailServer: boolean };
type Line = { readonly label: string; readonly text: string; readonly works: boolean };

/** Whom a step would notify now, and whom it would miss. */
export function StepReach({ draft, reach, lacksMailServer }: StepReachProps) {
  const { people, teams, email, hookId } = stepOf(draft);
  const hasNames = people.length + teams.length + draft.nextIn.length > 0 || draft.teamsWithheld === true;
  if (!hasNames && !email && hookId === undefined) return <p className={styles.hint}>{t('reach.blank')}</p>;
  const { reachesNobody, hook, omittedCount } = reach;
  // Somebody with a contact method isn't missed for lack of a device.
  const lists = { ...reach, noDevice: reach.noDevice.filter((one) => !reach.contact.includes(one)) };
  const lines: Line[] = reachLists
    .filter((name) => lists[name].length > 0)
    .map((name) => ({
      label: t(`reach.${name}`),
      text: lists[name].map((one) => isolated(one)).join(', '),
      works: name === 'push' || name === 'contact' || name === 'email',
    }));
  if (email && lacksMailServer)
    lines.push({ label: t('reach.email'), text: t('reach.noMailServer'), works: false });
  else if (email && !hasNames) lines.push({ label: t('reach.email'), text: t('reach.earlier'), works: true });
  if (hook) lines.push({ label: t('urgent.hook'), text: t(`reach.hook.${hook}`), works: hook === 'working' });
  return (
    <div role="status" className={classes(styles.reach, reachesNobody && styles.nobody)}>
      <p className={styles.verdict}>
        {reachesNobody ? <AlertIcon size={18} /> : <CheckIcon size={18} />}
        {t(reachesNobody ? 'reach.nobody' : 'reach.title')}
      </p>
      <dl>
        {lines.map(({ label, text, works }) => (
          <div key={`${label} ${works}`} className={classes(!works && styles.missed)}>
            <dt>{label}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {omittedCount > 0 && <p>{t('reach.omitted', { count: omittedCount })}</p>}
      {reachesNobody && <p>{t('reach.advice')}</p>}
    </div>
  );
}
