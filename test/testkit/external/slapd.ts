import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Attribute, Change, Client } from 'ldapts';
import { onTestFinished } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import type { LdapSettings } from '../../../src/adapters/ldap/ldap-settings.js';
import { makeCertificate } from '../server/certificates.js';
import { temporaryFolder } from '../temporary-folder.js';

export const base = 'dc=example,dc=org';
/** The directory is "unwilling to perform" a bind below this entry, as FreeIPA is for a locked account. */
export const locked = `ou=locked,ou=people,${base}`;
const root = `cn=root,${base}`;
const secret = 'root secret';

type Attributes = Record<string, string | string[] | Buffer[]>;

/** Debian's OpenLDAP on this machine, until the test ends. It refuses everything that is not encrypted. */
export class Slapd {
  private constructor(
    readonly port: number,
    readonly securePort: number,
    readonly ca: string,
    private readonly admin: Client,
    /** Pauses, resumes or kills the process. */
    readonly signal: (signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL') => void,
  ) {}

  static async start(): Promise<Slapd> {
    const [folder, [port = 0, securePort = 0], { cert, key, ca }] = await Promise.all([
      temporaryFolder(),
      freePorts(2),
      makeCertificate('localhost'),
    ]);
    for (const name of ['data', 'locked']) await mkdir(join(folder, name));
    await writeFile(join(folder, 'slapd.conf'), configuration(folder, { cert, key }));
    const urls = `ldap://127.0.0.1:${port} ldaps://127.0.0.1:${securePort}`;
    const words = ['-f', join(folder, 'slapd.conf'), '-h', urls, '-d', '0'];
    const child = spawn(findProgram(), words, { stdio: ['ignore', 'ignore', 'pipe'] });
    let log = '';
    child.stderr.on('data', (chunk) => (log += String(chunk)));
    const ended = once(child, 'exit');
    const admin = new Client({
      url: `ldaps://localhost:${securePort}`,
      tlsOptions: { ca: await readFile(ca), host: 'localhost' },
    });
    onTestFinished(async () => {
      child.kill('SIGCONT');
      await admin.unbind().catch(() => undefined);
      child.kill();
      await ended;
    });
    await eventually('slapd answers', async () => {
      if (child.exitCode !== null) throw new Error(`slapd has ended: ${log}`);
      return admin.bind(root, secret).then(
        () => true,
        () => false,
      );
    });
    const slapd = new Slapd(port, securePort, ca, admin, (signal) => void child.kill(signal));
    await slapd.add(base, { objectClass: ['organization', 'dcObject'], dc: 'example', o: 'Example' });
    for (const ou of ['people', 'groups'])
      await slapd.add(`ou=${ou},${base}`, { objectClass: 'organizationalUnit', ou });
    return slapd;
  }

  async add(dn: string, attributes: Attributes): Promise<string> {
    const all = Object.entries(attributes).map(
      ([type, values]) => new Attribute({ type, values: typeof values === 'string' ? [values] : values }),
    );
    await this.admin.add(dn, all);
    return dn;
  }

  /** Returns the DN. */
  async person(uid: string, more: Attributes = {}): Promise<string> {
    const names = { cn: uid, sn: uid };
    return this.add(`uid=${uid},ou=people,${base}`, {
      objectClass: 'inetOrgPerson',
      uid,
      userPassword: `${uid}'s secret`,
      ...names,
      ...more,
    });
  }

  async group(cn: string, member: string[]): Promise<string> {
    return this.add(`cn=${cn},ou=groups,${base}`, { objectClass: 'groupOfNames', cn, member });
  }

  async set(dn: string, type: string, value: string): Promise<void> {
    const modification = new Attribute({ type, values: [value] });
    await this.admin.modify(dn, new Change({ operation: 'replace', modification }));
  }

  async remove(dn: string): Promise<void> {
    await this.admin.del(dn);
  }

  async rename(dn: string, to: string): Promise<void> {
    await this.admin.modifyDN(dn, to);
  }

  /** Over StartTLS. */
  settings(change: Partial<LdapSettings> = {}): LdapSettings {
    return {
      name: 'Example',
      rules: {},
      newAccounts: true,
      mostLeavers: 20,

      url: `ldap://localhost:${this.port}`,
      tls: 'starttls',
      ca: this.ca,
      bindDn: root,
      password: secret,
      base: `ou=people,${base}`,
      filter: '(objectClass=inetOrgPerson)',
      groupBase: undefined,
      attributes: { username: 'uid', displayName: 'cn', id: 'entryUUID', groups: 'memberOf' },
      ...change,
    };
  }
}

const fetched = fileURLToPath(new URL('../../../.setup/slapd', import.meta.url));

/** scripts/test.js fetches it if the machine has none. */
function findProgram(): string {
  return existsSync(fetched) ? join(fetched, 'bin', 'slapd') : 'slapd';
}

function configuration(
  folder: string,
  { cert, key }: { readonly cert: string; readonly key: string },
): string {
  const files = existsSync(fetched) ? join(fetched, 'files') : '/';
  const schemas = ['core', 'cosine', 'inetorgperson', 'nis'].map(
    (name) => `include ${join(files, 'etc/ldap/schema', `${name}.schema`)}`,
  );
  return `${schemas.join('\n')}
attributetype ( 1.2.840.113556.1.4.146 NAME 'objectSid' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 )
attributetype ( 1.2.840.113556.1.4.8 NAME 'userAccountControl' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
attributetype ( 1.2.840.113556.1.4.159 NAME 'accountExpires' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
attributetype ( 2.16.840.1.113730.3.1.610 NAME 'nsAccountLock' SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
attributetype ( 2.16.840.1.113719.1.301.4.6.1 NAME 'krbPrincipalExpiration' SYNTAX 1.3.6.1.4.1.1466.115.121.1.24 )
modulepath ${join(files, 'usr/lib/ldap')}
moduleload back_mdb
moduleload memberof
moduleload ppolicy
TLSCertificateFile ${cert}
TLSCertificateKeyFile ${key}
security ssf=128
pidfile ${join(folder, 'slapd.pid')}
database ldif
suffix "${locked}"
subordinate
restrict bind
rootdn "${root}"
directory ${join(folder, 'locked')}
access to * by users read
database mdb
maxsize 33554432
dbnosync
suffix "${base}"
rootdn "${root}"
rootpw "${secret}"
directory ${join(folder, 'data')}
index entryUUID,uid,objectClass eq
overlay memberof
access to attrs=userPassword by anonymous auth
access to * by users read
`;
}
