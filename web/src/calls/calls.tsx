import { useEffect } from 'react';
import { routeOf } from '../model/conversations/routes.js';
import { usePeople } from '../session/session-context.js';
import { CameraIcon, CloseIcon, PhoneIcon, ScreenIcon } from '../ui/icons/icons.js';
import { askBeforeLeaving } from '../browser/ask-before-leaving.js';
import { keepAwake } from '../browser/keep-awake.js';
import { formatRoute } from '../navigation/route.js';
import { t } from '../i18n/translate.js';
import { AboveDialogs } from './above-dialogs.js';
import { CallStatus, HangUpButton, MuteButton } from './call-controls.js';
import styles from './calls.module.css';
import { IncomingCall } from './incoming-call.js';
import type { Line } from './call-manager.js';
import { RoundButton } from './round-button.js';
import { useTune, useUnlockedAudio } from './media/sounds.js';
import { useCallManager } from './use-call-manager.js';
import { useTrack } from './media/use-track.js';

// The parts of calls share one file.
export { CallButtons } from './call-buttons.js';
export { CallLine, CallRow } from './call-row.js';
export { CallPanel } from './call-panel.js';

/** Milliseconds for which the page says how a call has ended. */
const noteLasts = 8_000;

/** What calls need wherever the user is: their sound, the ringing, and a bar in place of the stage. */
export function Calls() {
  const { phone, line, call, callers, note, isStaged, isEnabled } = useCallManager();
  const isInCall = line !== undefined;
  useEffect(() => phone.start(), [phone]);
  useUnlockedAudio(isEnabled);
  useTune(call?.rings ? 'outgoing' : undefined);
  useEffect(() => (isInCall ? keepAwake() : undefined), [isInCall]);
  useEffect(() => (isInCall ? askBeforeLeaving() : undefined), [isInCall]);
  useEffect(() => {
    if (!note?.passes) return;
    const timer = setTimeout(() => phone.say(undefined), noteLasts);
    return () => clearTimeout(timer);
  }, [note, phone]);
  const ringing = isInCall ? [] : [...new Map(callers.map((one) => [one.conversationId, one])).values()];
  return (
    <>
      {call?.peers.map(({ key, connection }) => (
        <Voice key={key} track={connection?.received.audio} />
      ))}
      {line && !isStaged && <CallBar line={line} />}
      {(note !== undefined || ringing.length > 0) && (
        <AboveDialogs isUrgent={ringing.length > 0}>
          <div className={styles.cards}>
            {ringing.map((caller) => (
              <IncomingCall key={caller.conversationId} caller={caller} />
            ))}
            {note && (
              <div className={styles.note}>
                <p role="alert">{note.text}</p>
                <RoundButton label={t('calls.close')} onClick={() => phone.say(undefined)}>
                  <CloseIcon />
                </RoundButton>
              </div>
            )}
          </div>
        </AboveDialogs>
      )}
    </>
  );
}

function Voice({ track }: { readonly track: MediaStreamTrack | undefined }) {
  return <audio ref={useTrack(track)} autoPlay />;
}

/** Leads back to the call. It has buttons for whatever the others can see of the user. */
function CallBar({ line }: { readonly line: Line }) {
  const { phone, call } = useCallManager();
  const people = usePeople();
  const { target, media, sending } = line;
  const conversation = phone.find(target);
  const title = conversation?.title ?? target.username ?? '';
  const { video } = sending;
  const others = new Set(conversation?.group && call?.peers.map(({ username }) => username));
  return (
    <section className={styles.bar} aria-label={t('calls.call')}>
      <a href={formatRoute(routeOf(target))} title={t('calls.back')}>
        <PhoneIcon />
        <bdi>{conversation?.group ? title : people.nameOf(title)}</bdi>
      </a>
      <p>
        {others.size > 0 && (
          <span className={styles.others} title={[...others].map(people.nameOf).join(', ')}>
            {t('calls.withOthers', { count: others.size })}
          </span>
        )}
        <CallStatus call={call} />
      </p>
      <MuteButton line={line} />
      {video !== 'none' && (
        <RoundButton
          label={video === 'camera' ? t('calls.cameraOff') : t('calls.stopSharing')}
          look="lit"
          onClick={() => media.stop(video)}
        >
          {video === 'camera' ? <CameraIcon /> : <ScreenIcon />}
        </RoundButton>
      )}
      <HangUpButton />
    </section>
  );
}
