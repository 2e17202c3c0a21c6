import { useMedia } from '../../browser/use-media.js';
import { useChosen } from '../../ui/styles/appearance.js';

/** Pixels of a row in the list of conversations, at the usual text size. */
export function useRowHeight(): number {
  const isCompact = useChosen('rows') === 'compact';
  const isTeam = useChosen('layout') === 'team';
  const isTouch = useMedia('(pointer: coarse)');
  if (!isTeam) return isCompact ? 48 : 64;
  if (isTouch) return 44;
  return 26;
}
