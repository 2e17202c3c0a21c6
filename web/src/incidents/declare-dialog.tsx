import { useCallback, useState, type ReactNode } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import {
  IncidentClient,
  PartlyDone,
  incidentSeverities,
  incidentVisibilities,
  type Declared,
  type Incident,
  type IncidentSeverity,
  type IncidentVisibility,
} from '../../../src/client/incidents/incident-client.js';
import { TeamClient } from '../../../src/client/rpc/team-client.js';
import { UrgentClient } from '../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../src/client/types.js';
import { isEncrypted } from '../../../src/model/content/encryption.js';
import { useEncryptedStart } from '../encryption/conversation/use-encrypted-start.js';
import { t } from '../i18n/translate.js';
import { beginningOf } from '../model/messages/characters.js';
import { go } from '../navigation/route.js';
import { PeopleField } from '../people/people-field.js';
import { useChat, usePeople, useSession } from '../session/session-context.js';
import { RadioGroup } from '../ui/controls/radio-group.js';
import { SelectField } from '../ui/controls/select-field.js';
import { TextField } from '../ui/controls/text-field.js';
import { Notice } from '../ui/feedback/notice.js';
import { showToast } from '../ui/feedback/toast.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { hasKeys } from '../ui/input/focus.js';
import { Dialog } from '../ui/layout/dialog.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { ActionDialog } from './action-dialog.js';
import { alertTitle, severityText } from './incident-text.js';
import { closeIncidentDialog, type DeclareRequest } from './open-dialog.js';
import { useRequestId } from './use-request-id.js';

const [maxTitle, maxMembers] = [100, 100];

type AlertContext = {
  /** The unresolved incident that the alert is attached to. */
  readonly attached?: Incident | undefined;
  readonly unresolved: readonly Incident[];
  /** Usernames of the people whom the alert has paged. */
  readonly paged: readonly string[];
};

const noContext: AlertContext = { unresolved: [], paged: [] };

export function DeclareDialog({ request }: { readonly request: DeclareRequest }): ReactNode {
  const { alert } = request;
  return alert ? (
    <FromAlert request={request} alert={alert} />
  ) : (
    <DeclareForm request={request} context={noContext} />
  );
}

function FromAlert({
  request,
  alert,
}: {
  readonly request: DeclareRequest;
  readonly alert: Message;
}): ReactNode {
  const { client } = useSession().session;
  const { value, problem } = useLoaded(
    useCallback(async (signal: AbortSignal) => contextOf(client, alert, signal), [client, alert]),
  );
  if (value?.attached) return <AlreadyDeclared incident={value.attached} />;
  // Declaring works without the context, and still finds an existing incident.
  if (value ?? problem !== '') return <DeclareForm request={request} context={value ?? noContext} />;
  return (
    <Dialog title={t('incidents.declare')} onClose={closeIncidentDialog}>
      <p role="status">{t('common.loading')}</p>
    </Dialog>
  );
}

async function contextOf(client: ChatClient, message: Message, signal: AbortSignal): Promise<AlertContext> {
  const alert = { conversationId: message.conversationId, seq: message.seq };
  const incidents = IncidentClient.of(client);
  const [own, all, { recipients }] = await Promise.all([
    incidents.list({ unresolved: true, alert }, { signal }),
    incidents.list({ unresolved: true, pageSize: 200 }, { signal }),
    UrgentClient.of(client).get(alert, { signal }),
  ]);
  return {
    attached: own.incidents[0],
    unresolved: all.incidents,
    paged: recipients.map((one) => one.username),
  };
}

/** An incident that exists is opened, even if a message about it couldn't be sent. */
function despiteNotes(error: unknown): Declared {
  if (!(error instanceof PartlyDone) || !error.incident) throw error;
  showToast({ text: error.message });
  return { incident: error.incident, existing: false };
}

function show({ conversationId }: Incident): void {
  closeIncidentDialog();
  go({ page: 'conversation', id: conversationId });
}

function AlreadyDeclared({ incident }: { readonly incident: Incident }): ReactNode {
  const { groups } = useSession().session.client;
  const action = useEncryptedStart();
  const open = async (): Promise<void> => {
    if (!incident.joined) await groups.join({ conversationId: incident.conversationId });
    show(incident);
  };
  return (
    <ActionDialog
      title={t('incidents.alreadyDeclared')}
      description={t('incidents.belongsTo', { title: isolated(incident.title) })}
      confirm={t(incident.joined ? 'incidents.open' : 'incidents.join')}
      action={action}
      onSubmit={() => void action.run(open)}
    />
  );
}

