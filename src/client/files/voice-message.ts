// A released import path, for outside programs only.
import { bars } from '../../model/content/fallback.js';
import { maxLevel } from '../../model/content/file-kind.js';
import { legacyFileKind } from '../../model/content/legacy.js';
import type { FileInfo } from '../types.js';

export { bars } from '../../model/content/fallback.js';

/** `levels`: from 0 to 1, one for each bar. */
export type Voice = { readonly seconds: number; readonly levels: readonly number[] };

/** Undefined for other files. */
export function voiceOf(file: Pick<FileInfo, 'name' | 'type' | 'size' | 'kind'>): Voice | undefined {
  const kind = file.kind ?? legacyFileKind(file);
  if (kind?.type !== 'voice') return undefined;
  const steps = bars.length - 1;
  return {
    seconds: kind.seconds,
    levels: kind.waveform.map((level) => Math.round((level / maxLevel) * steps) / steps),
  };
}
