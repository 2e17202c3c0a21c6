import { maxLevel, type FileKind } from '../../model/content/file-kind.js';
import { legacyFileKind } from '../../model/content/legacy.js';
import { idOfMood, moods } from '../../model/content/moods.js';
import type { FileInfo } from '../context/types.js';

/** `ordinary` is only stored for a file whose name would give it a kind. */
export type StoredKind = FileKind | { readonly type: 'ordinary' };

/** The most that a fallback name can say. */
const maxSeconds = 59_999;
const maxLevels = 64;

export function isStoredKind(value: unknown): value is StoredKind {
  if (typeof value !== 'object' || value === null) return false;
  const { type, id, mood, seconds, waveform } = value as Readonly<Record<string, unknown>>;
  if (type === 'sticker')
    return (
      typeof id === 'string' &&
      /^[\da-f]{8}$/.test(id) &&
      (mood === undefined || moods.some((one) => one === mood && idOfMood(one) === id))
    );
  if (type !== 'voice') return type === 'ordinary';
  if (!isUpTo(maxSeconds, seconds) || !Array.isArray(waveform)) return false;
  return (
    waveform.length > 0 && waveform.length <= maxLevels && waveform.every((level) => isUpTo(maxLevel, level))
  );
}

/** Without a stored kind, the file's name decides. */
export function withKind(file: FileInfo, stored: StoredKind | null | undefined): FileInfo {
  const kind = stored ?? legacyFileKind(file);
  return kind && kind.type !== 'ordinary' ? { ...file, kind } : file;
}

function isUpTo(max: number, value: unknown): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;
}
