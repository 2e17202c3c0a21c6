import type { Options } from './options.js';
import { pointsOf, storyTrial, trialOf, type Trial } from './trials.js';
import { Trace } from './world/trace.js';

/** Runs trials, and prints the first case of each finding. Returns whether there was none. */
export async function search(options: Options, print: (line: string) => void): Promise<boolean> {
  const begun = process.cpuUsage();
  const seconds = (): number => {
    const { user, system } = process.cpuUsage(begun);
    return (user + system) / 1e6;
  };
  const found = new Map<string, number>();
  let [runs, requests] = [0, 0];
  for await (const trial of trialsOf(options)) {
    const trace = options.trace || options.digests ? new Trace() : undefined;
    const { findings, requestCount } = await trial.run(trace);
    [runs, requests] = [runs + 1, requests + requestCount];
    if (options.trace) trace?.whole.forEach((line) => print(line));
    if (options.digests) print(`digest ${trace?.digest} ${trial.flags}`);
    for (const kind of findings.keys()) {
      const name = `${trial.scenario.name}: ${kind}`;
      found.set(name, (found.get(name) ?? 0) + 1);
      if (found.get(name) === 1)
        print(`\nFound after ${seconds().toFixed(0)} s in ${name}\n${await explain(trial, kind)}\n`);
    }
    if (seconds() >= options.seconds) break;
  }
  for (const [name, count] of found) print(`${count} × ${name}`);
  const rate = Math.round(requests / seconds());
  print(
    `${runs} runs with ${requests} requests in ${seconds().toFixed(0)} s of CPU time (${rate} per second). Findings: ${found.size}.`,
  );
  return found.size === 0;
}

async function* trialsOf({
  scenarios,
  sweep,
  rehearse,
  point,
  seed,
  seeds,
  seconds,
  without,
}: Options): AsyncGenerator<Trial> {
  // Without a time limit, each seed stands alone, so that any range of seeds can be repeated.
  const seen = seconds < Infinity ? new Map<string, number>() : undefined;
  if (rehearse || point !== undefined) for (const story of scenarios) yield storyTrial(story, point);
  else if (!sweep) for (let i = 0; i < seeds; i += 1) yield await trialOf(seed + i, scenarios, without, seen);
  else
    for (const kind of ['commit', 'read'] as const)
      for (const story of scenarios)
        for (const one of (await pointsOf(story))[kind]) yield storyTrial(story, one.point);
}

/** Leaves out the faults that the finding doesn't need, and replays it. */
async function explain(trial: Trial, kind: string): Promise<string> {
  for (const simpler of trial.simpler())
    if ((await simpler.run()).findings.has(kind)) return explain(simpler, kind);
  const trace = new Trace();
  const details =
    (await trial.run(trace)).findings.get(kind) ??
    "The replay doesn't show it, so the run isn't deterministic.";
  return [`Details: ${details}`, ...trace.shortened, `Replay: npm run simulate -- ${trial.flags}`].join('\n');
}
