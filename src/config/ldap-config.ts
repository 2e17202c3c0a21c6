import { resolve } from 'node:path';
import { z } from 'zod';
import type { LdapSettings } from '../adapters/ldap/ldap-settings.js';
import type { ConfigFile } from './config-file.js';
import { filled, flag, section, trimmed } from './config-values.js';
import { maxLeaversSchema, readMaxLeavers } from './max-leavers.js';
import { findSecret } from './secret-file.js';

const attribute = trimmed.regex(/^[A-Za-z][A-Za-z0-9-]*$/, { error: 'must be the name of an attribute' });

export const ldapSchema = section(
  {
    name: trimmed.default('LDAP').describe("the directory's name in the audit log"),
    url: trimmed
      .refine(isDirectory, { error: 'must be ldaps://HOST or ldap://HOST, with an optional port' })
      .describe('`ldaps://HOST` or `ldap://HOST`, with an optional port'),
    tls: z
      .enum(['starttls', 'none'], { error: 'must be "starttls" or "none"' })
      .default('starttls')
      .describe('encryption for `ldap://` URLs: `starttls`, or `none` for a directory on this machine'),
    ca: filled.optional().meta({
      description: "PEM file with the CA that signed the directory's certificate",
      fallback: 'the CAs that Node.js trusts',
    }),
    bind_dn: filled.optional().meta({
      description: 'service account used for searches. It only needs read access to the attributes below',
      fallback: 'anonymous',
    }),
    password: filled
      .optional()
      .describe("the service account's password. Variable: `HOLDFAST_LDAP_PASSWORD`"),
    password_file: filled.optional(),
    base: filled.describe('base DN to search for people'),
    filter: trimmed
      .refine(isFilter, { error: 'must be a filter, such as (objectClass=inetOrgPerson)' })
      .default('(objectClass=person)')
      .describe('LDAP filter for who may sign in. Accounts that no longer match are disabled'),
    attributes: section(
      {
        username: attribute.default('uid').describe('the username that people sign in with'),
        display_name: attribute.default('displayName').describe('the display name that others see'),
        id: attribute.default('entryUUID').describe('an identifier that never changes'),
        groups: attribute.default('memberOf').describe('the groups that the person belongs to'),
      },
      'must be an object of attribute names, such as {"username": "uid", …}',
    )
      .prefault({})
      .meta({ description: 'attribute names', fallback: 'see below' }),
    groups: z
      .record(
        z.string(),
        section(
          {
            role: z
              .enum(['owner', 'administrator'], { error: 'must be "owner" or "administrator"' })
              .optional(),
            group: trimmed.optional(),
            team: trimmed
              .regex(/^@?[A-Za-z0-9._-]{1,32}$/, { error: 'must be the name of a team, such as "@oncall"' })
              .optional(),
          },
          'must be an object with one or more of "role", "group" and "team"',
        ),
        {
          error:
            'must map directory groups to roles, channels or teams, as in {"cn=admins,dc=example": {"role": "administrator"}, …}',
        },
      )
      .default({})
      .describe(
        'maps each directory group to a `role` (`administrator` or `owner`), a channel (`group`, by its handle), a [`team`](teams.md#from-ldap-or-oidc), or a combination. Name the group by its DN. For a team only, a `cn` is enough',
      ),
    group_base: filled
      .optional()
      .describe(
        "base DN to search for groups by member. Use it if people's entries do not list their groups",
      ),
    new_accounts: flag.default(true).describe('create an account when someone first signs in'),
    max_leavers: maxLeaversSchema.describe(
      'maximum number of people who lose the same thing at once. `false` confirms a [mass removal](sign-in.md#mass-removals)',
    ),
  },
  'must describe an LDAP directory, as in {"url": "ldaps://…", "base": "…", …}',
);

const passwordVariable = 'HOLDFAST_LDAP_PASSWORD';

/** Throws ConfigError. */
export function readLdap(
  source: ConfigFile,
  given: z.infer<typeof ldapSchema>,
  env: Readonly<Record<string, string | undefined>>,
): LdapSettings {
  const at = (key: string) => ['sign_in', 'ldap', key];
  const { name, url, tls, ca, bind_dn: bindDn, base, filter, attributes } = given;
  const password = findSecret(source, {
    environment: env[passwordVariable],
    written: given.password,
    path: given.password_file,
    at: at('password_file'),
  });
  if (bindDn !== undefined && password === undefined) {
    const places = `in a file named by password_file, or in the environment variable ${passwordVariable}`;
    throw source.error(at('password'), `is missing. Set it here, ${places}.`);
  }
  const { protocol, hostname } = new URL(url);
  if (protocol === 'ldap:' && tls === 'none' && !/^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname))
    throw source.error(
      at('tls'),
      'must not be "none", because passwords would cross the network unencrypted',
    );
  for (const [key, { role, group }] of Object.entries(given.groups))
    if (!key.includes('=') && (role ?? group) !== undefined)
      throw source.error(
        [...at('groups'), key],
        `must be a full DN, such as "cn=${key},ou=groups,dc=example,dc=org". With only a name, anyone who can create a group of that name elsewhere in the directory would get its role or channel.`,
      );
  return {
    name,
    url,
    tls,
    bindDn,
    password,
    base,
    filter,
    rules: rulesOf(given.groups),
    ca: ca === undefined ? undefined : resolve(ca),
    attributes: {
      username: attributes.username,
      displayName: attributes.display_name,
      id: attributes.id,
      groups: attributes.groups,
    },
    groupBase: given.group_base,
    newAccounts: given.new_accounts,
    mostLeavers: readMaxLeavers(given.max_leavers),
  };
}

function rulesOf(groups: z.infer<typeof ldapSchema>['groups']): LdapSettings['rules'] {
  const rules = Object.entries(groups).map(([name, { role, group, team }]) => [
    name,
    {
      ...(role !== undefined && { role }),
      ...(group !== undefined && { group }),
      ...(team !== undefined && { team }),
    },
  ]);
  return Object.fromEntries(rules) as LdapSettings['rules'];
}

function isDirectory(text: string): boolean {
  if (!/^ldaps?:\/\/[^/?#@]+\/?$/i.test(text) || !URL.canParse(text)) return false;
  return new URL(text).hostname !== '';
}

/** Whether all parentheses are closed. The rest is checked when the directory's library is loaded. */
function isFilter(text: string): boolean {
  let open = 0;
  for (let i = 0; i < text.length; i += 1) {
    const sign = text[i];
    if (sign === '(') open += 1;
    if (sign === ')') open -= 1;
    if (open < 1 && i < text.length - 1) return false;
  }
  return open === 0 && text !== '';
}
