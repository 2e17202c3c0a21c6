import { useEffect, useEffectEvent, type ReactNode } from 'react';
import { DeclareDialog } from './declare-dialog.js';
import { EditDialog } from './edit-dialog.js';
import type { DialogRequest, IncidentAction } from './open-dialog.js';
import { PageDialog } from './page-dialog.js';
import { ReviewDialog, type MarkdownView } from './review-dialog.js';
import { TimelineDialog } from './timeline-dialog.js';
import { UpdateDialog } from './update-dialog.js';
import { useIncident } from './use-incident.js';

type IncidentDialogProps = { readonly request: DialogRequest; readonly Markdown: MarkdownView };

export function IncidentDialog({ request, Markdown }: IncidentDialogProps): ReactNode {
  if (request.kind === 'declare') return <DeclareDialog request={request} />;
  return <ActionDialog key={request.kind} {...request} Markdown={Markdown} />;
}

type ActionDialogProps = {
  readonly kind: IncidentAction;
  readonly conversationId: string;
  readonly Markdown: MarkdownView;
};

/** The header has opened it, so the incident is loaded. */
function ActionDialog({ kind, conversationId, Markdown }: ActionDialogProps): ReactNode {
  const { state, problem, reload } = useIncident(conversationId);
  // No event reports the end of an alert in a channel that the user isn't in.
  const onOpen = useEffectEvent(reload);
  useEffect(() => void onOpen(), []);
  if (!state) return null;
  if (kind === 'page') return <PageDialog {...state} />;
  if (kind === 'edit') return <EditDialog incident={state.incident} reload={reload} />;
  if (kind === 'timeline') return <TimelineDialog {...state} problem={problem} reload={reload} />;
  if (kind === 'review') return <ReviewDialog {...state} problem={problem} Markdown={Markdown} />;
  return <UpdateDialog {...state} kind={kind} reload={reload} />;
}
