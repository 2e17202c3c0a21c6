import { useCallback, useState } from 'react';
import type { TeamMention } from '../../../../src/client/rpc/team-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import type { Conversation } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { useTeamClient } from '../../people/use-teams.js';
import { usePeople } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import styles from './non-member-note.module.css';

type TeamNoteProps = { readonly conversation: Conversation; readonly team: TeamMention };

const shownNames = 10;

/** Tells the author whom the mention of a team has not reached, and offers to add them. */
export function TeamNote({ conversation: { id: conversationId, group }, team }: TeamNoteProps) {
  const { name, accountIds, skippedCount } = team;
  const client = useTeamClient();
  const people = usePeople();
  const { busy, problem, run } = useAction();
  const [isAdded, setAdded] = useState(false);
  const { value: absent = [] } = useLoaded(
    useCallback(
      async (signal: AbortSignal) =>
        client.listAbsent({ name, conversationId, onCallOnly: true }, { signal }),
      [client, name, conversationId],
    ),
  );
  const shown = absent
    .slice(0, shownNames)
    .map((one) => people.nameOf(one))
    .join(', ');
  const names = absent.length > shownNames ? `${shown} (+${absent.length - shownNames})` : shown;
  const sentences = [
    accountIds.length === 0 && t('teams.nobodyNotified', { name }),
    skippedCount > 0 && t('teams.skipped', { name, count: skippedCount }),
    absent.length > 0 && t('messages.outsiders', { names, count: absent.length }),
  ].filter(Boolean);
  if (isAdded || sentences.length === 0) return null;
  const add = async () => setAdded(await run(async () => client.addToGroup({ name, conversationId })));
  return (
    <div className={styles.note} role="status">
      <p>{problem || sentences.join(' ')}</p>
      {absent.length > 0 && group && rightsIn(group).add && !isEncrypted(conversationId) && (
        <Button busy={busy} onClick={() => void add()}>
          {t('messages.addThis', { name: `@${name}` })}
        </Button>
      )}
    </div>
  );
}
