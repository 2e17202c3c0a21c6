import { useSyncExternalStore } from 'react';
import { localStore } from '../../browser/page-storage.js';

/** What people choose for this device. An empty value is the usual one: the system's theme, or text of its size. */
type Choices = {
  readonly theme: '' | 'light' | 'dark';
  readonly accent: '' | 'blue' | 'violet' | 'plum' | 'green' | 'graphite';
  readonly text: '' | 'small' | 'large' | 'huge';
  readonly rows: '' | 'compact';
};

/** Shows it at once, in all tabs: `public/appearance.js` writes it into the attributes that the styles look at. */
export function choose<Name extends keyof Choices>(name: Name, value: Choices[Name]): void {
  const key = `holdfast/${name}`;
  if (value === '') localStore.removeItem(key);
  else localStore.setItem(key, value);
  // The browser tells the other tabs only.
  dispatchEvent(new Event('storage'));
}

export function useChosen<Name extends keyof Choices>(name: Name): Choices[Name] {
  return useSyncExternalStore(subscribe, () => (chosen(name) ?? '') as Choices[Name]);
}

const scales = new Map<string | undefined, number>();

/** How much larger texts are than at 16 px, the usual size of browsers. */
export function useTextScale(): number {
  return useSyncExternalStore(subscribe, () => {
    const text = chosen('text');
    const scale = scales.get(text) ?? parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    scales.set(text, scale);
    return scale;
  });
}

function chosen(name: keyof Choices): string | undefined {
  return document.documentElement.dataset[name];
}

function subscribe(onChange: () => void): () => void {
  addEventListener('storage', onChange);
  return () => removeEventListener('storage', onChange);
}
