// Microphones and cameras, for calls and for voice messages.
import { addMicrophone, withMicrophone } from '../../browser/audio-session.js';
import { localStore } from '../../browser/page-storage.js';
import { t } from '../../i18n/translate.js';

export type DeviceKind = 'microphone' | 'camera';

const choiceKey = (kind: DeviceKind) => `holdfast/${kind}`;

/** The id of the device that the user has chosen last. Empty if none. */
export function chosenDevice(kind: DeviceKind): string {
  return localStore.getItem(choiceKey(kind)) ?? '';
}

export function chooseDevice(kind: DeviceKind, deviceId: string): void {
  localStore.setItem(choiceKey(kind), deviceId);
}

/** Opens the chosen device, or any other if that one is gone. `deviceProblem` explains what it throws. */
export async function openDevice(
  kind: DeviceKind,
  wishes: MediaTrackConstraints,
  deviceId = chosenDevice(kind),
): Promise<MediaStream> {
  const ask = async (all: MediaTrackConstraints) =>
    kind === 'camera'
      ? navigator.mediaDevices.getUserMedia({ video: all })
      : withMicrophone(async () => navigator.mediaDevices.getUserMedia({ audio: all }));
  if (deviceId === '') return ask(wishes);
  try {
    // Without `exact`, Chrome takes the device of its own settings.
    return await ask({ ...wishes, deviceId: { exact: deviceId } });
  } catch (error) {
    if (causeOf(error) !== 'Missing') throw error;
    return ask(wishes);
  }
}

let callMicrophone: MediaStreamTrack | undefined;

/** A call lends its microphone to recordings, because iPhones silence a microphone when it is opened a second time. */
export function lendMicrophone(track: MediaStreamTrack): void {
  callMicrophone = track;
}

/** A copy of the call's microphone, which is turned on and stopped by itself. Undefined if no call has one that works. */
export function borrowMicrophone(): MediaStream | undefined {
  if (callMicrophone?.readyState !== 'live' || callMicrophone.muted) return undefined;
  const copy = callMicrophone.clone();
  copy.enabled = true;
  addMicrophone(copy);
  return new MediaStream([copy]);
}

/** A sentence that says why a device did not open, and what to do. */
export function deviceProblem(kind: DeviceKind, error: unknown): string {
  return t(`calls.${kind}${causeOf(error)}`);
}

/** Chrome gives the system's refusal the same name as the user's, so only the message tells them apart. */
export function isForbiddenBySystem(error: unknown): boolean {
  const { name, message } = error as Error;
  return name === 'NotAllowedError' && /\bsystem\b/i.test(message);
}

function causeOf(error: unknown): 'Forbidden' | 'Refused' | 'Missing' | 'Failed' {
  const { name } = error as Error;
  if (isForbiddenBySystem(error)) return 'Forbidden';
  if (name === 'NotAllowedError' || name === 'SecurityError') return 'Refused';
  return name === 'NotFoundError' || name === 'OverconstrainedError' ? 'Missing' : 'Failed';
}

/** Passes the latest samples of a sound, from -1 to 1, every so many milliseconds. Returns a function that stops. */
export function measureSound(
  context: AudioContext,
  stream: MediaStream,
  every: number,
  onSamples: (samples: Float32Array) => void,
): () => void {
  const source = context.createMediaStreamSource(stream);
  const analyser = new AnalyserNode(context, { fftSize: 4_096 });
  const samples = new Float32Array(analyser.fftSize);
  source.connect(analyser);
  const timer = setInterval(() => {
    analyser.getFloatTimeDomainData(samples);
    onSamples(samples);
  }, every);
  return () => {
    clearInterval(timer);
    source.disconnect();
  };
}
