import { useTouch } from '../../browser/use-media.js';
import { useLayout } from '../../session/layout.js';
import { useChosen } from '../../ui/styles/appearance.js';

/** Pixels of a row in the list of conversations, at the usual text size. */
export function useRowHeight(): number {
  const isCompact = useChosen('rows') === 'compact';
  const isTeam = useLayout() === 'team';
  const isTouch = useTouch();
  if (!isTeam) return isCompact ? 48 : 64;
  if (isTouch) return 44;
  return isCompact ? 24 : 25;
}
