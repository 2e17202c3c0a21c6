import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Person } from './browser.js';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const everything = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** The two schemes differ in colors alone, which no other rule looks at. */
const ofColors = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };

type Violation = { readonly id: string; readonly nodes: readonly { readonly html: string }[] };

/** Resolves once nothing moves but what never stops. */
const settled = `Promise.all(
  document.getAnimations()
    .filter((one) => one.effect.getComputedTiming().endTime !== Infinity)
    .map((one) => one.finished.catch(() => undefined)),
).then(() => undefined)`;

/** What axe finds wrong for people with disabilities in what is shown, in both color schemes. */
export async function violations({ page }: Person): Promise<string[]> {
  const found = [];
  // A second copy would have to be compiled again.
  if (!(await page.evaluate<boolean>(`'axe' in window`))) await page.evaluate(axe);
  for (const [colorScheme, runOnly] of [
    ['light', everything],
    ['dark', ofColors],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    // A dialog that is fading in doesn't count as open yet, and a running animation keeps the other scheme's colors.
    await page.evaluate(settled);
    const options = JSON.stringify({ runOnly, resultTypes: ['violations'] });
    const scan = `axe.run(document, ${options}).then((result) => result.violations)`;
    for (const { id, nodes } of await page.evaluate<Violation[]>(scan)) {
      // Where a menu stands it is not for the landmarks to say; axe itself leaves out dialogs.
      if (id === 'region' && nodes.every(({ html }) => html.includes('data-radix-popper-co'))) continue;
      found.push(...nodes.map(({ html }) => `${colorScheme}: ${id}: ${html.slice(0, 200)}`));
    }
  }
  return found;
}
