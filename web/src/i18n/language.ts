import known from '../../../locales/languages.json' with { type: 'json' };
import { clientMessages } from '../../../src/model/i18n/client-messages.js';
import { errorMessages } from '../../../src/model/i18n/error-messages.js';
import type { Catalogue } from '../../../src/model/i18n/translator.js';
import { localStore } from '../browser/page-storage.js';
import { pageMessages } from './translate.js';

type Language = {
  /** In the language itself. */
  readonly name: string;
  /** `rtl` if it is written from right to left. */
  readonly dir?: string;
};

/** By their codes, as in `<html lang>`. */
export const languages: Readonly<Record<string, Language>> = known;

/** English is part of the first page. */
const catalogues = import.meta.glob<Catalogue>(
  ['../../../locales/{client,errors,page}/*.json', '!../../../locales/*/en.json'],
  { import: 'default' },
);

const key = 'holdfast/language';

/** The language selected on this device. Empty means the browser's default. */
export const chosenLanguage = localStore.getItem(key) ?? '';

/** English, but written from right to left. Only developers choose it, to see the page mirrored. */
const isTrial = chosenLanguage === 'mirrored';

/** Empty outside of browsers. */
const preferred = typeof document === 'undefined' ? [] : navigator.languages;
const codeOf = (locale: string) => locale.split('-', 1)[0] ?? '';

/** The code of the page's language. */
export const language =
  [isTrial ? 'en' : chosenLanguage, ...preferred.map(codeOf)].find((code) =>
    Object.hasOwn(languages, code),
  ) ?? 'en';

const { dir = isTrial ? 'rtl' : 'ltr' }: Partial<Language> = languages[language] ?? {};

/** Whether the page is written from right to left. */
export const isMirrored = dir === 'rtl';

/** The language for `Intl`, with the country of the user if the browser tells it: dates differ. */
export const locale = preferred.find((one) => codeOf(one) === language) ?? language;

const numbers = new Intl.NumberFormat(locale);

/** With the separators of the language. */
export function numberText(value: number): string {
  return numbers.format(value);
}

/** Loads the texts of the page's language. Undefined if they are there. */
export function loadLanguage(): Promise<void> | undefined {
  const { documentElement } = document;
  documentElement.lang = language;
  documentElement.dir = dir;
  pageMessages.use(locale, {});
  if (language === 'en') return undefined;
  return loadCatalogues().catch((error: unknown) => {
    // An English page is better than none.
    documentElement.lang = 'en';
    reportError(error);
  });
}

async function loadCatalogues(): Promise<void> {
  const load = async (name: string): Promise<Catalogue> =>
    (await catalogues[`../../../locales/${name}/${language}.json`]?.()) ?? {};
  const [client, errors, page] = await Promise.all([load('client'), load('errors'), load('page')]);
  clientMessages.use(locale, client);
  errorMessages.use(locale, errors);
  pageMessages.use(locale, { ...client, ...page });
}

/** Shows the page in another language. An empty code: in that of the browser. */
export function chooseLanguage(code: string): void {
  if (code === '') localStore.removeItem(key);
  else localStore.setItem(key, code);
  location.reload();
}
