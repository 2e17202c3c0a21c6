import { expect } from 'vitest';
import { ResourceFilter } from '../../src/features/identity/scim/filter.js';
import { parsePatch } from '../../src/features/identity/scim/patch.js';
import { cleanResource, userType } from '../../src/features/identity/scim/schemas.js';
import { ScimError } from '../../src/features/identity/scim/scim-error.js';
import { anyValue, mutate } from './mutator.js';
import type { Target } from './target.js';

const user = {
  userName: 'ann',
  name: { givenName: 'Ann' },
  emails: [{ type: 'work', value: 'a@b', primary: true }],
};
const filters = [
  'userName eq "a\\"nn" and not (emails[type eq "work" or primary pr].value co "@")',
  'name sw 1 or emails gt null or manager eq "x" or emails co true',
].map((text) => Buffer.from(text));
const paths = [
  ...[
    'emails[type eq "home"].value',
    'emails[__proto__ eq "x"]',
    'emails',
    'name',
    'name.givenName',
    'active',
  ],
  ...['urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:manager', '__proto__.polluted'],
];

/** Damaged filters, patches and users: each is understood, or refused in SCIM's terms. */
export const scimTarget: Target = {
  name: 'SCIM requests',
  run: (random) => {
    const path =
      random.below(2) === 0
        ? random.pick(paths)
        : mutate(
            random,
            paths.map((one) => Buffer.from(one)),
          ).toString();
    const operation = { op: random.pick(['Add', 'replace', 'remove']), path, value: anyValue(random) };
    const attempts = [
      () => new ResourceFilter(userType, mutate(random, filters).toString()).matches(user),
      () => parsePatch(userType, { Operations: [operation, { op: 'add', value: { [path]: 'x' } }] })(user),
      () => cleanResource(userType, { ...user, [path]: anyValue(random) }),
    ];
    for (const attempt of attempts) {
      try {
        attempt();
      } catch (error) {
        if (!(error instanceof ScimError)) throw error;
      }
    }
    expect(Object.keys(Object.prototype)).toEqual([]);
  },
};
