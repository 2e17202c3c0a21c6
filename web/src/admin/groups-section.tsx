import { useMemo, useState } from 'react';
import type { ManagedGroup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { useAction } from '../ui/feedback/use-action.js';
import { endQuestion, type HoldsProps } from './legal-holds-section.js';
import { ManagedGroups } from './managed-groups.js';
import { RetentionDialog } from './retention-dialog.js';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from '../ui/layout/use-confirmation.js';

/** Finds any group, to put it under a legal hold or to change how long it keeps messages. */
export function GroupsSection({ holds, onChanged }: HoldsProps) {
  const admin = useAdmin();
  const [done, setDone] = useState(0);
  const [chosen, setChosen] = useState<ManagedGroup>();
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const version = useMemo(() => ({ done, holds }), [done, holds]);
  const hold = ({ id, held }: ManagedGroup) =>
    run(async () => {
      await admin.setHold({ conversationId: id }, !held);
      await onChanged();
    });
  return (
    <>
      <ManagedGroups
        lead={t('admin.groupsLead')}
        version={version}
        busy={busy}
        problem={problem}
        itemsOf={(group) => [
          group.held
            ? {
                label: t('admin.askToEndHold'),
                opens: true,
                onSelect: () => ask(endQuestion(group.title), () => void hold(group)),
              }
            : { label: t('admin.hold'), onSelect: () => void hold(group) },
          { label: t('admin.askHowLong'), opens: true, onSelect: () => setChosen(group) },
        ]}
      />
      {dialog}
      {chosen && (
        <RetentionDialog
          group={chosen}
          onClose={() => {
            setChosen(undefined);
            setDone((count) => count + 1);
          }}
        />
      )}
    </>
  );
}
