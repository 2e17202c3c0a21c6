import { useState, type ReactNode } from 'react';
import {
  IncidentClient,
  incidentStatuses,
  type IncidentEntry,
  type IncidentStatus,
} from '../../../src/client/incidents/incident-client.js';
import { incidentMessages } from '../../../src/client/incidents/texts.js';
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
import { ActionDialog } from './action-dialog.js';
import { alertTitle, statusText } from './incident-text.js';
import { closeIncidentDialog, openIncidentDialog } from './open-dialog.js';
import { unfinishedName, unfinishedUpdate, type UnfinishedUpdate } from './unfinished-update.js';
import type { IncidentState } from './use-incident.js';
import { useRequestId } from './use-request-id.js';

type UpdateDialogProps = IncidentState & {
  readonly kind: UnfinishedUpdate['kind'];
  readonly reload: () => Promise<void>;
};

const firstStatus = { update: undefined, resolve: 'resolved', reopen: 'investigating' } as const;

export function UpdateDialog({ kind, incident, entries, reload }: UpdateDialogProps): ReactNode {
  const { conversationId } = incident;
  const { session, drafts } = useSession();
  const incidents = IncidentClient.of(session.client);
  const channels = useChannels().filter(({ id }) => id !== conversationId);
  const isPublic = incident.visibility === 'public';
  const [begun] = useState(() => {
    const unfinished = unfinishedUpdate(drafts, conversationId);
    return unfinished?.kind === kind ? unfinished : undefined;
  });
  const [text, setText] = useState(begun?.text ?? '');
  // Undefined until the user chooses, so that an update doesn't undo somebody else's change.
  const [status, setStatus] = useState<IncidentStatus | undefined>(begun?.status ?? firstStatus[kind]);
  const [channelId, setChannelId] = useState(
    begun?.channelId ?? (isPublic ? incident.announcementConversationId : ''),
  );
  const [announced, setAnnounced] = useState(begun?.announced ?? '');
  const action = useAdmission();
  const requestId = useRequestId();
  const hasText = text.trim() !== '';
  const needsText = kind === 'update';
  // Only an update can be announced.
  const mayAnnounce = channels.length > 0 && (needsText || hasText);
  const announces = mayAnnounce && channels.some(({ id }) => id === channelId);

  const forget = (): void => {
    if (unfinishedUpdate(drafts, conversationId)?.kind === kind)
      drafts.set(unfinishedName(conversationId), '');
  };
  const post = async (): Promise<void> => {
    // Without the announcement, so that correcting it doesn't post the update again.
    const clientRequestId =
      begun?.text === text && begun.status === status ? begun.clientRequestId : requestId(text, status);
    const unfinished: UnfinishedUpdate = { kind, clientRequestId, text, status, channelId, announced };
    drafts.set(unfinishedName(conversationId), JSON.stringify(unfinished));
    const change = { conversationId, clientRequestId, ...(status && { status }) };
    const announcement = { conversationId: channelId, ...(!isPublic && { text: announced }) };
    if (hasText) await incidents.postUpdate({ ...change, text, ...(announces && { announcement }) });
    else await incidents.change(change);
    if (announces && isPublic && channelId !== incident.announcementConversationId)
      await incidents.change({
        conversationId,
        clientRequestId: requestId(channelId),
        announcementConversationId: channelId,
      });
    forget();
    await reload();
    if (kind === 'resolve') openIncidentDialog({ kind: 'review', conversationId });
    else closeIncidentDialog();
  };
  return (
    <ActionDialog
      title={t(`incidents.actions.${kind}`)}
      confirm={t(announces && needsText ? 'incidents.postAndAnnounce' : `incidents.actions.${kind}`)}
      isReady={(hasText || !needsText) && (isPublic || !announces || announced.trim() !== '')}
      action={action}
      onSubmit={() => void action.run(post)}
      onCancel={forget}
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
    </ActionDialog>
  );
}

function FiringAlerts({ entries }: { readonly entries: readonly IncidentEntry[] }): ReactNode {
  const { nameOf } = usePeople();
  const firing = entries
    .filter((one) => one.type === 'alert')
    .filter((one) => one.resolveTime === undefined && !one.deleted);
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
