import { existsSync } from 'node:fs';
import { manualReference } from '../../client/display-text/manual-links.js';
import { packagePath } from '../../platform/package-path.js';

/** Replaces references to the manual with the paths of the installed files, which can be read while no server runs. */
export function withManualPaths(text: string): string {
  return text.replaceAll(manualReference, (reference) =>
    // An error can also name one of the user's own files.
    existsSync(packagePath(reference.replace(/#.*/, ''))) ? packagePath() + reference : reference,
  );
}
