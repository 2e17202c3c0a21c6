import { useEffect, useState, type SubmitEvent } from 'react';
import { typedUsername } from '../../../src/client/input/typed-username.js';
import {
  BreakGlassClient,
  readinessOf,
  type BreakGlassList,
} from '../../../src/client/rpc/break-glass-client.js';
import { t } from '../i18n/translate.js';
import { PersonField } from '../people/person-field.js';
import { useServiceRole } from '../session/service-role.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { Section } from '../ui/layout/section.js';
import rows from '../ui/styles/settings-row.module.css';
import styles from './fields.module.css';

/** Who may log in while the identity provider is down. Nothing without a provider, or if the servers are older. */
export function BreakGlassSection() {
  const { session } = useSession();
  const isOwner = useServiceRole() === 'owner';
  const [calls] = useState(() => BreakGlassClient.of(session.client));
  const [list, setList] = useState<BreakGlassList>();
  const [name, setName] = useState('');
  const { busy, problem, run } = useAction();
  useEffect(() => void calls.list().then(setList, () => undefined), [calls]);
  if (!list?.hasProvider) return null;
  const set = async (username: string, named: boolean) =>
    run(async () => {
      await calls.set(username, named);
      setList(await calls.list());
    });
  const add = async (event: SubmitEvent) => {
    event.preventDefault();
    if (await set(typedUsername(name), true)) setName('');
  };
  return (
    <Section title={t('breakGlass.title')} lead={t('breakGlass.lead')}>
      {list.people.length > 0 && (
        <ul className={rows.list} aria-label={t('breakGlass.title')}>
          {list.people.map((person) => (
            <li key={person.username} className={rows.row}>
              <div className={rows.text}>
                <p className={rows.name}>{person.username}</p>
                <p className={rows.note}>{t(`breakGlass.readiness.${readinessOf(person)}`)}</p>
              </div>
              {isOwner && (
                <Button
                  disabled={busy}
                  aria-label={`${t('security.remove')} ${person.username}`}
                  onClick={() => void set(person.username, false)}
                >
                  {t('security.remove')}
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
      {isOwner && (
        <form className={styles.fields} onSubmit={(event) => void add(event)} noValidate>
          <PersonField label={t('finding.person')} value={name} onValue={setName} />
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <div>
            <Button type="submit" busy={busy} disabled={name.trim() === ''}>
              {t('breakGlass.grant')}
            </Button>
          </div>
        </form>
      )}
    </Section>
  );
}
