// The keywords have a catalog of their own, because the page's English catalog is a part of the first page.
import { useEffect, useState } from 'react';
import english from '../../../locales/keywords/en.json' with { type: 'json' };
import type { Catalogue } from '../../../src/model/i18n/translator.js';
import { language } from '../i18n/language.js';

export type KeywordsKey = keyof typeof english;

const catalogs = import.meta.glob<Catalogue>(
  ['../../../locales/keywords/*.json', '!../../../locales/keywords/en.json'],
  { import: 'default' },
);

let loaded: Catalogue = {};
// It loads with the palette's list, before anybody types. After a failure, names and English keywords still work.
const loading = catalogs[`../../../locales/keywords/${language}.json`]?.().then(
  (catalog) => (loaded = catalog),
  () => loaded,
);

/** The keywords in the page's language. Empty until they have loaded, and for English. */
export function useTranslatedKeywords(): Catalogue {
  const [catalog, setCatalog] = useState(loaded);
  useEffect(() => void loading?.then(setCatalog), []);
  return catalog;
}

/** A screen's translated keywords, and then its English ones. */
export function keywordsOf(key: KeywordsKey, translated: Catalogue): readonly string[] {
  return `${translated[key] ?? ''},${english[key]}`.split(/[,،、，]/).flatMap((word) => word.trim() || []);
}
