import { useState } from 'react';
import type { SubmitEvent } from 'react';
import type { Team } from '../../../src/client/rpc/team-client.js';
import { t } from '../i18n/translate.js';
import { PeoplePicker } from '../people/people-picker.js';
import { useTeamClient } from '../people/use-teams.js';
import { Button } from '../ui/controls/button.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { forNames } from '../ui/input/typing.js';
import { Dialog } from '../ui/layout/dialog.js';
import choice from '../ui/styles/choice.module.css';
import styles from './fields.module.css';

/** Changes the members of `team`, or creates a team. */
export function TeamDialog({
  team,
  onClose,
}: {
  readonly team: Team | undefined;
  readonly onClose: () => void;
}) {
  const client = useTeamClient();
  const before = team?.members.map(({ username }) => username) ?? [];
  const synced = team?.members.flatMap((one) => (one.synced ? [one.username] : [])) ?? [];
  const [name, setName] = useState(team?.name ?? '');
  const [chosen, setChosen] = useState<readonly string[]>(before);
  const { busy, problem, run } = useAction();
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    const done = await run(async () => {
      if (!team) return client.create(name.trim().replace(/^@/, ''), chosen);
      // Only the differences, so that what a script or a directory has changed meanwhile stays.
      await client.update(
        name,
        'add',
        chosen.filter((one) => !before.includes(one)),
      );
      return client.update(
        name,
        'remove',
        before.filter((one) => !chosen.includes(one)),
      );
    });
    if (done) onClose();
  };
  return (
    <Dialog title={team ? t('teams.membersOf', { name }) : t('teams.new')} onClose={onClose}>
      <form className={styles.fields} onSubmit={(event) => void save(event)} noValidate>
        {!team && <TextField label={t('teams.name')} {...forNames} value={name} onValue={setName} />}
        {synced.length > 0 && <p>{t('teams.synced', { names: synced.join(', ') })}</p>}
        <PeoplePicker label={t('teams.members')} chosen={chosen} onChosen={setChosen} withSelf />
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={choice.choice}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={name.trim() === ''}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
