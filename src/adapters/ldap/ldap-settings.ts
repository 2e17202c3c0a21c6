import type { Directory } from '../../features/identity/single-sign-on/identities/directory.js';

export type LdapSettings = Pick<Directory, 'name' | 'rules' | 'newAccounts' | 'mostLeavers'> & {
  /** ldap://HOST:PORT or ldaps://HOST:PORT. */
  readonly url: string;
  /** For ldap: 'starttls' encrypts the connection before anything else is sent. */
  readonly tls: 'starttls' | 'none';
  /** Path of the authority's certificate in PEM; undefined: those that this machine trusts. */
  readonly ca: string | undefined;
  /** The account with which the service searches; undefined: none. */
  readonly bindDn: string | undefined;
  readonly password: string | undefined;
  readonly base: string;
  /** Whoever may sign in. */
  readonly filter: string;
  /** Names of attributes. */
  readonly attributes: {
    readonly username: string;
    readonly displayName: string;
    /** Never changes: `entryUUID`, or `objectGUID` in Active Directory. */
    readonly id: string;
    /** Has the DNs of the groups that an entry is in. */
    readonly groups: string;
  };
  /** Where to search groups by their members, for directories whose entries do not name their groups. */
  readonly groupBase: string | undefined;
  /** Milliseconds that the directory has for each answer. Default: 5,000. */
  readonly patience?: number;
};
