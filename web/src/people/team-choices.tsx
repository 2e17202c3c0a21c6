import { suggestedTeams } from '../../../src/client/input/name-suggestions.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import styles from './team-choices.module.css';
import { useTeamClient, useTeams } from './use-teams.js';

type TeamChoicesProps = { readonly query: string; readonly onChosen: (usernames: readonly string[]) => void };

/** A button for each matching team, which chooses its members. */
export function TeamChoices({ query, onChosen }: TeamChoicesProps) {
  const client = useTeamClient();
  const teams = suggestedTeams(query.trim().replace(/^@/, ''), useTeams());
  const { busy, problem, run } = useAction();
  if (teams.length === 0) return null;
  return (
    <div className={styles.teams} role="group" aria-label={t('teams.title')}>
      {teams.map(({ name }) => (
        <Button
          key={name}
          disabled={busy}
          onClick={() => void run(async () => onChosen(await client.expand([name])))}
        >
          <bdi>@{name}</bdi>
        </Button>
      ))}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
    </div>
  );
}
