import { useTouch } from '../../browser/use-media.js';
import { useLayout } from '../../session/layout.js';
import { useChosen } from '../../ui/styles/appearance.js';

/** Pixels at the usual text size. `line`: any other row. A heading includes the space above it. */
export type RowHeights = { readonly conversation: number; readonly heading: number; readonly line: number };

export function useRowHeights(): RowHeights {
  const layout = useLayout();
  const hasCompactRows = useChosen('rows') === 'compact';
  const isDense = hasCompactRows || layout === 'team';
  const isTouch = useTouch();
  const line = isTouch ? 44 : isDense ? 24 : 28;
  const withPreview = hasCompactRows ? 48 : 64;
  return {
    conversation: layout === 'bubbles' ? withPreview : line,
    heading: line + (isTouch ? 4 : isDense ? 2 : 12),
    line,
  };
}
