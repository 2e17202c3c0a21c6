import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { announce } from '../../ui/feedback/announcer.js';
import { askBeforeLeaving } from '../../browser/ask-before-leaving.js';
import { keepAwake } from '../../browser/keep-awake.js';
import { showToast } from '../../ui/feedback/toast.js';
import { t } from '../../i18n/translate.js';
import { chosenFiles } from './chosen-files-store.js';
import { silenceOthers } from '../audio/use-played-file.js';
import { maxVoiceSeconds, openMicrophone, release, VoiceRecording } from '../audio/voice-recording.js';

/** What becomes of a recording. One that is kept is a chosen file, and waits like a draft. */
export type Ending = 'send' | 'keep' | 'discard';

export type VoiceControl = {
  readonly recording: VoiceRecording | undefined;
  readonly start: () => void;
  readonly end: (ending: Ending) => void;
};

/**
 * Records for the chosen files with this name. `onEnded` is called once the recording is among them, or discarded. If
 * the component goes before that, the recording is kept, and a notice says so. After a logout or in a lost group it
 * is discarded.
 */
export function useVoiceRecording(name: string, onEnded: (ending: Ending) => void): VoiceControl {
  const [recording, setRecording] = useState<VoiceRecording>();
  const ending = useRef<Ending>(undefined);
  const isBusy = useRef(false);
  const isGone = useRef(false);
  // The name changes when the first message gives the conversation its id.
  const latest = useRef({ name, onEnded });
  useLayoutEffect(() => {
    latest.current = { name, onEnded };
  });
  useEffect(() => {
    isGone.current = false;
    return () => {
      isGone.current = true;
    };
  }, []);
  useEffect(() => (recording ? keepAwake() : undefined), [recording]);
  useEffect(() => {
    if (!recording) return undefined;
    const stopAsking = askBeforeLeaving();
    return () => {
      stopAsking();
      recording.stop();
    };
  }, [recording]);

  const record = async () => {
    chosenFiles.setProblem(name, '');
    const isCleared = chosenFiles.watchClearing();
    const started = await begin(() => isGone.current);
    if (typeof started === 'string') chosenFiles.setProblem(name, started);
    if (typeof started !== 'object') return;
    ending.current = undefined;
    setRecording(started);
    announce(t('files.recordingBegun', { minutes: maxVoiceSeconds / 60 }));
    const { file, voice, cause } = await started.recorded;
    const end = isCleared(latest.current.name) ? 'discard' : endingOf(ending);
    if (end !== 'discard') {
      if (file) await chosenFiles.add(latest.current.name, [file], voice);
      const why = {
        stopped: '',
        short: isGone.current ? '' : t('files.recordingTooShort'),
        full: t('files.recordingFull', { minutes: maxVoiceSeconds / 60 }),
        lost: t('files.microphoneLost'),
      };
      const problem = file || cause === 'short' ? why[cause] : t('files.nothingRecorded');
      if (problem !== '') chosenFiles.setProblem(latest.current.name, problem);
      if (file && isGone.current) showToast({ text: t('files.recordingKept') });
    }
    setRecording(undefined);
    if (!isGone.current) latest.current.onEnded(file ? end : 'discard');
  };

  return {
    recording,
    start: () => {
      if (isBusy.current) return;
      isBusy.current = true;
      void record().finally(() => (isBusy.current = false));
    },
    end: (chosen) => {
      ending.current ??= chosen;
      recording?.stop();
    },
  };
}

function endingOf({ current }: { readonly current: Ending | undefined }): Ending {
  return current ?? 'keep';
}

/** Undefined if the user has left while the browser asked for the microphone. */
async function begin(isGone: () => boolean) {
  const microphone = await openMicrophone();
  if (typeof microphone === 'string') return microphone;
  if (isGone()) {
    release(microphone);
    return undefined;
  }
  try {
    silenceOthers(undefined);
    const recording = new VoiceRecording(microphone);
    recording.start();
    return recording;
  } catch {
    release(microphone);
    return t('files.microphoneProblems.unsupported');
  }
}
