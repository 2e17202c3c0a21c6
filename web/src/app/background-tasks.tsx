import { useEffect } from 'react';
import { watchFolders } from '../../../src/client/folders/watch-folders.js';
import { watchChosen } from '../files/upload/chosen-files-store.js';
import { VoiceBar } from '../files/audio/voice-bar.js';
import { watchAttempts } from '../conversation/scheduled/watch-attempts.js';
import { useCopySync } from '../offline-copy/use-copy-sync.js';
import { useDefaultTimeZone } from '../people/use-default-time-zone.js';
import { watchPreferences } from '../session/watch-preferences.js';
import { useImeEnter } from '../ui/input/use-ime-enter.js';
import { useSession } from '../session/session-context.js';
import { sharedDraftsOf } from '../session/shared-drafts.js';
import { followKeyboard } from './follow-keyboard.js';
import { useLanding } from './use-landing.js';
import { useAreaKeys } from './use-area-keys.js';

const signs = ['pointerdown', 'keydown', 'focus'] as const;

/**
 * What is needed whichever page is open: shows others that the user is active, shares drafts with the user's other
 * devices, looks after chosen files and attempts to schedule, notices a lost network, adds keys to the field for
 * messages, updates the offline copy, makes room for a phone's keyboard, and lets a voice message play on.
 */
export function BackgroundTasks() {
  const open = useSession();
  const { presence } = open.model;
  const { client } = open.session;
  useImeEnter();
  useLanding();
  useDefaultTimeZone();
  useAreaKeys();
  useCopySync(open);
  useEffect(followKeyboard, []);
  useEffect(() => watchFolders(open.model, client), [client, open]);
  // Drafts are shared whichever conversation is open.
  useEffect(() => void sharedDraftsOf(open), [open]);
  useEffect(() => watchPreferences(client, open.model), [client, open]);
  useEffect(() => watchChosen(open), [open]);
  useEffect(() => watchAttempts(open.drafts, open.model), [open]);
  useEffect(() => {
    const tell = () => presence.active();
    if (document.hasFocus()) tell();
    for (const sign of signs) addEventListener(sign, tell);
    return () => {
      for (const sign of signs) removeEventListener(sign, tell);
    };
  }, [presence]);
  useEffect(() => {
    // The stream of events only falls silent when the network is gone. A call fails at once, and ends the stream. It
    // succeeds if the server is on this machine.
    const ask = () => void client.listSessions({ patience: 0 }).catch(() => undefined);
    addEventListener('offline', ask);
    return () => removeEventListener('offline', ask);
  }, [client]);
  return <VoiceBar />;
}
