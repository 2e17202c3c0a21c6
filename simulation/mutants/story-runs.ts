import '../world/replace-globals.js';
import { stories } from '../scenarios.js';
import { pausesBefore, pointsOf, storyTrial } from '../trials.js';
import { readCached, writeCached } from './cache.js';
import { probe } from './probe.js';

/** A story's run in which a node pauses before a commit with the checks of `sites`. */
export type Pause = {
  readonly story: string;
  readonly point: number;
  readonly interleaving: string;
  readonly sites: readonly (string | undefined)[];
};

const maxRuns = 12;
/** These findings show no wrong result. */
const inconclusive = /never ends|real I\/O/;

/** Rehearses the stories that are new or have changed. */
export async function recordStories(): Promise<Pause[]> {
  const pauses: Pause[] = [];
  for (const story of stories) {
    const key = story.name + String(Reflect.get(story, 'play'));
    if (readCached(key) === undefined) {
      const found = (await pointsOf(story)).commit.filter(pausesBefore);
      const recorded = found.map(({ point, interleaving, call }) => ({
        story: story.name,
        point,
        interleaving,
        sites: call.checks?.map((check) => probe.siteOf.get(check)) ?? [],
      }));
      writeCached(key, recorded);
    }
    pauses.push(...(readCached(key) as Pause[]));
  }
  return pauses;
}

/** Describes a run that has a finding without the site's checks, and none with them. */
export async function catchInStories(site: string, recorded: readonly Pause[]): Promise<string | undefined> {
  const own = recorded.filter(({ sites }) => sites.includes(site));
  const repeats = (pause: Pause): number =>
    own.filter(({ interleaving }) => interleaving === pause.interleaving).indexOf(pause);
  for (const pause of own.toSorted((a, b) => repeats(a) - repeats(b)).slice(0, maxRuns)) {
    const story = stories.find(({ name }) => name === pause.story);
    if (!story) continue;
    const trial = storyTrial(story, pause.point);
    probe.removed = site;
    const finding = [...(await trial.run()).findings.keys()].find((one) => !inconclusive.test(one));
    probe.removed = undefined;
    if (finding && (await trial.run()).findings.size === 0) return `${trial.flags}\n${finding}`;
  }
  return undefined;
}
