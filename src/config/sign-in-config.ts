import { z } from 'zod';
import type { LdapSettings } from '../adapters/ldap/ldap-settings.js';
import type { OidcSettings } from '../adapters/oidc/oidc-settings.js';
import type { ConfigFile } from './config-file.js';
import { filled, flag, section, trimmed } from './config-values.js';
import { ldapSchema, readLdap } from './ldap-config.js';
import { maxLeaversSchema, readMaxLeavers } from './max-leavers.js';
import { findSecret } from './secret-file.js';

export type SignInConfig = {
  readonly providers: readonly OidcSettings[];
  readonly passwords: 'everybody' | 'owners';
  /** Undefined: no directory is asked. */
  readonly ldap: LdapSettings | undefined;
};

const listForm = { error: 'must be a list of names' };

const meaning = section(
  {
    role: z.enum(['administrator', 'owner'], { error: 'must be "administrator" or "owner"' }).optional(),
    team: trimmed
      .regex(/^@?[A-Za-z0-9._-]{1,32}$/, { error: 'must be the name of a team, such as "@oncall"' })
      .optional(),
    group: trimmed
      .regex(/^#?[A-Za-z0-9._-]{1,32}$/, { error: 'must be a channel handle, such as "#ops"' })
      .optional(),
  },
  'must be an object with one or more of these: {"role": "administrator", "group": "#HANDLE", "team": "@NAME"}',
);

const provider = section(
  {
    id: filled
      .regex(/^[a-z0-9][a-z0-9-]{0,31}$/, {
        error: 'must contain only lowercase letters, digits and dashes, because it is used in URLs',
      })
      .describe('identifier for the provider in URLs and commands'),
    name: trimmed
      .max(40, { error: 'must have at most 40 characters' })
      .describe('provider name shown to users'),
    issuer: trimmed
      .refine(isIssuer, {
        error:
          'must be an https URL without a query string (http is only allowed for a provider on this machine)',
      })
      .describe(
        'issuer URL, exactly as the provider reports it. It must use `https` unless it is on this machine',
      ),
    client_id: trimmed.describe('the client ID that the provider issued for Holdfast'),
    client_secret: filled.optional().meta({
      description:
        "the client secret. Variable: `HOLDFAST_CLIENT_SECRET_ID`, where `ID` is the provider's `id` in capitals, with `-` replaced by `_`",
      fallback: 'public client',
    }),
    client_secret_file: filled.optional(),
    scopes: z
      .array(
        filled.regex(/^\S+$/, {
          error: 'must not contain spaces. List each scope separately, as in ["openid", "profile"].',
        }),
        listForm,
      )
      .refine((scopes) => scopes.includes('openid'), { error: 'must contain "openid"' })
      .optional()
      .meta({
        description: 'scopes to request',
        fallback: '`["openid", "profile", "email"]`, and `offline_access` [where needed](sign-in.md#leavers)',
      }),
    parameters: z
      .record(filled, filled, {
        error: 'must be an object with string values, such as {"prompt": "select_account"}',
      })
      .default({})
      .describe('extra parameters for the authorization request'),
    username_claim: filled
      .optional()
      .meta({ description: 'claim that new usernames are based on', fallback: '`preferred_username`' }),
    groups_claim: filled.optional().describe("claim that lists a person's groups"),
    missing_groups: z
      .enum(['unknown', 'none'], { error: 'must be "unknown" or "none"' })
      .default('none')
      .describe(
        'how to treat a missing groups claim: `none` means the person is in no groups, and `unknown` changes nothing',
      ),
    groups: z
      .record(filled, meaning, { error: "must be an object whose keys are the provider's group names" })
      .default({})
      .describe(
        "maps each of the provider's groups to a `role` (`administrator` or `owner`), a channel (`group`), a [`team`](teams.md#from-ldap-or-oidc), or a combination",
      ),
    admit: z
      .array(filled, listForm)
      .default([])
      .describe('if not empty, only members of these groups can sign in'),
    new_accounts: flag.optional().meta({
      description: 'create an account when someone first signs in',
      fallback: '`true`, but `false` for a [public provider](sign-in.md#accounts-and-groups) without `admit`',
    }),
    suspend: flag
      .default(true)
      .describe(
        '[suspend](sign-in.md#suspension) people when the provider rejects them. If `false`, they are only signed out, and existing suspensions remain',
      ),
    exclusive: flag
      .default(true)
      .describe(
        "require this provider's users, except owners, to sign in through it. If `false`, their password or passkey keeps working after the provider disables them",
      ),
    max_leavers: maxLeaversSchema.describe(
      'maximum number of people who lose the same thing at once. `false` confirms a [mass removal](sign-in.md#mass-removals)',
    ),
  },
  'must be an object, such as {"id": "…", "name": "…", "issuer": "…", "client_id": "…"}',
);

export const signInSchema = section(
  {
    providers: z
      .array(provider, { error: 'must be a list of providers' })
      .default([])
      .meta({ description: 'list of OpenID Connect providers', fallback: 'none' }),
    passwords: z
      .enum(['everybody', 'owners'], { error: 'must be "everybody" or "owners"' })
      .default('everybody')
      .describe('who may sign in with a Holdfast password: `everybody` or `owners`'),
    ldap: ldapSchema.optional().describe('an [LDAP directory](ldap.md)'),
  },
  'must be {"providers": […]} or {"ldap": {…}}',
);

/** Google's parameter `hd` only chooses what its form suggests. Its claim of that name is what counts. */
const openToAll =
  'is missing, so anyone with a Google account could join. ' +
  'To limit access to your domain, set "groups_claim": "hd" and "admit": ["YOUR-DOMAIN"]. ' +
  'To allow everyone, set "new_accounts": true.';

/** Google knows no scope `offline_access`, and repeats a refresh token only after its consent screen. */
const googleParameters = { access_type: 'offline', prompt: 'consent' };

/** Hosts at which anyone can create an account. */
const publicHosts = new Set([
  'accounts.google.com',
  'appleid.apple.com',
  'codeberg.org',
  'gitea.com',
  'gitlab.com',
  'huggingface.co',
  'login.salesforce.com',
  'orcid.org',
  'slack.com',
  'www.linkedin.com',
]);
/** Entra's issuers for all tenants, and for personal accounts. */
const publicTenant = /^\/(common|organizations|consumers|9188040d-6c67-4c5b-b112-36a304b66dad)(\/|$)/i;

const secretVariable = 'HOLDFAST_CLIENT_SECRET_';
/** Parameters that make a sign-in safe. */
const own = [
  'client_id',
  'code_challenge',
  'code_challenge_method',
  'nonce',
  'redirect_uri',
  'response_mode',
];
const ownParameters = new Set([...own, 'response_type', 'scope', 'state']);

/** Throws ConfigError. */
export function readSignIn(
  source: ConfigFile,
  { providers, passwords, ldap }: z.infer<typeof signInSchema>,
  env: Readonly<Record<string, string | undefined>>,
): SignInConfig {
  if (passwords === 'owners' && providers.length === 0 && !ldap)
    throw source.error(
      ['sign_in', 'passwords'],
      'is "owners", but there is no sign-in provider, so only owners could sign in. Add a provider.',
    );
  const seen = new Set<string>();
  return {
    passwords,
    ldap: ldap && readLdap(source, ldap, env),
    providers: providers.map((given, i) => {
      const at = ['sign_in', 'providers', i] as const;
      const { id, name, issuer, scopes = ['openid', 'profile', 'email'], groups, admit } = given;
      const isGoogle = new URL(issuer).hostname === 'accounts.google.com';
      const parameters = { ...(isGoogle && googleParameters), ...given.parameters };
      if (seen.has(id)) throw source.error([...at, 'id'], `"${id}" is already used by another provider`);
      seen.add(id);
      const fixed = Object.keys(parameters).find((key) => ownParameters.has(key));
      if (fixed !== undefined)
        throw source.error(
          [...at, 'parameters', fixed],
          'cannot be changed, because it is set by Holdfast itself',
        );
      const needsGroups = Object.keys(groups).length > 0 || admit.length > 0;
      if (needsGroups && given.groups_claim === undefined)
        throw source.error(
          [...at, 'groups_claim'],
          'is missing. Set it to the claim that lists a person\'s groups, usually "groups".',
        );
      if (isGoogle && admit.length === 0 && given.new_accounts === undefined)
        throw source.error([...at, 'admit'], openToAll);
      const clientSecret = findSecret(source, {
        environment: env[`${secretVariable}${id.toUpperCase().replace(/-/g, '_')}`],
        written: given.client_secret,
        path: given.client_secret_file,
        at: [...at, 'client_secret_file'],
      });
      return {
        id,
        name,
        issuer,
        clientId: given.client_id,
        clientSecret,
        scopes,
        parameters,
        usernameClaim: given.username_claim,
        groupsClaim: given.groups_claim,
        missingGroups: given.missing_groups,
        addsOfflineAccess: given.scopes === undefined,
        mostLeavers: readMaxLeavers(given.max_leavers),

        rules: groups,
        admits: admit,
        newAccounts: given.new_accounts ?? (admit.length > 0 || !isPublic(issuer)),
        isExclusive: given.exclusive,
        suspends: given.suspend,
      };
    }),
  };
}

function isPublic(issuer: string): boolean {
  const { hostname, pathname } = new URL(issuer);
  return (
    publicHosts.has(hostname) || (hostname === 'login.microsoftonline.com' && publicTenant.test(pathname))
  );
}

function isIssuer(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname, search, hash, username } = new URL(text);
  if (search !== '' || hash !== '' || username !== '') return false;
  return (
    protocol === 'https:' || (protocol === 'http:' && /^(localhost|127\.0\.0\.1|\[::1\])$/.test(hostname))
  );
}
