import { incidentMessages } from '../../../src/client/incidents/texts.js';
import type { Catalogue } from '../../../src/model/i18n/translator.js';
import { language, locale } from '../i18n/language.js';

const catalogs = import.meta.glob<Catalogue>(
  ['../../../locales/incident-client/*.json', '!../../../locales/incident-client/en.json'],
  { import: 'default' },
);

/** Translates the client library's texts. If they can't be loaded, an incident still works in English. */
export async function loadTexts(): Promise<void> {
  const load = catalogs[`../../../locales/incident-client/${language}.json`];
  incidentMessages.use(locale, (await load?.().catch(() => undefined)) ?? {});
}
