import { useState } from 'react';
import type { ReactNode } from 'react';
import { IncidentClient } from '../../../src/client/incidents/incident-client.js';
import { incidentMessages } from '../../../src/client/incidents/texts.js';
import { incidentStatuses } from '../../../src/client/incidents/incident-client.js';
import type { IncidentEntry, IncidentStatus } from '../../../src/client/incidents/incident-client.js';
import { useAdmission } from '../encryption/conversation/use-admission.js';
import { t } from '../i18n/translate.js';
import { useChannels } from '../maintenance/channel-field.js';
import { channelTitle } from '../model/conversations/channel-name.js';
import { usePeople, useSession } from '../session/session-context.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { SelectField } from '../ui/controls/select-field.js';
import { TextArea } from '../ui/controls/text-area.js';
import { Notice } from '../ui/feedback/notice.js';
import { hasKeys } from '../ui/input/focus.js';
import form from '../ui/styles/form.module.css';
import { FormDialog } from './form-dialog.js';
import { alertTitle, statusText } from './incident-text.js';
import { closeIncidentDialog, openIncidentDialog } from './open-dialog.js';
import type { IncidentState } from './use-incident.js';
import { useRequestId } from './use-request-id.js';

type UpdateDialogProps = IncidentState & {
  /** Resolving and reopening are updates whose text is optional. */
  readonly kind: 'update' | 'resolve' | 'reopen';
  readonly reload: () => Promise<void>;
};

const firstStatus = { update: undefined, resolve: 'resolved', reopen: 'investigating' } as const;

export function UpdateDialog({ kind, incident, entries, reload }: UpdateDialogProps): ReactNode {
  const { conversationId } = incident;
  const incidents = IncidentClient.of(useSession().session.client);
  const channels = useChannels().filter(({ id }) => id !== conversationId);
  const isPublic = incident.visibility === 'public';
  const [text, setText] = useState('');
  // Undefined until the user chooses, so that an update doesn't undo somebody else's change.
  const [status, setStatus] = useState<IncidentStatus | undefined>(firstStatus[kind]);
  const [channelId, setChannelId] = useState(isPublic ? incident.announcementConversationId : '');
  const [announced, setAnnounced] = useState('');
  const action = useAdmission();
  const requestId = useRequestId();
  const hasText = text.trim() !== '';
  const needsText = kind === 'update';
  // Only an update can be announced.
  const mayAnnounce = channels.length > 0 && (needsText || hasText);
  const announces = mayAnnounce && channels.some(({ id }) => id === channelId);

  const post = async (): Promise<void> => {
    // Without the announcement, so that correcting it doesn't post the update again.
    const change = { conversationId, clientRequestId: requestId(text, status), ...(status && { status }) };
    const announcement = { conversationId: channelId, ...(!isPublic && { text: announced }) };
    if (hasText) await incidents.postUpdate({ ...change, text, ...(announces && { announcement }) });
    else await incidents.change(change);
    if (announces && isPublic && channelId !== incident.announcementConversationId)
      await incidents.change({
        conversationId,
        clientRequestId: requestId(channelId),
        announcementConversationId: channelId,
      });
    await reload();
    if (kind === 'resolve') openIncidentDialog({ kind: 'review', conversationId });
    else closeIncidentDialog();
  };
  return (
    <FormDialog
      title={t(`incidents.actions.${kind}`)}
      confirm={t(announces && needsText ? 'incidents.postAndAnnounce' : `incidents.actions.${kind}`)}
      isReady={(hasText || !needsText) && (isPublic || !announces || announced.trim() !== '')}
      action={action}
      onSubmit={() => void action.run(post)}
    >
      {kind === 'resolve' && <FiringAlerts entries={entries} />}
      <TextArea
        label={t(needsText ? 'incidents.update' : 'incidents.optionalUpdate')}
        hint={t('incidents.updateHint')}
        autoFocus={hasKeys()}
        value={text}
        onValue={setText}
      />
      {kind !== 'resolve' && (
        <RadioGroup
          label={t('incidents.status')}
          value={status ?? incident.status}
          options={incidentStatuses.filter((one) => one !== 'resolved').map((one) => [one, statusText(one)])}
          onValue={setStatus}
        />
      )}
      {mayAnnounce && (
        <SelectField
          label={t('incidents.announceIn')}
          hint={announces && isPublic ? t('incidents.announceHint') : undefined}
          value={announces ? channelId : ''}
          options={[
            ['', t('incidents.noAnnouncement')],
            ...channels.map((one) => [one.id, channelTitle(one)] as const),
          ]}
          onValue={setChannelId}
        />
      )}
      {announces && !isPublic && (
        <TextArea
          label={t('incidents.announcement')}
          hint={t('incidents.announcementHint')}
          value={announced}
          onValue={setAnnounced}
        />
      )}
    </FormDialog>
  );
}

function FiringAlerts({ entries }: { readonly entries: readonly IncidentEntry[] }): ReactNode {
  const { nameOf } = usePeople();
  const firing = entries.filter((one) => one.type === 'alert').filter((one) => one.resolveTime === undefined);
  if (firing.length === 0) return null;
  return (
    <Notice look="warn">
      <p>{t('incidents.stillFiring')}</p>
      <ul className={form.facts}>
        {firing.map(({ message }, at) => (
          <li key={at}>
            <bdi>
              {message ? alertTitle(message, nameOf) : incidentMessages.t('incidentClient.entry.hiddenAlert')}
            </bdi>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
