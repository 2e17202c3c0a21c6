import { useState } from 'react';
import type { Team } from '../../../src/client/rpc/team-client.js';
import { t } from '../i18n/translate.js';
import { PeoplePicker } from '../people/people-picker.js';
import { useTeamClient } from '../people/use-teams.js';
import { TextField } from '../ui/controls/text-field.js';
import { useAction } from '../ui/feedback/use-action.js';
import { forNames } from '../ui/input/typing.js';
import { FormDialog } from '../ui/layout/form-dialog.js';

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
  const save = async () => {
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
    <FormDialog
      title={team ? t('teams.membersOf', { name }) : t('teams.new')}
      confirm={t('common.save')}
      isReady={name.trim() !== ''}
      busy={busy}
      problem={problem}
      noValidate
      onSubmit={() => void save()}
      onClose={onClose}
    >
      {!team && <TextField label={t('teams.name')} {...forNames} value={name} onValue={setName} />}
      {synced.length > 0 && <p>{t('teams.synced', { names: synced.join(', ') })}</p>}
      <PeoplePicker label={t('teams.members')} chosen={chosen} onChosen={setChosen} withSelf />
    </FormDialog>
  );
}
