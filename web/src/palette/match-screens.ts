import english from '../../../locales/page/en.json' with { type: 'json' };
import type { Catalogue } from '../../../src/model/i18n/translator.js';
import { pageMessages, type MessageKey } from '../i18n/translate.js';
import { nameScorer, scores } from '../search/names/name-score.js';
import { keywordsOf } from './keywords.js';
import type { Screen } from './screens.js';

export type ScreenMatch = {
  readonly screen: Screen;
  readonly score: number;
  /** The keyword that matches better than the screen's name. */
  readonly keyword?: string;
};

/** With this factor, even an exact keyword ranks below a name that has a word beginning with the text. */
const keywordWeight = 0.75;
/** A shorter text is one typo away from too many of the keywords. */
const shortestWithTypo = 6;

/**
 * Finds screens by their names and keywords, in the page's language and in English. A screen ranks just below a person,
 * a channel or a command that matches as well. Loose matches don't count, so that Enter still searches messages.
 */
export function matchScreens(screens: readonly Screen[], text: string, translated: Catalogue): ScreenMatch[] {
  const scorer = nameScorer(text);
  const scoreOf = (...names: readonly string[]): number => {
    const score = scorer(...names);
    const isTypo = score === scores.typo && text.length >= shortestWithTypo;
    // Compounds, and scripts without spaces, have words inside of words.
    const isWithin = score === scores.within && (text.length >= shortestWithTypo || /\P{ASCII}/u.test(text));
    return score >= scores.words || isTypo || isWithin ? score : 0;
  };
  return screens.flatMap((screen): ScreenMatch | [] => {
    const names = namesOf(screen.name);
    const keywords = keywordsOf(screen.keywords, translated);
    // Such as "admin email" and "grafana webhook".
    const all = [...names, ...(screen.area ? namesOf(screen.area) : []), ...keywords].join(' ');
    const candidates = [
      { score: scoreOf(...names) - 2 },
      ...keywords.map((keyword) => ({ keyword, score: scoreOf(keyword) * keywordWeight })),
      { score: scorer(all) >= scores.words ? scores.words * keywordWeight : 0 },
    ];
    const best = candidates.reduce((a, b) => (b.score > a.score ? b : a));
    return best.score > 0 ? { screen, ...best } : [];
  });
}

function namesOf(key: MessageKey): readonly string[] {
  return [pageMessages.format(key), (english as Catalogue)[key] ?? ''];
}
