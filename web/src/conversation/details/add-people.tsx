import { useCallback, useState } from 'react';
import type { Conversation, Group } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { MissingKeys } from '../../encryption/conversation/missing-keys.js';
import { useAdmission } from '../../encryption/conversation/use-admission.js';
import { PeoplePicker } from '../../people/people-picker.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { t } from '../../i18n/translate.js';
import check from '../../ui/styles/check.module.css';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import styles from '../../ui/styles/details.module.css';

/** In larger groups, members can also be chosen. Adding them again has no effect. */
const knownMembers = 200;

type AddPeopleProps = {
  readonly conversation: Conversation;
  readonly group: Group;
  readonly onDone: () => void;
};

/** Adds people to a group. */
export function AddPeople({ conversation, group, onDone }: AddPeopleProps) {
  const { groups } = useSession().session.client;
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const [allHistory, setAllHistory] = useState(false);
  const { busy, notice, dialog, run } = useAdmission();
  const { id } = conversation;
  const load = useCallback(
    async (signal: AbortSignal) => {
      const request = { conversationId: id, pageSize: knownMembers };
      const { items } = await groups.listMembers(request, { signal });
      return new Set(items.map(({ username }) => username));
    },
    [groups, id],
  );
  const members = useLoaded(load);
  const add = async () => {
    const request = { conversationId: id, usernames: chosen, allHistory };
    if (await run(() => groups.addMembers(request))) onDone();
  };
  return (
    <div className={styles.form}>
      {(members.value !== undefined || members.problem !== '') && (
        <PeoplePicker
          label={t('details.whoIsAdded')}
          chosen={chosen}
          onChosen={setChosen}
          already={members.value}
          autoFocus
        />
      )}
      <div className={styles.foot}>
        {isEncrypted(id) && <MissingKeys chosen={chosen} onChosen={setChosen} />}
        {notice}
        {group.history === 'sinceJoining' && !isEncrypted(id) && (
          <label className={check.check}>
            <input type="checkbox" checked={allHistory} onChange={() => setAllHistory(!allHistory)} />
            {t('details.mayReadBefore')}
          </label>
        )}
        <Button look="main" busy={busy} disabled={chosen.length === 0} onClick={() => void add()}>
          {chosen.length < 2 ? t('details.add') : t('details.addCount', { count: chosen.length })}
        </Button>
      </div>
      {dialog}
    </div>
  );
}
