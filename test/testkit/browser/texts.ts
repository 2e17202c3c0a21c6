// The texts of the web app by their catalog keys, so that no test depends on their wording.
import { readFileSync } from 'node:fs';
import {
  TYPE,
  parse,
  type MessageFormatElement,
  type PluralElement,
  type SelectElement,
} from '@formatjs/icu-messageformat-parser';
import type { MessageArguments } from '../../../locales/arguments.js';
import client from '../../../locales/client/en.json' with { type: 'json' };
import page from '../../../locales/page/en.json' with { type: 'json' };
import push from '../../../locales/push/en.json' with { type: 'json' };
import server from '../../../locales/server/en.json' with { type: 'json' };
import { ChatError, type FeatureReason, type Reason } from '../../../src/chat/errors/chat-error.js';
import { Translator, type Catalogue, type Translate } from '../../../src/model/i18n/translator.js';

const english = { ...client, ...page, ...push, ...server };

type TextKey = keyof typeof english;
type Value = string | number | boolean | RegExp;
type Values = Readonly<Record<string, Value | undefined>>;
type SomeArguments<Key> = Key extends keyof MessageArguments
  ? { readonly [Name in keyof MessageArguments[Key]]?: MessageArguments[Key][Name] | RegExp }
  : never;

type Texts = {
  /** The text as the web app shows it. */
  readonly t: Translate<TextKey>;
  /** Options for `getByRole` and a control whose whole name is the text. A part of a name could match other controls. */
  readonly named: Translate<TextKey, { name: string; exact: true }>;
  /** Matches the text anywhere in a string. An argument can be a RegExp, and a missing argument matches anything. */
  readonly pattern: <Key extends TextKey>(key: Key, values?: SomeArguments<Key>) => RegExp;
  /** The sentence of an error. */
  readonly errorText: (reason: Reason | FeatureReason) => string;
};

export const { t, named, pattern, errorText } = textsOf('en', {});

/** The reader as the subject of an event: the argument `who` of `events.*`. */
export const you = t('eventPeople.you', { place: 'start', position: 'first' });

/** The same functions for another language, such as `de`. */
export function textsIn(language: string): Texts {
  const entries = ['client', 'errors', 'page', 'push'].flatMap((catalog) => {
    const file = new URL(`../../../locales/${catalog}/${language}.json`, import.meta.url);
    return Object.entries(JSON.parse(readFileSync(file, 'utf8')) as Catalogue);
  });
  return textsOf(language, Object.fromEntries(entries.filter(([, message]) => message !== '')));
}

/** Builds a RegExp in which inserted strings match literally: regex`^${title}.*${t('list.muted')}`. */
export function regex(source: TemplateStringsArray, ...inserted: readonly Value[]): RegExp {
  return new RegExp(String.raw(source, ...inserted.map(sourceOf)));
}

function textsOf(language: string, translation: Catalogue): Texts {
  const translator = new Translator<TextKey>(english).use(language, translation);
  return {
    t: translator.t,
    named: (key, ...values) => ({ name: translator.t(key, ...values), exact: true }),
    pattern: (key, values?: Values) => {
      const elements = parse(translation[key] ?? english[key], { ignoreTag: true });
      return new RegExp(messageSource(elements, values ?? {}, language));
    },
    errorText: (reason) => {
      const error = new ChatError(reason);
      return translation[error.reason] ?? error.message;
    },
  };
}

/** `count`: the value of `#` in a branch of a plural. */
function messageSource(
  elements: readonly MessageFormatElement[],
  values: Values,
  language: string,
  count?: Value,
): string {
  const numberSource = (value: Value = /\d[\d,.]*/) =>
    sourceOf(typeof value === 'number' ? value.toLocaleString(language) : value);
  const sources = elements.map((element) => {
    if (element.type === TYPE.literal) return sourceOf(element.value);
    if (element.type === TYPE.pound) return numberSource(count);
    const value = values[element.value];
    if (element.type === TYPE.number) return numberSource(value);
    if (element.type !== TYPE.plural && element.type !== TYPE.select) return sourceOf(value ?? /.*/);
    const inner = element.type === TYPE.plural ? value : count;
    const branches = branchesFor(element, value, language);
    return `(?:${branches.map((branch) => messageSource(branch, values, language, inner)).join('|')})`;
  });
  return sources.join('');
}

/** The branch that the value selects, or all branches if the value is unknown. */
function branchesFor(
  { options }: PluralElement | SelectElement,
  value: Value | undefined,
  language: string,
): MessageFormatElement[][] {
  if (value === undefined || value instanceof RegExp) return Object.values(options).map((one) => one.value);
  const selected =
    typeof value === 'number'
      ? (options[`=${value}`] ?? options[new Intl.PluralRules(language).select(value)])
      : options[String(value)];
  return [(selected ?? options.other)?.value ?? []];
}

function sourceOf(value: Value): string {
  if (value instanceof RegExp) return `(?:${value.source})`;
  // Playwright turns each no-break space in a name into an ordinary one.
  return String(value)
    .replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')
    .replaceAll(/[\u00a0\u202f]/g, '\\s');
}
