import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';

const EmojiPicture = lazy(async () => (await import('./emoji-picture.js')).EmojiPicture);

/** One emoji: a character, or the shortcode of a custom one. */
export function EmojiView({ emoji }: { readonly emoji: string }) {
  if (!emoji.startsWith(':')) return emoji;
  return (
    <LazyBoundary waiting={emoji} failed={() => emoji}>
      <EmojiPicture shortcode={emoji} />
    </LazyBoundary>
  );
}
