// The silent switch of an iPhone mutes Web Audio, unless the audio session has the type "playback". But with that type,
// WebKit refuses to open a microphone, and stops one that is open. So the alarm has it only while no microphone is in use.

type Microphone = Pick<MediaStreamTrack, 'readyState'>;

let isRinging = false;
let opening = 0;
let microphones: readonly Microphone[] = [];

/** Call it again for each repeat, because a stopped microphone fires no event. */
export function setRinging(value: boolean): void {
  isRinging = value;
  update();
}

/** Every microphone must be opened through this. */
export async function withMicrophone(open: () => Promise<MediaStream>): Promise<MediaStream> {
  opening += 1;
  update();
  try {
    const stream = await open();
    for (const track of stream.getTracks()) addMicrophone(track);
    return stream;
  } finally {
    opening -= 1;
    update();
  }
}

/** For a copy of an open microphone, which can outlive it. */
export function addMicrophone(track: Microphone): void {
  microphones = [...microphones, track];
}

function update(): void {
  microphones = microphones.filter(({ readyState }) => readyState === 'live');
  const { audioSession } = navigator as { readonly audioSession?: { type: string } };
  const type = isRinging && opening === 0 && microphones.length === 0 ? 'playback' : 'auto';
  if (audioSession && audioSession.type !== type) audioSession.type = type;
}
