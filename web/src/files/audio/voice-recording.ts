import { Observable } from '../../../../src/client/async/observable.js';
import { borrowMicrophone, deviceProblem, measureSound, openDevice } from '../../ui/input/media-devices.js';
import { t } from '../../i18n/translate.js';
import { fallbackName } from '../../../../src/model/content/fallback.js';
import type { Voice } from '../../../../src/model/content/file-kind.js';
import { recordedVoice } from './recorded-voice.js';

/** About 3.6 MB. */
export const maxVoiceSeconds = 15 * 60;
/** Anything shorter is a slip of the finger. */
const leastSeconds = 0.5;
const bitsPerSecond = 32_000;
/** Milliseconds between measurements of the level. */
const tick = 80;
/** The first one that the browser has is used. Safari before 18.4 has only the last one. */
const types = ['audio/webm;codecs=opus', 'audio/ogg;codecs=opus', 'audio/mp4'];

export type RecordingView = {
  readonly isPaused: boolean;
  readonly seconds: number;
  /** The latest ones, from 0 to 1. */
  readonly levels: readonly number[];
};

/** `cause`: stopped by the page, too early for a file, at the maximum length, or because the microphone is gone. */
export type Recorded = {
  readonly file: File | undefined;
  readonly voice: Voice;
  readonly cause: 'stopped' | 'short' | 'full' | 'lost';
};

/** Asks for the microphone. Whoever gets it passes it to a recording, or releases it. A text says why there is none. */
export async function openMicrophone(): Promise<MediaStream | string> {
  const unsupported = t('files.microphoneProblems.unsupported');
  if (!isSecureContext) return t('files.microphoneProblems.insecure');
  if (!('mediaDevices' in navigator) || typeof MediaRecorder === 'undefined') return unsupported;
  try {
    return borrowMicrophone() ?? (await openDevice('microphone', { channelCount: 1 }));
  } catch (error) {
    return (error as Error).name === 'NotSupportedError' ? unsupported : deviceProblem('microphone', error);
  }
}

export function release(microphone: MediaStream): void {
  for (const track of microphone.getTracks()) track.stop();
}

/** One recording, which measures its time and its levels. It releases the microphone when it ends. */
export class VoiceRecording {
  /** Resolves when the recording has ended, for whatever cause. */
  readonly recorded: Promise<Recorded>;
  readonly view = new Observable((): RecordingView => {
    const isPaused = this.recorder.state === 'paused';
    return { isPaused, seconds: this.seconds(), levels: this.levels.slice(-160) };
  });

  private readonly recorder: MediaRecorder;
  private readonly levels: number[] = [];
  private cause: Recorded['cause'] | undefined;
  /** Milliseconds up to the last pause, and when the recording went on. Undefined during a pause. */
  private before = 0;
  private since: number | undefined;
  private endMeasuring: (() => void) | undefined;

  constructor(private readonly microphone: MediaStream) {
    const mimeType = types.find((type) => MediaRecorder.isTypeSupported(type)) ?? '';
    this.recorder = new MediaRecorder(microphone, { mimeType, audioBitsPerSecond: bitsPerSecond });
    const parts: Blob[] = [];
    this.recorder.addEventListener('dataavailable', ({ data }) => parts.push(data));
    // The system has given the microphone to something else, such as a call. Only silence would be recorded.
    for (const track of microphone.getTracks())
      track.addEventListener('mute', () => this.recorder.state === 'recording' && this.togglePause());
    this.recorded = new Promise((resolve) => {
      // It also follows an error, and the end of the microphone's track.
      this.recorder.addEventListener('stop', () => {
        this.stop('lost');
        const [type = ''] = (mimeType || (parts[0]?.type ?? '')).split(';');
        const voice = recordedVoice(this.seconds(), this.levels);
        const file = new File(parts, fallbackName(voice, type), { type });
        if (this.cause === 'stopped' && this.seconds() < leastSeconds)
          resolve({ file: undefined, voice, cause: 'short' });
        else resolve({ file: file.size > 0 ? file : undefined, voice, cause: this.cause ?? 'lost' });
      });
    });
  }

  start(): void {
    const context = new AudioContext();
    this.recorder.start();
    this.since = performance.now();
    const stop = measureSound(context, this.microphone, tick, (samples) => {
      if (this.since === undefined) return;
      const power = samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length;
      // The second root follows what people hear more closely than the amplitude does.
      this.levels.push(Math.min(1, 1.8 * power ** 0.25));
      if (this.seconds() >= maxVoiceSeconds) this.stop('full');
      this.view.changed();
    });
    this.endMeasuring = () => {
      stop();
      void context.close();
    };
  }

  togglePause(): void {
    if (this.recorder.state === 'recording') {
      this.recorder.pause();
      this.stopClock();
    } else if (this.recorder.state === 'paused') {
      this.recorder.resume();
      this.since = performance.now();
    }
    this.view.changed();
  }

  /** Only the first call counts. */
  stop(cause: Recorded['cause'] = 'stopped'): void {
    if (this.cause) return;
    this.cause = cause;
    this.stopClock();
    if (this.recorder.state !== 'inactive') this.recorder.stop();
    release(this.microphone);
    this.endMeasuring?.();
  }

  private seconds(): number {
    return (this.before + (this.since === undefined ? 0 : performance.now() - this.since)) / 1_000;
  }

  private stopClock(): void {
    this.before = this.seconds() * 1_000;
    this.since = undefined;
  }
}
