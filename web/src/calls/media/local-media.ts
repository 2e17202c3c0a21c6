import {
  chooseDevice,
  chosenDevice,
  deviceProblem,
  isForbiddenBySystem,
  lendMicrophone,
  openDevice,
  type DeviceKind,
} from '../../ui/input/media-devices.js';
import { t } from '../../i18n/translate.js';
import type { Tracks } from './webrtc-connection.js';
import type { Sending } from '../signaling/signal.js';

export type Source = DeviceKind | 'screen';

const sources = ['microphone', 'camera', 'screen'] as const;

type MediaParts = {
  /** Smaller pictures, because each of the others gets a copy. */
  readonly isGroup: boolean;
  readonly onChange: () => void;
  /** What does not work, and why. Undefined once all of it works again. */
  readonly onProblem: (sentences: string | undefined) => void;
};

/** The user's microphone, camera and screen during one call. */
export class LocalMedia {
  private readonly open: Partial<Record<Source, MediaStreamTrack | undefined>> = {};
  /** Grows when a source is asked for or stopped: the browser's answer to an earlier wish is released at once. */
  private readonly turns = { microphone: 0, camera: 0, screen: 0 };
  /** What the button shows. Only a press turns it to false, so a microphone that is shown as off never goes live. */
  private muted = false;
  /** The latest wish for a microphone, until the browser has answered it. */
  private asking: Promise<boolean> | undefined;
  /** The screen has taken the place of the camera, which comes back afterwards. */
  private cameraWaits = false;
  private readonly problems = new Map<Source, string>();
  private isClosed = false;

  constructor(private readonly parts: MediaParts) {}

  get tracks(): Tracks {
    const { microphone, camera, screen } = this.open;
    return { audio: microphone, video: screen ?? camera };
  }

  get sending(): Sending {
    const { camera, screen } = this.open;
    return { muted: this.muted, video: screen ? 'screen' : camera ? 'camera' : 'none' };
  }

  /** The id of the device that is in use, or else of the one that was chosen last. */
  deviceOf(source: DeviceKind): string {
    return this.open[source]?.getSettings().deviceId ?? chosenDevice(source);
  }

  /** Returns whether it is on. If it cannot be, `onProblem` says why. */
  async start(source: Source, deviceId?: string): Promise<boolean> {
    if (this.isClosed) return false;
    if (source !== 'microphone') return this.turnOn(source, deviceId);
    const asking = this.turnOn(source, deviceId);
    this.asking = asking;
    await asking;
    if (this.asking === asking) this.asking = undefined;
    // The user may have chosen another microphone meanwhile.
    return this.asking ?? this.open.microphone !== undefined;
  }

  stop(source: Source): void {
    const cameraReturns = source === 'screen' && this.open.screen !== undefined && this.cameraWaits;
    this.release(source);
    if (cameraReturns) void this.start('camera');
  }

  /** Remembers the device for later calls. A camera that is off stays off. */
  async choose(source: DeviceKind, deviceId: string): Promise<void> {
    chooseDevice(source, deviceId);
    if (source === 'microphone' || this.open[source]) await this.start(source, deviceId);
    else this.parts.onChange();
  }

  setMuted(muted: boolean): void {
    this.muted = muted;
    const { microphone } = this.open;
    if (microphone) microphone.enabled = !muted;
    // Opening it again takes a microphone back that the system has silenced.
    if (!muted && !this.asking) {
      if (!microphone || microphone.muted) void this.start('microphone');
      else this.setProblem('microphone', undefined);
    }
    this.parts.onChange();
  }

  close(): void {
    this.isClosed = true;
    for (const source of sources) this.release(source);
  }

  private release(source: Source): void {
    this.turns[source] += 1;
    this.open[source]?.stop();
    this.open[source] = undefined;
    this.parts.onChange();
  }

  private async turnOn(source: Source, deviceId: string | undefined): Promise<boolean> {
    // Phones open only one camera at a time.
    this.release(source);
    const turn = this.turns[source];
    let track: MediaStreamTrack | undefined;
    try {
      [track] = (await this.ask(source, deviceId)).getTracks();
    } catch (error) {
      if (turn === this.turns[source]) this.fail(source, error);
    }
    if (!track || turn !== this.turns[source]) {
      track?.stop();
      return false;
    }
    if (source === 'screen') this.cameraWaits = this.open.camera !== undefined;
    // Only one picture is sent, and a camera that nobody sees must not stay on.
    if (source !== 'microphone') this.release(source === 'screen' ? 'camera' : 'screen');
    this.open[source] = track;
    track.enabled = source !== 'microphone' || !this.muted;
    // It was unplugged, or the browser's own button has ended the sharing.
    track.onended = () => (source === 'microphone' ? void this.start(source) : this.stop(source));
    if (source === 'microphone') this.watchMicrophone(track);
    else this.setProblem(source, undefined);
    this.parts.onChange();
    return true;
  }

  /** The system silences a microphone for another program, or for a key that mutes it. */
  private watchMicrophone(track: MediaStreamTrack): void {
    lendMicrophone(track);
    this.setProblem('microphone', track.muted ? t('calls.microphoneSilenced') : undefined);
    track.onmute = () => {
      if (this.muted || track !== this.open.microphone) return;
      this.setMuted(true);
      this.setProblem('microphone', t('calls.microphoneSilenced'));
    };
    track.onunmute = () => {
      if (!this.muted) this.setProblem('microphone', undefined);
    };
  }

  private async ask(source: Source, deviceId: string | undefined): Promise<MediaStream> {
    if (source === 'screen') return navigator.mediaDevices.getDisplayMedia({ video: { frameRate: 15 } });
    const size = this.parts.isGroup ? { width: 640, height: 360 } : { width: 1_280, height: 720 };
    const wishes = source === 'camera' ? size : { echoCancellation: true, noiseSuppression: true };
    return openDevice(source, wishes, deviceId);
  }

  private fail(source: Source, error: unknown): void {
    if (source === 'microphone') this.setMuted(true);
    if (source !== 'screen') this.setProblem(source, deviceProblem(source, error));
    // With this error, the user has only closed the browser's choice of screens.
    else if ((error as Error).name !== 'NotAllowedError' || isForbiddenBySystem(error))
      this.setProblem(source, t('calls.screenFailed'));
  }

  private setProblem(source: Source, sentence: string | undefined): void {
    if (sentence !== undefined) this.problems.set(source, sentence);
    else if (!this.problems.delete(source)) return;
    this.parts.onProblem(sources.flatMap((one) => this.problems.get(one) ?? []).join(' ') || undefined);
  }
}
