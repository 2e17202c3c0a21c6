import { legacyFileKind } from '../../model/content/legacy.js';
import type { FileInfo } from '../types.js';

/** The name of a file for lists and disks: a voice message loses its waveform, which nobody can type. */
export function plainFileName(file: Pick<FileInfo, 'name' | 'type' | 'size' | 'kind'>): string {
  // A whole FileInfo without a kind is an ordinary file.
  const { name, kind = 'id' in file ? undefined : legacyFileKind(file) } = file;
  return kind?.type === 'voice' ? name.replace(/ \S+(?=\.\w+$)/, '') : name;
}
