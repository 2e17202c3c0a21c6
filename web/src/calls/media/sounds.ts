import { useEffect, useState } from 'react';
import { setRinging } from '../../browser/audio-session.js';
import { measureSound } from '../../ui/input/media-devices.js';
import { SharedAudio } from './shared-audio.js';
import { repeatSteadily } from './steady-timer.js';

const audio = new SharedAudio();

/** Lets the user's clicks unlock the sounds, since a call rings without one. */
export function useUnlockedAudio(isWanted: boolean): void {
  useEffect(() => {
    if (!isWanted) return;
    const unlock = () => audio.unlock();
    addEventListener('click', unlock, true);
    return () => removeEventListener('click', unlock, true);
  }, [isWanted]);
}

/** Notes as their frequency in hertz, and their beginning and length in seconds. */
const tunes = {
  incoming: [
    [659, 0, 0.5],
    [880, 0.18, 0.7],
    [659, 0.8, 0.5],
    [880, 0.98, 0.9],
  ],
  urgent: [
    [988, 0, 0.3],
    [988, 0.25, 0.3],
    [1319, 0.5, 0.7],
  ],
  outgoing: [[425, 0, 1.2]],
  joined: [
    [523, 0, 0.25],
    [784, 0.12, 0.4],
  ],
  left: [
    [784, 0, 0.25],
    [523, 0.12, 0.4],
  ],
} as const;
const tunePause = 3_000;
const chimeLasts = 1_000;
const loudness = 0.08;
/** It has to wake somebody. */
const urgentLoudness = 0.5;

function play(tune: keyof typeof tunes): () => void {
  return audio.lend((context) => {
    const out = new GainNode(context, { gain: tune === 'urgent' ? urgentLoudness : loudness });
    out.connect(context.destination);
    const once = () => {
      if (tune === 'urgent') setRinging(true);
      for (const [frequency, delay, length] of tunes[tune]) {
        const start = context.currentTime + delay;
        const tone = new OscillatorNode(context, { frequency });
        const shape = new GainNode(context, { gain: 0 });
        shape.gain.setValueAtTime(0, start).linearRampToValueAtTime(1, start + 0.02);
        shape.gain.exponentialRampToValueAtTime(0.01, start + length);
        tone.connect(shape).connect(out);
        tone.start(start);
        tone.stop(start + length);
      }
    };
    once();
    // The clock of a locked context stands still, so all repetitions would sound at once later.
    const stop = repeatSteadily(() => context.state === 'running' && once(), tunePause);
    return () => {
      stop();
      out.disconnect();
      if (tune === 'urgent') setRinging(false);
    };
  });
}

/** Tells that somebody has joined the call, or left it. */
export function chime(tune: 'joined' | 'left'): void {
  setTimeout(play(tune), chimeLasts);
}

/** Plays a tune again and again, in one tab of the browser. */
export function useTune(tune: 'incoming' | 'outgoing' | undefined): void {
  useEffect(() => {
    // Browsers keep a tab silent until somebody has used it, so such a tab leaves it to the others.
    const { userActivation } = navigator as Partial<Navigator>;
    return tune && userActivation?.hasBeenActive !== false ? playInOneTab(tune) : undefined;
  }, [tune]);
}

/** Rings for urgent messages, as soon as the browser lets this tab. Returns true while that needs a click or key. */
export function useAlarm(isOn: boolean): boolean {
  const [isRunning, setRunning] = useState(false);
  // WebKit needs a click on the audio context itself, which has to come before the page does.
  useUnlockedAudio('audioSession' in navigator);
  useEffect(() => {
    if (!isOn) return;
    return audio.lend((context) => {
      const stop = new AbortController();
      const { signal } = stop;
      const update = () => setRunning(context.state === 'running');
      context.addEventListener('statechange', update, { signal });
      for (const type of ['click', 'keydown'])
        addEventListener(type, () => audio.unlock(), { signal, capture: true });
      update();
      return () => stop.abort();
    });
  }, [isOn]);
  useEffect(() => (isOn && isRunning ? playInOneTab('urgent') : undefined), [isOn, isRunning]);
  return isOn && !isRunning;
}

function playInOneTab(tune: keyof typeof tunes): () => void {
  const { locks } = navigator as Partial<Navigator>;
  // Pages without HTTPS have no locks.
  if (!locks) return play(tune);
  const stop = new AbortController();
  const { signal } = stop;
  const hold = async () => {
    if (signal.aborted) return;
    const end = play(tune);
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    end();
  };
  // It is refused when the ringing ends before this tab's turn.
  locks.request(`holdfast-${tune}`, { signal }, hold).catch(() => undefined);
  return () => stop.abort();
}

/** `level`: of full scale. `every` and `lasts`: milliseconds, so that the pauses between words don't count. */
const speech = { level: 0.04, every: 100, lasts: 700 };

/** Whether somebody speaks on this track. */
export function useSpeaking(track: MediaStreamTrack | undefined): boolean {
  const [speaks, setSpeaks] = useState(false);
  useEffect(() => {
    if (!track) return;
    return audio.lend((context) => {
      let until = 0;
      return measureSound(context, new MediaStream([track]), speech.every, (samples) => {
        if (samples.some((sample) => sample > speech.level)) until = performance.now() + speech.lasts;
        setSpeaks(performance.now() < until);
      });
    });
  }, [track]);
  return speaks && track !== undefined;
}
