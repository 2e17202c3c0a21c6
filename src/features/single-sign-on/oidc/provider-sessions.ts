import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Sessions } from '../../../chat/auth/sessions/sessions.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { ProviderSessionRecord } from '../tables.js';
import { readRange } from '../../../chat/store-access/read-all.js';
import { externalIdHash } from '../identities/external-id-hash.js';
import { keysOfSession } from '../identities/identity-links.js';
import type { ExternalId } from '../identities/identity-links.js';
import type { LogoutNotice } from '../identities/sign-in-provider.js';
import { signInTables } from '../tables.js';
import { tokenVersion } from './token-version.js';

export type ProviderSession = {
  readonly accountId: string;
  readonly sessionId: string;
  readonly record: ProviderSessionRecord;
  readonly revision: number;
};

/** Remembers which sessions were opened through a provider, so that they end when the provider says so. */
export class ProviderSessions {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly sessions: Pick<Sessions, 'revoke'>,
  ) {}

  async note(accountId: string, sessionId: string, record: ProviderSessionRecord): Promise<void> {
    const [key, outside] = keysOfSession(accountId, sessionId, record);
    if (!key) return;
    const version = await tokenVersion(this.context.store, record);
    const createTime = this.context.now();
    await this.context.store.commit({
      reserve: true,
      checks: [],
      writes: [
        { type: 'put', key, value: signInTables.session.encode(record, version) },
        ...(outside
          ? [{ type: 'put' as const, key: outside, value: signInTables.sid.encode({ createTime }) }]
          : []),
      ],
    });
  }

  async all(): Promise<readonly ProviderSession[]> {
    return (await readRange(this.context.store, signInTables.session.range())).map(decode);
  }

  /** Stores the refresh token that follows the last one. Does nothing if the session has ended or was changed. */
  async renew(
    { accountId, sessionId, record, revision }: ProviderSession,
    token: Pick<ProviderSessionRecord, 'refreshToken' | 'refreshExpireTime'>,
  ) {
    const key = signInTables.session.key(accountId, sessionId);
    const value = signInTables.session.encode(
      { ...record, ...token },
      await tokenVersion(this.context.store, token),
    );
    await this.context.store.commit({
      reserve: true,
      checks: [{ key, revision }],
      writes: [{ type: 'put', key, value }],
    });
  }

  /** Ends a session. Repeating it does no harm. */
  async end({ accountId, sessionId, record }: Omit<ProviderSession, 'revision'>): Promise<void> {
    await this.sessions.revoke({ accountId, sessionId: '' }, sessionId);
    await this.forget({ accountId, sessionId, record });
  }

  /** For sessions that have ended in another way. */
  async forget({ accountId, sessionId, record }: Omit<ProviderSession, 'revision'>): Promise<void> {
    const writes = keysOfSession(accountId, sessionId, record).map((key) => ({
      type: 'delete' as const,
      key,
    }));
    await this.context.store.commit({ reserve: true, checks: [], writes });
  }

  /** The sessions that a provider means: one of its own, or all of a person. `accountId`: of that person. */
  async meant(
    { issuer, sid }: LogoutNotice,
    accountId: string | undefined,
  ): Promise<readonly ProviderSession[]> {
    const { store } = this.context;
    if (sid === undefined) return accountId === undefined ? [] : this.ofPerson(accountId, { issuer });
    const [pointers = []] = (
      await store.read([signInTables.sid.range(externalIdHash('session', issuer, sid))])
    ).results;
    const { results } = await store.read(
      pointers.map(({ key }) => {
        const [owner, sessionId] = decodeKey(key).slice(-2).map(String);
        return { key: signInTables.session.key(owner ?? '', sessionId ?? '') };
      }),
    );
    return results.flat().map(decode);
  }

  async ofPerson(
    accountId: string,
    { issuer }: Pick<ExternalId, 'issuer'>,
  ): Promise<readonly ProviderSession[]> {
    const [entries = []] = (await this.context.store.read([signInTables.session.range(accountId)])).results;
    return entries.map(decode).filter(({ record }) => record.issuer === issuer);
  }
}

function decode({ key, value, revision }: { key: Uint8Array; value: Uint8Array; revision: number }) {
  const [accountId = '', sessionId = ''] = decodeKey(key).slice(-2).map(String);
  return { accountId, sessionId, record: signInTables.session.decode(value), revision };
}
