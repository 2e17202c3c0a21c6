// Replaces the secrets in the store after a copy of it was stolen. Every step is a small commit that can be repeated, so an
// interrupted rotation is simply run again. Whatever could open a session is replaced before the sessions end.
import type { Core } from '../../../chat/chat-host.js';
import { readRow, readRowPages } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import { hasApp } from '../../../chat/tables/factor-tables.js';
import type { Row, RowRange, RowRef } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';
import { botTables } from '../../integrations/bots/tables.js';
import type { EmailInvitations } from '../../identity/email-invitations/email-invitations.js';
import { monitorTables } from '../../paging/monitors/tables.js';
import { readAllRecipients } from '../../paging/contact-methods/contact-rows.js';
import type { PushStore } from '../../messaging/notifications/push/push-store.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { pushTables } from '../../messaging/notifications/push/push-tables.js';
import { onCallTables } from '../../paging/on-call/tables.js';
import type { ScimAccess } from '../../identity/scim/scim-access.js';
import { signInTables } from '../../identity/single-sign-on/tables.js';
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

type Dependencies = Pick<Core, 'context' | 'service' | 'sessions' | 'writers'> & {
  readonly emailInvitations: EmailInvitations;
  readonly push: PushStore;
  readonly scim: { readonly access: ScimAccess };
};

export class SecretRotation {
  constructor(private readonly dependencies: Dependencies) {}

  /** Call this before anything is replaced. Throws IMPORT_UNFINISHED. */
  async writeAuditLog(operator: string, { endSessions, resetTwoFactor }: RotationChoices): Promise<void> {
    const actor = { kind: 'operator', name: operator } as const;
    await this.dependencies.service.change({
      apply: (tx) => {
        tx.log(actor, { action: 'secrets.rotate' });
        if (resetTwoFactor) tx.log(actor, { action: 'secrets.reset-two-factor' });
        if (endSessions) tx.log(actor, { action: 'secrets.end-sessions' });
      },
    });
  }

  /** Throws StoreError or the signal's reason, and is partly done then. */
  async run(options: RotationOptions): Promise<RotationReport> {
    const { context, writers } = this.dependencies;
    const { store } = context;
    const { endSessions, resetTwoFactor, hasOlderNodes = false, signal } = options;
    signal?.throwIfAborted();
    await this.remove(tables.linkSecret.at());
    const replaced: SecretItem<ReplacedId>[] = [{ id: 'link_secret' }];
    if (await this.remove(tables.backupSecret.at())) replaced.push({ id: 'backup_secret' });
    const addresses = await rotateMailSecrets(context, signal);
    // Subscriptions and refresh tokens are useless without their keys, so these go only together with the sessions.
    const replacesKeys = endSessions && !hasOlderNodes;
    const devices = replacesKeys ? 0 : await store.count(pushTables.subscription.range());
    if (replacesKeys) {
      if (await this.removePushKey(signal)) replaced.push({ id: 'push_key' });
      if (await this.remove(signInTables.sealSecret.at())) replaced.push({ id: 'refresh_token_key' });
    }
    const found = await this.rotateAccounts(options);
    // Last, so that no session that has ended can have made another one.
    const invitations = await revokeGroupInvitations(context, writers, signal);
    const invitees = await this.dependencies.emailInvitations.endAll(signal);
    const feeds = await this.revokeFeeds(signal);
    // Only its hash is stored, but a thief with an owner's session could have replaced it.
    if (await this.dependencies.scim.access.revokeToken(undefined)) replaced.push({ id: 'scim_token' });
    return {
      replaced: [
        ...replaced,
        ...counted<ReplacedId>({
          unsubscribe_links: addresses,
          channel_invitations: invitations,
          email_invitations: invitees,
          calendar_feeds: feeds,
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
          mail_password: (await readRow(store, mailTables.serverPassword.at())) ? 1 : 0,
          hooks: await store.count(botTables.hook.range()),
          heartbeat_urls: await store.count(monitorTables.heartbeat.range()),
          ntfy_topics: (await readAllRecipients(store)).filter(({ method }) => method.kind === 'ntfy').length,
          bot_tokens: found.botTokens,
        }),
      ],
    };
  }

  /** Deletes a secret that is created again when it is next needed. Returns whether it existed. */
  private async remove<T>(place: RowRef<[], T>): Promise<boolean> {
    const { store } = this.dependencies.context;
    const row = await readRow(store, place);
    await deleteRows(store, [place]);
    return row !== undefined;
  }

  /** The subscriptions go first: after an interruption, nobody must count as reachable on a device that refuses the key. */
  private async removePushKey(signal: AbortSignal | undefined): Promise<boolean> {
    await this.forEach(pushTables.subscription.range(), signal, async ({ parts: [accountId, sessionId] }) => {
      await this.dependencies.push.unsubscribe({ accountId, sessionId });
    });
    return this.remove(pushTables.keys.at());
  }

  /** Only their hashes are stored, but a thief who has signed in could have made one. Returns their number. */
  private async revokeFeeds(signal: AbortSignal | undefined): Promise<number> {
    const { store } = this.dependencies.context;
    let total = 0;
    await this.forEach(tables.account.range(), signal, async ({ record }) => {
      const feeds = onCallTables.feed.range(record.id);
      const count = await store.count(feeds);
      if (count > 0) await deleteRows(store, [feeds]);
      total += count;
    });
    return total;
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
    await this.forEach(tables.account.range(), signal, async ({ record }) => {
      const { id, username, passwordHash, state } = record;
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

  private async forEach<K extends KeyPart[], T>(
    range: RowRange<K, T>,
    signal: AbortSignal | undefined,
    change: (row: Row<K, T>) => Promise<void>,
  ): Promise<void> {
    for await (const page of readRowPages(this.dependencies.context.store, range, concurrency)) {
      signal?.throwIfAborted();
      await Promise.all(page.map(change));
    }
  }
}
