import { useEffect, useState, useSyncExternalStore } from 'react';
import { numberText } from '../../i18n/language.js';
import { t } from '../../i18n/translate.js';
import { PauseIcon, PlayIcon } from '../../ui/icons/icons.js';
import { durationText } from '../../ui/time/duration-text.js';
import {
  VoicePlayback,
  heardVoice,
  nextSpeed,
  voiceSpeed,
  type LoadVoice,
  type VoiceOrigin,
} from './voice-playback.js';
import { maxLevel, type Voice } from '../../../../src/model/content/file-kind.js';
import styles from './voice-player.module.css';
import { Waveform } from './waveform.js';

type VoicePlayerProps = {
  readonly voice: Voice;
  readonly load: LoadVoice;
  /** With it, the recording plays on when the player is gone. */
  readonly origin?: VoiceOrigin | undefined;
  /** Whether the Tab key stops here. */
  readonly isTabStop: boolean;
};

/** Plays a voice message. Its waveform is the slider for the position. */
export function VoicePlayer({ voice: { seconds, waveform }, load, origin, isTabStop }: VoicePlayerProps) {
  const playback = useVoicePlaying(origin);
  const { state, time, problem } = useSyncExternalStore(playback.view.subscribe, playback.view.getSnapshot);
  const speed = useSyncExternalStore(voiceSpeed.subscribe, voiceSpeed.getSnapshot);
  const tabs = isTabStop ? undefined : { tabIndex: -1 };
  const speedText = `${numberText(speed)}×`;
  const [place, length] = [durationText(Math.min(time, seconds)), durationText(seconds)];
  return (
    <div className={styles.player} role="group" aria-label={t('conversation.voiceMessage')}>
      <button
        type="button"
        className={styles.play}
        {...tabs}
        aria-label={state === 'still' ? t('files.play') : t('files.pause')}
        aria-busy={state === 'loading'}
        onClick={() => playback.toggle(load, origin)}
      >
        {state === 'loading' ? (
          <i className={styles.spinner} />
        ) : state === 'still' ? (
          <PlayIcon />
        ) : (
          <PauseIcon />
        )}
      </button>
      <span className={styles.track}>
        <Waveform levels={waveform.map((level) => level / maxLevel)} played={time / seconds} />
        <input
          type="range"
          className={styles.position}
          {...tabs}
          aria-label={t('files.position')}
          aria-valuetext={t('files.sentOf', { sent: place, size: length })}
          min={0}
          max={seconds}
          step="any"
          value={time}
          onChange={({ target }) => playback.seek(Number(target.value))}
          // Dragging a message sideways would reply to it.
          onPointerDown={(event) => event.stopPropagation()}
        />
      </span>
      <button
        type="button"
        className={styles.speed}
        {...tabs}
        aria-label={t('files.speed', { speed: speedText })}
        onClick={nextSpeed}
      >
        {speedText}
      </button>
      {problem === '' ? (
        <span className={styles.time}>
          <bdi dir="ltr">{time > 0 || state === 'playing' ? `${place} / ${length}` : length}</bdi>
        </span>
      ) : (
        <span className={styles.problem} role="alert">
          {problem}
        </span>
      )}
    </div>
  );
}

/** The playback for a player: the one that is heard if it is of the same recording, or else its own. */
function useVoicePlaying(origin: VoiceOrigin | undefined): VoicePlayback {
  const [own] = useState(() => new VoicePlayback());
  const playback = useSyncExternalStore(heardVoice.subscribe, () => {
    const heard = heardVoice.getSnapshot();
    return heard && origin && keyOf(heard.origin) === keyOf(origin) ? heard.playback : own;
  });
  useEffect(() => playback.show(), [playback]);
  return playback;
}

function keyOf({ message, fileId }: VoiceOrigin): string {
  return `${message.conversationId} ${message.seq} ${fileId}`;
}
