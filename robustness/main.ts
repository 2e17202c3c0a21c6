// `npm run robustness`: runs rounds of a cluster with clients and faults, and checks each one at its end.
// Must be compiled first.
import { copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { whyNoBed } from '../harness/bed/requirements.js';
import { kindsHeld, longRound, neverHeld, type Expected } from './checker/assumptions.js';
import { check, type Report } from './checker/check.js';
import { checkNotifications } from './checker/notifications.js';
import { readHistory, type History } from './history/history.js';
import { storedRounds, type StoredRound } from './history/stored-rounds.js';
import { buildMutant } from './mutants/build-mutant.js';
import type { Mutant } from './mutants/mutant.js';
import { mutants } from './mutants/mutants.js';
import { readOptions, usage, type Options } from './options.js';
import { summary } from './report/summary.js';
import { timeline } from './report/timeline.js';
import { Notifying } from './run/notifying.js';
import { Round, type RoundOptions } from './run/round.js';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
/** Maximum minutes of a round. Longer runs are split into rounds, each with its own seed and cluster. */
const longestRound = 5;
/** Number of rounds after which a mutant counts as not found, because not every round reveals its bug. */
const triesOfMutant = 3;

function tell(text: string): void {
  process.stdout.write(`${text}\n`);
}

type Played = {
  /** Descriptions of the findings. */
  readonly found: readonly string[];
  /** Kinds of faults that were in force. */
  readonly held: ReadonlySet<string>;
};

async function playRound(
  options: Options,
  seed: number,
  minutes: number,
  { program, visitors }: Pick<RoundOptions, 'program' | 'visitors'>,
): Promise<Played> {
  const folder = await folderFor(options, seed);
  const began = performance.now();
  const after = () => `${((performance.now() - began) / 1_000).toFixed(0).padStart(4)} s`;
  const { nodes, faults, hosts, transports } = options;
  const where = hosts ? ` on hosts ${hosts.delay} ms apart` : '';
  tell(`seed ${seed}: ${nodes} nodes${where}, ${minutes} min, faults ${faults.join(', ')}`);
  const duration = minutes * 60_000;
  const round = { seed, nodes, hosts, duration, faults, transports, visitors, folder, program };
  const { histories, logs, trouble } = await Round.run({
    ...round,
    tell: (line) => tell(`${after()}  ${line}`),
  });
  const history = await readHistory(histories);
  const { findings } = judge(history, { nodes, duration, kinds: faults, transports });
  const found = [...trouble.map((one) => `run: ${one}`), ...findings.lines];
  if (found.length === 0 && !options.keep) {
    await rm(folder, { recursive: true, force: true });
    return { found, held: kindsHeld(history) };
  }
  await writeFile(join(folder, 'timeline.svg'), timeline(history, nodes, findings.all));
  const head = [`seed ${seed}`, ...summary(history)];
  await writeFile(join(folder, 'report.txt'), [...head, ...found, ''].join('\n'));
  for (const [i, log] of logs.entries())
    await copyFile(log, join(folder, `node${i + 1}.log`)).catch(() => undefined);
  // The data is large, and the history contains everything that matters.
  await rm(join(folder, 'data'), { recursive: true, force: true });
  for (const line of found) tell(`  ${line}`);
  tell(`  report, histories, logs and timeline.svg are in ${folder}`);
  return { found, held: kindsHeld(history) };
}

/** Returns the exit status. */
async function playRounds(options: Options, program: string): Promise<number> {
  const rounds = Math.ceil(options.minutes / longestRound);
  const failed: string[] = [];
  const kinds: ReadonlySet<string>[] = [];
  const play = async (faults: Options['faults']): Promise<void> => {
    const seed = (options.seed + kinds.length) % 2 ** 32;
    const { found, held } = await playRound({ ...options, faults }, seed, options.minutes / rounds, {
      program,
    });
    const chosen = faults === options.faults ? '' : ` --faults ${faults.join()}`;
    if (found.length > 0) failed.push(`--seed ${seed}${chosen}`);
    kinds.push(held);
  };
  while (kinds.length < rounds) await play(options.faults);
  // A round has time for only a few kinds, so chance often leaves one out of all rounds.
  const missing = neverHeld(options.faults, kinds);
  if (missing.length > 0) await play(options.faults.filter((kind) => missing.includes(kind)));
  return conclude(failed, neverHeld(options.faults, kinds));
}

/** People are told of messages while nodes die. Returns the exit status. */
async function playNotifications(options: Options, program: string): Promise<number> {
  const { seed, nodes, minutes } = options;
  const folder = await folderFor(options, seed);
  const began = performance.now();
  const after = () => `${((performance.now() - began) / 1_000).toFixed(0).padStart(4)} s`;
  tell(`seed ${seed}: notifications, ${nodes} nodes, ${minutes} min`);
  const line = (text: string) => tell(`${after()}  ${text}`);
  const round = { seed, nodes, duration: minutes * 60_000, folder, program, tell: line };
  const history = await Notifying.run(round);
  const { findings, repeated } = checkNotifications(history);
  const { sent, taken, deaths } = history;
  tell(`  ${sent.length} messages, ${taken.length} notifications, ${deaths.length} times with dead nodes`);
  tell(`  ${repeated} notifications came again because a node had died before its note`);
  for (const one of findings.lines) tell(`  ${one}`);
  if (findings.all.length === 0 && !options.keep) await rm(folder, { recursive: true, force: true });
  else tell(`  the history and the logs are in ${folder}`);
  return conclude(findings.all.length === 0 ? [] : [`--seed ${seed}`], []);
}

function judge(history: History, expected: Expected): Report {
  const report = check(history, expected);
  for (const line of summary(history)) tell(`  ${line}`);
  tell(`  ${report.judged} times with faults in which it could be judged whether the others go on`);
  if (report.judged === 0 && expected.duration >= longRound)
    tell('  NOT JUDGED: a long round that shows nothing of whether the others go on (G2)');
  return report;
}

/** Checks the files of earlier rounds again, without changing them. Returns the exit status. */
async function judgeStored(
  { nodes, faults: kinds, transports }: Options,
  rounds: readonly StoredRound[],
): Promise<number> {
  const failed: string[] = [];
  const held: ReadonlySet<string>[] = [];
  for (const round of rounds) {
    tell(round.folder);
    const history = await readHistory(round.histories);
    const begin = history.noted('calls') ?? 0;
    const duration = (history.noted('healed') ?? begin) - begin;
    const { lines } = judge(history, { nodes, duration, kinds, transports }).findings;
    for (const line of lines) tell(`  ${line}`);
    if (lines.length > 0) failed.push(round.folder);
    held.push(kindsHeld(history));
  }
  return conclude(failed, neverHeld(kinds, held));
}

/**
 * Prints the result of all rounds. `missing`: expected kinds of faults that did not happen. Returns the exit
 * status.
 */
function conclude(failed: readonly string[], missing: readonly string[]): number {
  if (missing.length > 0) tell(`in none of the rounds was there the fault ${missing.join(', ')}`);
  tell(failed.length === 0 ? 'nothing was found' : `found something with ${failed.join(', ')}`);
  return failed.length === 0 && missing.length === 0 ? 0 : 1;
}

async function folderFor({ folder }: Options, seed: number): Promise<string> {
  if (folder === undefined) return mkdtemp(join(tmpdir(), `holdfast-robustness-${seed}-`));
  const path = join(folder, `seed-${seed}`);
  await rm(path, { recursive: true, force: true });
  await mkdir(path, { recursive: true });
  return path;
}

/** Returns the mutants to try; empty for the normal server. */
function mutantsOf({ mutant: name }: Options): readonly Mutant[] {
  if (name === undefined) return [];
  if (name === 'all') return mutants;
  const mutant = mutants.find((one) => one.name === name);
  if (!mutant) throw new Error(`--mutant: ${name} is none of ${mutants.map((one) => one.name).join(', ')}`);
  return [mutant];
}

/**
 * Runs each mutant, and checks that at least one of its guarantees is found broken. Returns the number of
 * mutants that were not found.
 */
async function tryMutants(options: Options, tried: readonly Mutant[]): Promise<number> {
  const lines: string[] = [];
  let survivors = 0;
  for (const mutant of tried) {
    tell(`mutant ${mutant.name}: ${mutant.does}`);
    const program = buildMutant(mutant, root);
    let line = `${mutant.name}: NOT FOUND`;
    for (let i = 0; i < triesOfMutant && line.endsWith('NOT FOUND'); i += 1) {
      const seed = options.seed + i;
      const { faults, visitors } = mutant;
      const hosts = options.hosts ?? (mutant.needsHosts ? { delay: 0 } : undefined);
      const server = { program, visitors };
      const { found } = await playRound({ ...options, faults, hosts }, seed, options.minutes, server);
      const by = found.filter((one) => mutant.breaks.some((promise) => one.startsWith(`${promise} `)));
      const kinds = [...new Set(by.map((one) => one.slice(0, one.indexOf(':'))))];
      if (kinds.length > 0) line = `${mutant.name}: ${kinds.join(', ')} (round ${i + 1})`;
    }
    if (line.endsWith('NOT FOUND')) survivors += 1;
    tell(line);
    lines.push(line);
  }
  tell(['', ...lines, `${tried.length - survivors} of ${tried.length} mutants were found`].join('\n'));
  return survivors;
}

async function main(): Promise<number> {
  let options;
  let tried;
  let stored;
  try {
    options = readOptions(process.argv.slice(2));
    tried = mutantsOf(options);
    stored = options.check === undefined ? undefined : await storedRounds(options.check);
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n${usage}\n`);
    return 2;
  }
  if (stored) return judgeStored(options, stored);
  const noBed = options.hosts || tried.some(({ needsHosts }) => needsHosts) ? whyNoBed() : undefined;
  if (noBed !== undefined) {
    process.stderr.write(`${noBed}\n`);
    return 2;
  }
  if (tried.length > 0) return (await tryMutants(options, tried)) === 0 ? 0 : 1;
  const program = join(root, 'bin', 'holdfast.js');
  if (options.notifications) return playNotifications(options, program);
  return playRounds(options, program);
}

const status = await main();
// Clients of a failed round may still repeat a request to nodes that are gone.
process.stdout.write('', () => process.exit(status));
