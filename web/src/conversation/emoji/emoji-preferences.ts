import { useSyncExternalStore } from 'react';
import { Observable } from '../../../../src/client/async/observable.js';
import { localStore } from '../../browser/page-storage.js';
import { recentReactions } from '../../model/messages/recent-reactions.js';
import { commonEmoji } from './emoji-common.js';
import { inTone, tones, type Tone } from '../../../../src/client/input/emoji-tones.js';

const toneKey = 'holdfast/skin-tone';

const tone = new Observable(chosenTone);

/** The skin tone that was chosen on this device. */
export function chosenTone(): Tone {
  const stored = localStore.getItem(toneKey);
  return tones.find((one) => one === stored) ?? '';
}

export function chooseTone(chosen: Tone): void {
  localStore.setItem(toneKey, chosen);
  tone.changed();
}

export function useTone(): Tone {
  return useSyncExternalStore(tone.subscribe, chosenTone);
}

/** The user's latest reactions, followed by popular ones in the chosen tone. */
export function quickReactions(count: number): readonly string[] {
  const popular = commonEmoji.slice(0, count).map((emoji) => inTone(emoji, chosenTone()));
  return [...new Set([...recentReactions(), ...popular])].slice(0, count);
}

// Another tab has chosen one.
addEventListener('storage', ({ key }) => key === toneKey && tone.changed());