/** The visibility of the conversation that the title comes from. One that isn't listed yet counts as private. */
function useSourceVisibility(id: string | undefined): IncidentVisibility {
  const source = useChat().conversations.find((one) => one.id === id);
  if (isEncrypted(id)) return 'encrypted';
  return id === undefined || source?.group?.join === 'open' ? 'public' : 'private';
}

type DeclareFormProps = { readonly request: DeclareRequest; readonly context: AlertContext };

function DeclareForm({ request, context: { unresolved, paged } }: DeclareFormProps): ReactNode {
  const { session, saved } = useSession();
  const { client } = session;
  const { nameOf } = usePeople();
  const source = useSourceVisibility(request.alert?.conversationId ?? request.typedIn);
  // The title is never encrypted, so an encrypted alert's words stay out of it.
  const proposed = request.alert && source !== 'encrypted' ? alertTitle(request.alert, nameOf) : '';
  const [title, setTitle] = useState(request.title ?? beginningOf(proposed, maxTitle));
  const [severity, setSeverity] = useState<IncidentSeverity>('major');
  const [visibility, setVisibility] = useState(source);
  const [members, setMembers] = useState<readonly string[]>(() =>
    paged.filter((name) => name !== '' && name !== saved.username).slice(0, maxMembers),
  );
  const [targetId, setTargetId] = useState('');
  const target = unresolved.find(({ conversationId }) => conversationId === targetId);
  const action = useEncryptedStart();
  const requestId = useRequestId();
  const alert = request.alert && { conversationId: request.alert.conversationId, seq: request.alert.seq };

  const declare = async (): Promise<{ readonly id: string }> => {
    const names = visibility === 'public' ? [] : members.map((name) => name.replace(/^@/, ''));
    const usernames = names.length > 0 ? await TeamClient.of(client).expand(names) : [];
    const values = { title: title.trim(), severity, visibility, usernames, ...(alert && { alert }) };
    const clientRequestId = requestId(values.title, severity, visibility, names);
    const { incident, existing } = await IncidentClient.of(client)
      .declare({ ...values, clientRequestId })
      .catch(despiteNotes);
    if (existing) showToast({ text: t('incidents.belongsTo', { title: isolated(incident.title) }) });
    show(incident);
    return { id: incident.conversationId };
  };
  const attach = async (incident: Incident): Promise<void> => {
    const { conversationId } = incident;
    if (!incident.joined) await client.groups.join({ conversationId });
    if (alert) await IncidentClient.of(client).attach(conversationId, alert);
    show(incident);
  };
  const submit = (): void => {
    if (target) void action.run(async () => attach(target));
    else if (visibility === 'encrypted') action.start(declare);
    else void action.run(declare);
  };
  const offered = incidentVisibilities.filter(
    (one) => one !== 'encrypted' || action.isAllowed || source === 'encrypted',
  );
  return (
    <ActionDialog
      title={t('incidents.declare')}
      confirm={t(target ? 'incidents.attach' : 'incidents.declare')}
      isReady={target !== undefined || title.trim() !== ''}
      action={action}
      onSubmit={submit}
    >
      {unresolved.length > 0 && (
        <SelectField
          label={t('incidents.attachTo')}
          value={targetId}
          options={[
            ['', t('incidents.new')],
            ...unresolved.map((one) => [one.conversationId, one.title] as const),
          ]}
          onValue={setTargetId}
        />
      )}
      {!target && (
        <>
          <TextField
            label={t('incidents.title')}
            dir="auto"
            autoComplete="off"
            autoFocus={hasKeys()}
            maxLength={maxTitle}
            value={title}
            onValue={setTitle}
          />
          <RadioGroup
            label={t('incidents.severity')}
            value={severity}
            options={incidentSeverities.map((one) => [one, severityText(one)])}
            onValue={setSeverity}
          />
          <RadioGroup
            label={t('incidents.visibility')}
            hint={t(`incidents.visibilityHints.${visibility}`)}
            value={visibility}
            options={offered.map((one) => [one, visibilityText(one)])}
            onValue={setVisibility}
          />
          {visibility === 'encrypted' && <Notice look="warn">{t('incidents.titleNotEncrypted')}</Notice>}
          {offered.indexOf(visibility) < offered.indexOf(source) && (
            <Notice look="warn">{t('incidents.moreOpen')}</Notice>
          )}
          {visibility !== 'public' && (
            <PeopleField label={t('groups.addPeople')} defaultValue={members} onValue={setMembers} />
          )}
        </>
      )}
    </ActionDialog>
  );
}

function visibilityText(visibility: IncidentVisibility): string {
  if (visibility === 'encrypted') return t('encrypted.short');
  return t(visibility === 'public' ? 'groups.joins.open' : 'groups.joins.invited');
}
