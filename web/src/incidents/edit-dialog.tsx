import { useState, type ReactNode } from 'react';
import {
  IncidentClient,
  incidentSeverities,
  type Incident,
} from '../../../src/client/incidents/incident-client.js';
import { useAdmission } from '../encryption/conversation/use-admission.js';
import { t } from '../i18n/translate.js';
import { PersonField } from '../people/person-field.js';
import { useSession } from '../session/session-context.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { SelectField } from '../ui/controls/select-field.js';
import { ActionDialog } from './action-dialog.js';
import { minutesText, severityText } from './incident-text.js';
import { closeIncidentDialog } from './open-dialog.js';
import { useRequestId } from './use-request-id.js';

/** Seconds. */
const intervals = [0, 900, 1_800, 3_600, 7_200, 14_400, 86_400];

type EditDialogProps = { readonly incident: Incident; readonly reload: () => Promise<void> };

/** Changes the severity, the lead and the reminder. It sends only what the user has changed. */
export function EditDialog({ incident, reload }: EditDialogProps): ReactNode {
  const incidents = IncidentClient.of(useSession().session.client);
  const [before] = useState(incident);
  const [severity, setSeverity] = useState(before.severity);
  const [typedLead, setTypedLead] = useState(before.lead);
  const [interval, setInterval] = useState(before.updateIntervalSeconds);
  const action = useAdmission();
  const requestId = useRequestId();
  const lead = typedLead.trim().replace(/^@/, '');
  const change = {
    ...(severity !== before.severity && { severity }),
    ...(lead !== before.lead && { lead }),
    ...(interval !== before.updateIntervalSeconds && { updateIntervalSeconds: interval }),
  };
  const save = async (): Promise<void> => {
    const { conversationId } = incident;
    await incidents.change({ conversationId, clientRequestId: requestId(change), ...change });
    await reload();
    closeIncidentDialog();
  };
  const offered = [...new Set([...intervals, before.updateIntervalSeconds])].sort((a, b) => a - b);
  return (
    <ActionDialog
      title={t('incidents.actions.edit')}
      confirm={t('common.save')}
      isReady={Object.keys(change).length > 0 && change.lead !== ''}
      action={action}
      onSubmit={() => void action.run(save)}
    >
      <RadioGroup
        label={t('incidents.severity')}
        value={severity}
        options={incidentSeverities.map((one) => [one, severityText(one)])}
        onValue={setSeverity}
      />
      <PersonField
        label={t('incidents.lead')}
        hint={t('incidents.leadHint')}
        value={typedLead}
        onValue={setTypedLead}
      />
      <SelectField
        label={t('incidents.remindAfter')}
        value={String(interval)}
        options={offered.map((one) => [String(one), one === 0 ? t('incidents.never') : minutesText(one)])}
        onValue={(value) => setInterval(Number(value))}
      />
    </ActionDialog>
  );
}
