import { useRef, useState } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { fileSize } from '../../../../src/client/files/file-name.js';
import { FileLabel } from '../file-types/file-label.js';
import { PauseIcon, PlayIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import styles from './audio-player.module.css';
import { durationText } from '../../ui/time/duration-text.js';
import { silenceOthers, usePlayedFile } from './use-played-file.js';
import { loadWhole, type FileInMessage } from '../transfer/file-source.js';
import { useFileClient } from '../transfer/use-file-client.js';
import type { Voice } from '../../../../src/model/content/file-kind.js';
import { VoicePlayer } from './voice-player.js';

type AudioPlayerProps = {
  readonly sound: FileInMessage;
  /** With it, a voice message plays on outside of its conversation. */
  readonly message?: Message;
  /** Whether the Tab key stops here. Default: false. */
  readonly isTabStop?: boolean;
};

/** A recording or a piece of music, which plays in its place. */
export function AudioPlayer(props: AudioPlayerProps) {
  const { kind } = props.sound.file;
  return kind?.type === 'voice' ? <VoiceMessage {...props} voice={kind} /> : <SoundFile {...props} />;
}

function SoundFile({ sound, isTabStop = false }: AudioPlayerProps) {
  const element = useRef<HTMLAudioElement>(null);
  const [isAsked, setAsked] = useState(false);
  const [isPlaying, setPlaying] = useState(false);
  const [time, setTime] = useState(0);
  const [duration, setDuration] = useState(0);
  const { url, problem, onError } = usePlayedFile(sound, element, isAsked);
  const { file } = sound;
  const toggle = () => {
    const { current } = element;
    setAsked(true);
    if (current && !current.paused) current.pause();
    else void current?.play().catch(() => undefined);
  };
  const tabs = isTabStop ? undefined : { tabIndex: -1 };
  const length = duration > 0 ? `${durationText(time)} / ${durationText(duration)}` : fileSize(file.size);
  return (
    <div className={styles.sound} role="group" aria-label={t('files.sound', { name: file.name })}>
      <audio
        ref={element}
        src={url}
        autoPlay
        onPlay={({ currentTarget }) => {
          setPlaying(true);
          silenceOthers(currentTarget);
        }}
        onPause={() => setPlaying(false)}
        onTimeUpdate={({ currentTarget }) => setTime(currentTarget.currentTime)}
        onDurationChange={({ currentTarget }) => setDuration(finite(currentTarget.duration))}
        onError={onError}
      />
      <button
        type="button"
        className={styles.play}
        {...tabs}
        aria-label={isPlaying ? t('files.pause') : t('files.play')}
        onClick={toggle}
      >
        <FileLabel
          file={file}
          icon={isPlaying ? <PauseIcon /> : <PlayIcon />}
          note={problem || length}
          isBad={problem !== ''}
        />
      </button>
      {duration > 0 && (
        <input
          type="range"
          className={styles.place}
          {...tabs}
          aria-label={t('files.position')}
          aria-valuetext={durationText(time)}
          min={0}
          max={duration}
          step={0.1}
          value={time}
          onChange={({ target }) => {
            setTime(Number(target.value));
            if (element.current) element.current.currentTime = Number(target.value);
          }}
        />
      )}
    </div>
  );
}

/** Live recordings have no length until they are played to their end. */
function finite(duration: number): number {
  return Number.isFinite(duration) ? duration : 0;
}

type VoiceMessageProps = {
  readonly sound: FileInMessage;
  readonly voice: Voice;
  readonly message?: Message;
  readonly isTabStop?: boolean;
};

/** The recording of a message, also of one that waits. */
function VoiceMessage({ sound, voice, message, isTabStop = false }: VoiceMessageProps) {
  const calls = useFileClient();
  const origin = message && { message, fileId: sound.file.id, seconds: voice.seconds };
  return (
    <VoicePlayer
      voice={voice}
      origin={origin}
      isTabStop={isTabStop}
      load={async (signal) => loadWhole(calls, sound, signal)}
    />
  );
}
