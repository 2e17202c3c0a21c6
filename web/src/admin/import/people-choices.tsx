import { useMemo, useState } from 'react';
import { t } from '../../i18n/translate.js';
import { bareName } from '../../people/name-search.js';
import { PersonField } from '../../people/person-field.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { Section } from '../../ui/layout/section.js';
import form from '../../ui/styles/form.module.css';
import { isName, needsChoice, personText, withPeople, type ChoicesProps } from './choices.js';
import styles from './import.module.css';
import { Disclosure, LongList } from './long-lists.js';

/** Neither is a username. */
const [unanswered, separate] = ['?', '+'];

/** Asks who in the export has an account already. Nothing is preselected: a wrong match gives away private conversations. */
export function PeopleChoices({ report: { people }, choices, onChoices }: ChoicesProps) {
  const { username: own } = useSession().saved;
  const [other, setOther] = useState({ key: '', account: '' });
  const options = useMemo(
    () =>
      people
        .filter(({ kind, state }) => kind !== 'bot' && !['known', 'deleted', 'other'].includes(state))
        .map((one) => [one.key, personText(one)] as const)
        .sort((a, b) => a[1].localeCompare(b[1])),
    [people],
  );
  const accounts = new Map(choices.people.map(({ key, account }) => [key, account]));
  const isOwn = (name: string) => name.toLowerCase() === own.toLowerCase();
  const ownKey = choices.people.find(({ account }) => isOwn(account))?.key ?? '';
  const isImported = people.some(({ state, username }) => state === 'known' && isOwn(username));
  const rows = people.filter((one) => one.key !== ownKey && (needsChoice(one) || accounts.has(one.key)));
  const open = rows.filter(({ key, state }) => !accounts.has(key) && state === 'taken');
  const choose = (...pairs: readonly (readonly [string, string | undefined])[]) =>
    onChoices(withPeople(choices, new Map(pairs)));
  if (options.length + rows.length === 0) return null;
  return (
    <Section title={t('admin.parts.people')} lead={t('import.peopleLead')}>
      {!isImported && (
        <SelectField
          label={t('import.whoIsYou')}
          value={ownKey}
          options={[['', t('import.nobody')], ...options]}
          onValue={(key) => choose(key === '' ? [ownKey, undefined] : [key, own])}
        />
      )}
      {open.length > 2 && (
        <div className={styles.buttons}>
          {/* An outsider is likely a namesake, so the owner has to choose one by one. */}
          <Button
            onClick={() =>
              choose(
                ...open
                  .filter(({ kind, username }) => kind !== 'outsider' && !(isOwn(username) && ownKey !== ''))
                  .map(({ key, username }) => [key, username] as const),
              )
            }
          >
            {t('import.allSame')}
          </Button>
          <Button onClick={() => choose(...open.map(({ key }) => [key, ''] as const))}>
            {t('import.allSeparate')}
          </Button>
        </div>
      )}
      {rows.length > 0 && (
        <LongList items={rows} textOf={personText}>
          {(person) => {
            const { key, state, name, username } = person;
            const account = accounts.get(key);
            const offered =
              account === undefined || account === '' ? (needsChoice(person) ? username : name) : account;
            return (
              <SelectField
                label={personText(person)}
                hint={
                  account === undefined
                    ? t(state === 'other' ? 'import.otherMail' : 'import.nameTaken', { name: username })
                    : undefined
                }
                value={account === '' ? separate : (account ?? unanswered)}
                options={[
                  [unanswered, t('import.chooseOne')],
                  [offered, t('import.same', { name: offered })],
                  ...(state === 'other' ? [] : [[separate, t('import.separate')] as const]),
                ]}
                onValue={(value) =>
                  choose([key, value === unanswered ? undefined : value === separate ? '' : value])
                }
              />
            );
          }}
        </LongList>
      )}
      <Disclosure title={t('import.matchOther')}>
        <SelectField
          label={t('import.inExport')}
          value={other.key}
          options={[['', t('import.chooseOne')], ...options]}
          onValue={(key) => setOther({ ...other, key })}
        />
        <PersonField
          label={t('import.account')}
          value={other.account}
          onValue={(account) => setOther({ ...other, account })}
        />
        <div className={form.actions}>
          <Button
            disabled={other.key === '' || !isName(bareName(other.account.trim()))}
            onClick={() => {
              choose([other.key, bareName(other.account.trim())]);
              setOther({ key: '', account: '' });
            }}
          >
            {t('import.match')}
          </Button>
        </div>
      </Disclosure>
    </Section>
  );
}
