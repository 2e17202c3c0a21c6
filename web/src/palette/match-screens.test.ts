import { afterEach, expect, it } from 'vitest';
import { readCatalogue } from '../../../scripts/catalogues.js';
import type { ServiceRole } from '../../../src/client/types.js';
import { pageMessages } from '../i18n/translate.js';
import { formatRoute } from '../navigation/route.js';
import { scores } from '../search/names/name-score.js';
import { matchScreens } from './match-screens.js';
import { screensFor } from './screens.js';

afterEach(() => void pageMessages.use('en', {}));

function find(text: string, role: ServiceRole = 'owner', language = 'en'): readonly string[] {
  pageMessages.use(language, readCatalogue('page', language));
  return matchScreens(screensFor(role), text, readCatalogue('keywords', language))
    .sort((a, b) => b.score - a.score)
    .map(({ screen }) => formatRoute(screen.route));
}

it.each([
  ['escalation', '#/on-call/escalation'],
  ['webhook', '#/on-call/integrations'],
  ['grafana', '#/on-call/integrations'],
  ['grafnaa', '#/on-call/integrations'],
  ['grafana webhook', '#/on-call/integrations'],
  ['ntfy', '#/setup/paging'],
  ['pager', '#/setup/paging'],
  ['smtp', '#/admin/mail'],
  ['admin email', '#/admin/mail'],
  ['backup', '#/admin/servers'],
  ['2fa', '#/settings/security'],
])('"%s" leads to %s, in every language', (text, address) => {
  for (const language of ['en', 'de', 'ar']) expect(find(text, 'owner', language)[0]).toBe(address);
});

it.each(['en', 'de', 'ar'])('finds every screen by its name in %s, and in English', (language) => {
  pageMessages.use(language, readCatalogue('page', language));
  for (const names of [readCatalogue('page', language), readCatalogue('page', 'en')]) {
    const missed = screensFor('owner').filter(
      (one) => matchScreens([one], names[one.name] ?? '', {})[0]?.score !== scores.exact - 2,
    );
    expect(missed).toEqual([]);
  }
});

it('finds screens by translated keywords', () => {
  expect(find('Datensicherung', 'owner', 'de')).toEqual(['#/admin/servers']);
  expect(find('نوافذ الصيانة', 'owner', 'ar')).toEqual(['#/on-call/monitors']);
});

it('finds only what the person can open', () => {
  expect(find('pushover', 'administrator')).toEqual(['#/settings/contact', '#/admin/paging']);
  expect(find('pushover', 'member')).toEqual(['#/settings/contact']);
  expect([find('slack', 'owner'), find('slack', 'administrator')]).toEqual([['#/admin/import'], []]);
  expect([find('rotation', 'member'), find('rotation', 'guest')]).toEqual([['#/on-call/schedules'], []]);
});

it('leaves other words to the search for messages, and lets names win over keywords', () => {
  expect(['deploy', 'kettle', 'lunch', 'ben'].flatMap((text) => find(text))).toEqual([]);
  for (const { score } of matchScreens(screensFor('owner'), 'grafana', {}))
    expect(score).toBeLessThan(scores.words);
});
