import { readFileSync } from 'node:fs';
import { TYPE } from '@formatjs/icu-messageformat-parser';
import { describe, expect, it } from 'vitest';
import languages from '../../locales/languages.json' with { type: 'json' };
import {
  argumentsOf,
  catalogues,
  context,
  elementsOf,
  languagesOf,
  readCatalogue,
} from '../../scripts/catalogues.js';
import { serverMessages } from '../../src/model/i18n/server-messages.js';
import { wordForms } from '../../src/model/i18n/translator.js';

const files = catalogues.flatMap((name) => languagesOf(name).map((language) => [name, language] as const));
const ofPage = ['client', 'errors', 'page', 'push'];

function translatedKeys(names: readonly string[], language: string): string[] {
  const entries = names.flatMap((name) => Object.entries(readCatalogue(name, language)));
  return entries.flatMap(([key, message]) => (message === '' ? [] : key)).sort();
}

function isMalformed(message: string): boolean {
  try {
    elementsOf(message);
    return false;
  } catch {
    return true;
  }
}

/** The arguments whose values a message prints. */
function printedBy(message: string): string[] {
  const elements = elementsOf(message);
  const hasPound = elements.some(({ type }) => type === TYPE.pound);
  return elements.flatMap((one) =>
    one.type === TYPE.argument || one.type === TYPE.number || (one.type === TYPE.plural && hasPound)
      ? one.value
      : [],
  );
}

describe.each(files)('locales/%s/%s.json', (name, language) => {
  const english = readCatalogue(name, 'en');
  const messages = Object.entries(readCatalogue(name, language)).filter(([, message]) => message !== '');
  const keysWhere = (isWrong: (message: string, key: string) => boolean) =>
    messages.filter(([key, message]) => isWrong(message, key)).map(([key]) => key);

  it('parses, and has only known keys', () => {
    expect(keysWhere(isMalformed)).toEqual([]);
    expect(keysWhere((_, key) => !Object.hasOwn(english, key))).toEqual([]);
  });

  it('uses only known arguments, and counts only numbers', () => {
    const wrong = keysWhere((message, key) => {
      const known = argumentsOf(key, english[key] ?? '');
      return elementsOf(message).some((one) => {
        if (one.type === TYPE.literal || one.type === TYPE.pound) return false;
        if (one.type === TYPE.argument) return !Object.hasOwn(known, one.value);
        if (one.type !== TYPE.select) return known[one.value] !== 'number';
        return !Object.hasOwn(known, language in wordForms ? one.value.replace(/_form$/, '') : one.value);
      });
    });
    expect(wrong).toEqual([]);
  });

  it('leaves out no name or number', () => {
    const german = readCatalogue(name, 'de');
    const wrong = keysWhere((message, key) => {
      const own = printedBy(message).map((one) => (one === 'lowerCaseLabel' ? 'label' : one));
      return printedBy(german[key] ?? '').some((one) => !own.includes(one));
    });
    expect(wrong).toEqual([]);
  });

  it('has the plural forms of its language, and no others', () => {
    const rules = new Intl.PluralRules(language);
    const allowed: string[] = rules.resolvedOptions().pluralCategories;
    // Romance languages also have a form for whole millions, which may be left to `other`.
    const needed = [...new Set(Array.from({ length: 1_000 }, (_, count) => rules.select(count)))];
    const wrong = keysWhere((message) =>
      elementsOf(message).some((one) => {
        if (one.type !== TYPE.plural) return false;
        const forms = Object.keys(one.options).filter((form) => !form.startsWith('='));
        return needed.some((form) => !forms.includes(form)) || forms.some((form) => !allowed.includes(form));
      }),
    );
    expect(wrong).toEqual([]);
  });
});

it.each(Object.keys(languages))(
  '%s has nearly all texts of the page, and all of notifications',
  (language) => {
    expect(translatedKeys(ofPage, language).length / translatedKeys(ofPage, 'en').length).toBeGreaterThan(
      0.9,
    );
    expect(translatedKeys(['push'], language)).toEqual(translatedKeys(['push'], 'en'));
  },
);

it('German has every text', () => {
  expect(translatedKeys(catalogues, 'de')).toEqual(translatedKeys(catalogues, 'en'));
});

it('every refusal that people can meet can be translated', () => {
  const rows = [
    ...readFileSync('docs/api/errors.md', 'utf8').matchAll(/^\| `([A-Z_]+)` +\| `[A-Z_]+` +\| (.*?) +\|$/gm),
  ];
  expect(rows.length).toBeGreaterThan(200);
  // The others speak of fields of the API, or of what only programs do wrong.
  const forPrograms =
    /_|\b(IDs?|sequence|token|call|API|UTF-8|[A-Z][a-z]+[A-Z]\w+)\b|page size|compression|Specify a (role|log)/;
  const known = readCatalogue('errors', 'en');
  const missing = rows.filter(
    ([, reason = '', sentence = '']) => !(reason in known) && !forPrograms.test(sentence),
  );
  expect(missing.map(([, reason]) => reason)).toEqual([]);
});

it("the server's texts have no markup, because its pages insert them as they are", () => {
  for (const language of Object.keys(serverMessages))
    expect(Object.values(readCatalogue('server', language)).filter((text) => text.includes('<'))).toEqual([]);
});

it('a key is in one catalogue, and every note belongs to a key', () => {
  const keys = translatedKeys(catalogues, 'en');
  expect(keys.filter((key, index) => key === keys[index + 1])).toEqual([]);
  expect(
    Object.keys(context).filter((noted) => !keys.some((key) => `${key}.`.startsWith(`${noted}.`))),
  ).toEqual([]);
});
