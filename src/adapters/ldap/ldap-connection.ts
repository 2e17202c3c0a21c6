import { readFile } from 'node:fs/promises';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import { Client, InvalidCredentialsError, NoSuchObjectError, ResultCodeError } from 'ldapts';
import { DirectoryError } from '../../features/identity/single-sign-on/identities/directory.js';
import type { LdapSettings } from './ldap-settings.js';

const defaultPatience = 5_000;
/** Bytes that the directory may send over one connection. 50,000 people take some 10 MB. */
const mostBytes = 64 * 1_048_576;

/**
 * Connects, acts, and disconnects. Passwords are only sent after the encryption has begun. Throws what `act` throws if that
 * is a DirectoryError, and else a DirectoryError with the cause. `answers`: number of times the patience with one answer that
 * all of it may take.
 */
export async function withDirectory<T>(
  settings: LdapSettings,
  answers: number,
  act: (client: Client) => Promise<T>,
): Promise<T> {
  const { url, ca, tls, bindDn, password = '', patience = defaultPatience } = settings;
  const { protocol, hostname } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, '');
  let client: Client | undefined;
  let socket: Socket | undefined;
  const end = setTimeout(() => {
    socket?.destroy(new DirectoryError('the LDAP server timed out'));
  }, patience * answers);
  try {
    // Read for each connection, because certificates are replaced.
    const trust: ConnectionOptions = {
      ...(ca !== undefined && { ca: await readFile(ca) }),
      host,
      minVersion: 'TLSv1.2' as const,
      ...(isIP(host) === 0 && { servername: host }),
    };
    let sockets = 0;
    client = new Client({
      url,
      timeout: patience,
      connectTimeout: patience,
      ...(protocol === 'ldaps:' && { tlsOptions: trust }),
      // The library connects again when a connection is lost. That one would be neither encrypted nor authenticated.
      createConnection: ((port: number, at: string) => {
        sockets += 1;
        if (sockets > 1) throw new DirectoryError('the LDAP server closed the connection');
        return (socket = guarded(connect(port, at)));
      }) as typeof connect,
      createSecureConnection: ((...options: Parameters<typeof connectTls>) => {
        sockets += protocol === 'ldaps:' ? 1 : 0;
        if (sockets > 1) throw new DirectoryError('the LDAP server closed the connection');
        return (socket = guarded(connectTls(...options)));
      }) as typeof connectTls,
    });
    if (protocol === 'ldap:' && tls === 'starttls') {
      await client.startTLS({ ...trust }).catch((cause: unknown) => {
        if (!(cause instanceof ResultCodeError)) throw cause;
        throw new DirectoryError('the LDAP server refused to encrypt the connection (StartTLS)', { cause });
      });
    }
    // Without a password, a directory would take it for an anonymous bind, and report success.
    if (bindDn !== undefined) {
      if (!isPassword(password)) throw new DirectoryError('no password is configured for bind_dn');
      await client.bind(bindDn, password).catch((cause: unknown) => {
        if (!(cause instanceof InvalidCredentialsError)) throw cause;
        throw new DirectoryError('the LDAP server rejected bind_dn or its password', { cause });
      });
    }
    return await act(client);
  } catch (cause) {
    if (cause instanceof DirectoryError) throw cause;
    if (cause instanceof NoSuchObjectError)
      throw new DirectoryError('the LDAP server cannot find the entry given in base or group_base', {
        cause,
      });
    throw new DirectoryError('the LDAP request failed', { cause });
  } finally {
    clearTimeout(end);
    await client?.unbind().catch(() => undefined);
  }
}

/** Directories accept an empty password for any name (RFC 4513, 5.1.2), and some end a password at a zero. */
export function isPassword(text: string): boolean {
  return text !== '' && !text.includes('\0');
}

/** Ends the connection if the other end sends too much, or something that the library fails to read. */
function guarded<S extends Socket>(socket: S): S {
  const emit = socket.emit.bind(socket) as (name: string | symbol, ...values: unknown[]) => boolean;
  let bytes = 0;
  const guard = (name: string | symbol, ...values: unknown[]): boolean => {
    if (name !== 'data') return emit(name, ...values);
    bytes += (values[0] as Buffer).length;
    try {
      if (bytes > mostBytes) throw new DirectoryError("the LDAP server's response is too large");
      return emit(name, ...values);
    } catch (error) {
      socket.destroy(error as Error);
      return true;
    }
  };
  return Object.assign(socket, { emit: guard });
}
