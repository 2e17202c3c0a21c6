// @ts-check
// Debian has no package of actionlint, conda-forge has.
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { unpackFromConda } from '../conda-node.js';
import { provide } from '../debian-tool.js';

/** As provideStrace, for the linter of GitHub's workflows. */
export function provideActionlint() {
  const install = (/** @type {string} */ folder) => {
    const work = join(folder, 'work');
    unpackFromConda('actionlint', join(work, 'whole'), join(work, 'downloads'));
    cpSync(join(work, 'whole', 'bin', 'actionlint'), join(folder, 'bin', 'actionlint'));
    rmSync(work, { recursive: true, force: true });
  };
  return /** @type {Promise<string | undefined>} */ (provide('actionlint', install));
}
