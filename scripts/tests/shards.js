// @ts-check
// Splits a run for `--shard I/N`. The split depends only on the files, so that separate machines agree on it.
import { stagesOf } from './tiers.js';

/**
 * Rough estimates of a file's seconds in the long run, used only to balance the shards. The first match counts.
 * @type {readonly (readonly [RegExp, number])[]}
 */
const estimates = [
  [/^test\/long\/(fresh-machine|silent-pairs)\./, 800],
  [/^test\/long\/(debian-package|power-cuts|random-round|random-round-on-hosts|release)\./, 360],
  [/^test\/(integration\/encryption|cluster-faults\/encryption-restore)\./, 500],
  [/^test\/(acme|hosts|cluster-faults)\//, 150],
  [/^test\/long\//, 100],
  [/^test\/(browser|cli|etcd-supervisor)\//, 50],
  [/^test\//, 20],
];

/**
 * The files of one shard. Throws if `shard` is malformed, or if a shard would be empty.
 * @param {readonly string[]} files
 * @param {string} shard For example, "2/6" for the second of six.
 * @returns {string[]}
 */
export function filesOfShard(files, shard) {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(shard) ? shard.split('/').map(Number) : [];
  if (index < 1 || index > count)
    throw new Error(`--shard needs I/N with I from 1 to N, such as 2/6, but got "${shard}"`);
  if (count > files.length)
    throw new Error(`--shard ${shard} asks for more shards than there are test files (${files.length})`);

  const longestFirst = stagesOf(files.toSorted())
    .flatMap((stage) => stage.files.map((file) => ({ file, seconds: estimate(file) / stage.workers })))
    .sort((a, b) => b.seconds - a.seconds);
  const totals = Array.from({ length: count }, () => 0);
  /** @type {string[]} */
  const chosen = [];
  for (const { file, seconds } of longestFirst) {
    const least = Math.min(...totals);
    const shortest = totals.indexOf(least);
    totals[shortest] = least + seconds;
    if (shortest === index - 1) chosen.push(file);
  }
  return chosen.sort();
}

/** @param {string} file */
function estimate(file) {
  return estimates.find(([pattern]) => pattern.test(file))?.[1] ?? 5;
}
