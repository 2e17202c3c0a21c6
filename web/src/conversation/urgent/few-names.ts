import { t } from '../../i18n/translate.js';
import { isolated } from '../../ui/text/bidi-isolate.js';

type People = readonly { readonly username: string }[];

export const maxNamed = 5;

export function namesOf(people: People, nameOf: (username: string) => string): readonly string[] {
  return people.map(({ username }) =>
    username === '' ? t('common.deletedAccount') : isolated(nameOf(username)),
  );
}

/** Such as "Ann, Ben, Cat, Dan, Eve, +995". `count`: includes people who are not given. */
export function fewNames(
  people: People,
  nameOf: (username: string) => string,
  count = people.length,
): string {
  const names = namesOf(people.slice(0, maxNamed), nameOf);
  return [...names, ...(count > names.length ? [`+${count - names.length}`] : [])].join(', ');
}
