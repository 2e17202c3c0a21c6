// Replaces the secrets in the store after a copy of it was stolen. Every step is a small commit that can be repeated, so an
// interrupted rotation is simply run again. Whatever could open a session is replaced before the sessions end.
import { isBot } from '../../model/bots.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, Key, KeyRange } from '../../storage/kv/store.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { PushStore } from '../notifications/push/push-store.js';
import { hasApp } from '../../chat/tables/factor-tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import { readPages } from '../../chat/store-access/read-pages.js';
import { pushTables } from '../notifications/push/push-tables.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { botTables } from '../bots/tables.js';
import { signInTables } from '../single-sign-on/tables.js';
import { revokeGroupInvitations } from './revoke-group-invitations.js';
import { rotateFactors } from './rotate-factors.js';
import { rotateMailSecrets } from './rotate-mail-secrets.js';
import { counted, named } from './secret-items.js';
import type { RemainingId, ReplacedId, RotationReport, SecretItem } from './secret-items.js';

/** Accounts or devices that are changed at the same time. */
const concurrency = 50;

export type RotationChoices = { readonly endSessions: boolean; readonly resetTwoFactor: boolean };

export type RotationOptions = RotationChoices & {
  /** Nodes up to 0.4.0 cache the push key and the key of refresh tokens, so those have to stay. Default: false. */
  readonly hasOlderNodes?: boolean;
  readonly signal?: AbortSignal | undefined;
};

type SecretRotationDependencies = {
  readonly context: ChatContext;
  readonly service: ServiceStore;
  readonly sessions: Pick<SessionStore, 'endAll'>;
  readonly push: Pick<PushStore, 'unsubscribe'>;
  readonly writers: Pick<ConversationWriters, 'group'>;
};

export class SecretRotation {
  constructor(private readonly dependencies: SecretRotationDependencies) {}

  /** Call this before anything is replaced. Throws IMPORT_UNFINISHED. */
  async writeAuditLog(operator: string, { endSessions, resetTwoFactor }: RotationChoices): Promise<void> {
    const actor = { kind: 'operator', name: operator } as const;
    await this.dependencies.service.change({
      apply: (draft) => {
        draft.log(actor, { action: 'secrets.rotate' });
        if (resetTwoFactor) draft.log(actor, { action: 'secrets.reset-two-factor' });
        if (endSessions) draft.log(actor, { action: 'secrets.end-sessions' });
      },
    });
  }

  /** Throws StoreError or the signal's reason, and is partly done then. */
  async run(options: RotationOptions): Promise<RotationReport> {
    const { context, writers } = this.dependencies;
    const { store } = context;
    const { endSessions, resetTwoFactor, hasOlderNodes = false, signal } = options;
    signal?.throwIfAborted();
    await this.remove(tables.linkSecret.key());
    const replaced: SecretItem<ReplacedId>[] = [{ id: 'link_secret' }];
    if (await this.remove(tables.backupSecret.key())) replaced.push({ id: 'backup_secret' });
    const addresses = await rotateMailSecrets(context, signal);
    // Subscriptions and refresh tokens are useless without their keys, so these go only together with the sessions.
    const replacesKeys = endSessions && !hasOlderNodes;
    const devices = replacesKeys ? 0 : await store.count(pushTables.subscription.range());
    if (replacesKeys) {
      if (await this.removePushKey(signal)) replaced.push({ id: 'push_key' });
      if (await this.remove(signInTables.sealSecret.key())) replaced.push({ id: 'refresh_token_key' });
    }
    const found = await this.rotateAccounts(options);
    // Last, so that no session that has ended can have made another one.
    const invitations = await revokeGroupInvitations(context, writers, signal);
    return {
      replaced: [
        ...replaced,
        ...counted<ReplacedId>({
          unsubscribe_links: addresses,
          channel_invitations: invitations,
          remembered_devices: found.remembering,
          authenticator_apps: resetTwoFactor ? found.apps : 0,
          sessions: found.sessions,
        }),
      ],
      remaining: [
        ...named('locked_out', resetTwoFactor ? found.onlyApp.toSorted() : []),
        ...counted<RemainingId>({
          authenticator_apps: resetTwoFactor ? 0 : found.apps,
          passwords: found.passwords,
          push_key: devices,
          hooks: await store.count(botTables.hook.range()),
          bot_tokens: found.botTokens,
        }),
      ],
    };
  }

  /** Deletes a secret that is created again when it is next needed. Returns whether it existed. */
  private async remove(key: Key): Promise<boolean> {
    const { store } = this.dependencies.context;
    const { results } = await store.read([{ key }]);
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
    return results.flat().length > 0;
  }

  /** The subscriptions go first: after an interruption, nobody must count as reachable on a device that refuses the key. */
  private async removePushKey(signal: AbortSignal | undefined): Promise<boolean> {
    await this.forEach(pushTables.subscription.range(), signal, async ({ key }) => {
      const [accountId = '', sessionId = ''] = decodeKey(key).slice(-2).map(String);
      await this.dependencies.push.unsubscribe({ accountId, sessionId });
    });
    return this.remove(pushTables.keys.key());
  }

  private async rotateAccounts({ endSessions, resetTwoFactor, signal }: RotationOptions) {
    const { context, sessions } = this.dependencies;
    const found = {
      passwords: 0,
      remembering: 0,
      apps: 0,
      sessions: 0,
      botTokens: 0,
      onlyApp: [] as string[],
    };
    await this.forEach(tables.account.range(), signal, async ({ value }) => {
      const { id, username, passwordHash, state } = tables.account.decode(value);
      if (state === 'reserved' || state === 'deleting') return;
      const factors = await rotateFactors(context, id, resetTwoFactor);
      const { secret, deviceKey, passkeys, recoveryCodes } = factors;
      if (passwordHash !== '') found.passwords += 1;
      if (deviceKey.length > 0) found.remembering += 1;
      if (hasApp(factors)) found.apps += 1;
      if (secret.length > 0 && passkeys.length + recoveryCodes.length === 0) found.onlyApp.push(username);
      if (!endSessions) return;
      const count = await context.store.count(tables.session.range(id));
      // The sessions of a bot are its tokens, and alerts arrive through them.
      if (isBot(username)) found.botTokens += count;
      else if (count > 0) {
        await sessions.endAll(id, '');
        found.sessions += count;
      }
    });
    return found;
  }

  private async forEach(
    range: KeyRange,
    signal: AbortSignal | undefined,
    change: (entry: Entry) => Promise<void>,
  ): Promise<void> {
    for await (const { entries } of readPages(this.dependencies.context.store, range, concurrency)) {
      signal?.throwIfAborted();
      await Promise.all(entries.map(change));
    }
  }
}
