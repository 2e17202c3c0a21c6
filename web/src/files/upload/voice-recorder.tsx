import { useEffect, useRef, useSyncExternalStore } from 'react';
import { classes } from '../../ui/styles/classes.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { MicrophoneIcon, PauseIcon, SendIcon, StopIcon, TrashIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import { durationText } from '../../ui/time/duration-text.js';
import type { Ending } from './use-voice-recording.js';
import styles from './voice-recorder.module.css';
import { maxVoiceSeconds, type VoiceRecording } from '../audio/voice-recording.js';
import { Waveform } from '../audio/waveform.js';

type VoiceRecorderProps = { readonly recording: VoiceRecording; readonly onEnd: (ending: Ending) => void };

/** Stands in the place of the message field while somebody speaks. Escape stops, and loses nothing. */
export function VoiceRecorder({ recording, onEnd }: VoiceRecorderProps) {
  const { isPaused, seconds, levels } = useSyncExternalStore(
    recording.view.subscribe,
    recording.view.getSnapshot,
  );
  const stop = useRef<HTMLButtonElement>(null);
  useEffect(() => stop.current?.focus({ preventScroll: true }), []);
  // On narrow screens, other panes cover the conversation. Nobody should be recorded without seeing it.
  useEffect(() => {
    if (stop.current && getComputedStyle(stop.current).visibility === 'hidden') onEnd('keep');
  });
  return (
    <div
      className={classes(styles.recorder, isPaused && styles.paused)}
      role="group"
      aria-label={t('files.recording')}
      data-recorder
      data-own-field
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        onEnd('keep');
      }}
    >
      <IconButton label={t('files.discardRecording')} onClick={() => onEnd('discard')}>
        <TrashIcon size={22} />
      </IconButton>
      <span className={styles.time} role="timer">
        {durationText(seconds)}
        <span className={styles.most}> / {durationText(maxVoiceSeconds)}</span>
      </span>
      <span className={styles.levels}>
        <Waveform levels={levels} isLive />
      </span>
      <IconButton
        label={isPaused ? t('files.resumeRecording') : t('files.pauseRecording')}
        onClick={() => recording.togglePause()}
      >
        {isPaused ? <MicrophoneIcon size={22} /> : <PauseIcon />}
      </IconButton>
      <IconButton ref={stop} label={t('files.stopRecording')} onClick={() => onEnd('keep')}>
        <StopIcon />
      </IconButton>
      <IconButton
        label={t('files.sendRecording')}
        className={styles.send}
        // The microphone had this place, so a double click on it ends here.
        onClick={({ detail }) => (detail < 2 || seconds > 1) && onEnd('send')}
      >
        <SendIcon />
      </IconButton>
    </div>
  );
}
