import english from '../../locales/push/en.json' with { type: 'json' };
import { Translator, type Catalogue } from '../../src/model/i18n/translator.js';

// A service worker cannot import() a language when it needs it.
const catalogues = import.meta.glob<Catalogue>('../../locales/push/*.json', {
  import: 'default',
  eager: true,
});

/** The texts of the notifications that the worker shows while no page is open. */
export function pushMessages(language: string): Translator<keyof typeof english> {
  const translation = catalogues[`../../locales/push/${language}.json`] ?? {};
  return new Translator<keyof typeof english>(english).use(language, translation);
}
