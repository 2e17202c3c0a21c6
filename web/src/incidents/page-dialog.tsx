import { useState, type ReactNode } from 'react';
import { IncidentClient } from '../../../src/client/incidents/incident-client.js';
import { useAdmission } from '../encryption/conversation/use-admission.js';
import { t } from '../i18n/translate.js';
import { PeopleField } from '../people/people-field.js';
import { useSession } from '../session/session-context.js';
import { TextField } from '../ui/controls/text-field.js';
import styles from './dialogs.module.css';
import { ActionDialog } from './action-dialog.js';
import { closeIncidentDialog } from './open-dialog.js';
import { Responders } from './responders.js';
import type { IncidentState } from './use-incident.js';
import { useRequestId } from './use-request-id.js';

/** Pages people, teams and schedules into an incident, and shows who has answered so far. */
export function PageDialog({ incident: { conversationId }, entries }: IncidentState): ReactNode {
  const incidents = IncidentClient.of(useSession().session.client);
  const [names, setNames] = useState<readonly string[]>([]);
  const [text, setText] = useState('');
  const action = useAdmission();
  const requestId = useRequestId();
  const pages = entries.filter((entry) => entry.type === 'page');
  const page = async (): Promise<void> => {
    const to = names.map((name) => name.replace(/^@/, ''));
    const clientRequestId = requestId(to, text);
    await incidents.page({ conversationId, clientRequestId, to, ...(text.trim() !== '' && { text }) });
    closeIncidentDialog();
  };
  return (
    <ActionDialog
      title={t('incidents.actions.page')}
      confirm={t('incidents.sendPage')}
      isReady={names.length > 0}
      action={action}
      onSubmit={() => void action.run(page)}
    >
      <PeopleField label={t('incidents.pageWhom')} hint={t('incidents.pageHint')} onValue={setNames} />
      <TextField
        label={t('incidents.pageText')}
        dir="auto"
        autoComplete="off"
        value={text}
        onValue={setText}
      />
      {pages.length > 0 && (
        <div>
          <h3 className={styles.heading}>{t('incidents.pagedSoFar')}</h3>
          <Responders pages={pages} />
        </div>
      )}
    </ActionDialog>
  );
}
