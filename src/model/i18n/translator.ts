import { IntlMessageFormat } from 'intl-messageformat';
import type { MessageArguments } from '../../../locales/arguments.js';

/** ICU messages by their keys: the content of a file in locales/. */
export type Catalogue = Readonly<Record<string, string | undefined>>;

type Values = Readonly<Record<string, string | number | boolean>>;

type Intersection<Union> = (Union extends unknown ? (one: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;

/** If the key is one of several, the caller gives the arguments of them all. */
type ArgumentsOf<Key> = [Extract<Key, keyof MessageArguments>] extends [never]
  ? []
  : [values: Intersection<MessageArguments[Extract<Key, keyof MessageArguments>]>];

/** Formats a message. The result is plain text, and the values are never parsed. */
export type Translate<Keys extends string, Result = string> = <Key extends Keys>(
  key: Key,
  ...values: ArgumentsOf<Key>
) => Result;

/**
 * Grammar that depends on the spelling of an inserted text, which ICU cannot see. In these languages, an argument `name`
 * comes with `name_form` to select on: `form` if it matches the pattern, and otherwise `other`.
 */
export const wordForms: Readonly<Record<string, { readonly form: string; readonly pattern: RegExp }>> = {
  // "Ana y Ben", but "Ana e Inés".
  es: { form: 'i', pattern: /^h?[ií](?![aeo])/i },
  // "de Ben", but "d’Ana".
  fr: { form: 'vowel', pattern: /^[aeiouàâéèêîïôû]/i },
  // Names take an honorific. The messages people.deletedAccount and people.others do not.
  ko: { form: 'noun', pattern: /(삭제된 계정|\d명)$/ },
};

/** Formats the messages of a catalogue in one language, and in English those that the language lacks. */
export class Translator<Keys extends string> {
  /** Set by `use`. */
  locale = 'en';
  private language = 'en';
  private translation: Catalogue = {};
  private readonly formats = new Map<string, IntlMessageFormat>();

  constructor(private readonly english: Readonly<Partial<Record<Keys, string>>>) {}

  /** `locale`, such as `de-CH`, decides on plural forms and on the separators in numbers. */
  use(locale: string, translation: Catalogue): this {
    this.locale = locale;
    this.language = locale.replace(/-.*/, '');
    this.translation = translation;
    this.formats.clear();
    return this;
  }

  /** For keys that are made of what a server has sent. */
  has<Key extends string>(key: Key): key is Key & Keys {
    return this.isTranslated(key) || Object.hasOwn(this.english, key);
  }

  readonly t: Translate<Keys> = (key, ...[values]) => this.format(key, values as Values | undefined);

  /** As `t`, but the compiler does not check the values. */
  format(key: Keys, values: Values = {}): string {
    const isTranslated = this.isTranslated(key);
    const message = (isTranslated ? this.translation[key] : this.english[key]) ?? key;
    // Most messages have neither arguments nor escapes.
    if (!/[{']/.test(message)) return message;
    let format = this.formats.get(key);
    if (!format) {
      const locale = isTranslated || this.language === 'en' ? this.locale : 'en';
      format = new IntlMessageFormat(message, locale, undefined, { ignoreTag: true });
      this.formats.set(key, format);
    }
    return format.format(withWordForms(values, this.language)) as string;
  }

  /** Translation tools write an empty text for a message that nobody has translated. */
  private isTranslated(key: string): boolean {
    return Object.hasOwn(this.translation, key) && this.translation[key] !== '';
  }
}

function withWordForms(values: Values, language: string): Values {
  const rule = wordForms[language];
  if (!rule) return values;
  const all = { ...values };
  for (const [name, value] of Object.entries(values))
    all[`${name}_form`] = rule.pattern.test(String(value)) ? rule.form : 'other';
  return all;
}
