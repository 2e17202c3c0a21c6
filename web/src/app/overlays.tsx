import { useEffect, useSyncExternalStore } from 'react';
import { t } from '../i18n/translate.js';
import { incidentChunk } from '../incidents/lazy.js';
import { closeIncidentDialog, incidentDialog } from '../incidents/open-dialog.js';
import { closeProfileCard, profileCard } from '../people/open-profile-card.js';
import { closeStatusDialog, statusDialog } from '../people/status/open-status-dialog.js';
import { showToast } from '../ui/feedback/toast.js';
import { LazyBoundary } from '../ui/lazy/lazy-boundary.js';
import { lazy } from '../ui/lazy/lazy-component.js';

const chunk = async () => import('./people-dialogs.js');
const OpenProfileCard = lazy(async () => (await chunk()).OpenProfileCard);
const OpenStatusDialog = lazy(async () => (await chunk()).OpenStatusDialog);
const OpenIncidentDialog = lazy(async () => {
  const [dialogs] = await Promise.all([import('./incident-dialogs.js'), incidentChunk()]);
  return dialogs.OpenIncidentDialog;
});

/** The profile card, the status dialog and the dialogs of incidents, which any part of the page can open. */
export function Overlays() {
  const request = useSyncExternalStore(profileCard.subscribe, profileCard.getSnapshot);
  const setsStatus = useSyncExternalStore(statusDialog.subscribe, statusDialog.getSnapshot);
  const incident = useSyncExternalStore(incidentDialog.subscribe, incidentDialog.getSnapshot);
  // They are not for whoever signs in next.
  useEffect(() => closeAll, []);
  if (!request && !setsStatus && !incident) return null;
  return (
    <LazyBoundary failed={(retry) => <Unavailable retry={retry} />} onlyWhenAsked>
      {request && <OpenProfileCard key={request.turn} request={request} />}
      {setsStatus && <OpenStatusDialog />}
      {incident && <OpenIncidentDialog request={incident} />}
    </LazyBoundary>
  );
}

function closeAll(): void {
  const request = profileCard.getSnapshot();
  if (request) closeProfileCard(request);
  closeStatusDialog();
  closeIncidentDialog();
}

/** Says that the code could not be loaded, and lets the next click fetch it again. */
function Unavailable({ retry }: { readonly retry: (() => void) | undefined }) {
  useEffect(() => {
    showToast({ text: t('profile.notLoaded') });
    closeAll();
    return retry;
  }, [retry]);
  return null;
}
