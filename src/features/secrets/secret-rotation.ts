// Replaces the secrets in the store after a copy of it was stolen. Every step is a small commit that can be repeated, so an
// interrupted rotation is simply run again. Whatever could open a session is replaced before the sessions end.
import type { Core } from '../../chat/chat-host.js';
import { readRowPages } from '../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../chat/tables/account-tables.js';
import { hasApp } from '../../chat/tables/factor-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { isBot } from '../../model/bots.js';
import { rotateFactors } from './rotate-factors.js';
import { counted, named, type RotationReport, type SecretItem } from './secret-items.js';
import {
  removeSecret,
  rotationConcurrency,
  type RotationRule,
  type RotationRun,
  type Secret,
} from './secret.js';

export type RotationChoices = { readonly endSessions: boolean; readonly resetTwoFactor: boolean };

export type RotationOptions = RotationChoices & {
  readonly signal?: AbortSignal | undefined;
};

export class SecretRotation {
  constructor(
    /** Also has the services of all features. */
    private readonly parts: Core,
    private readonly secrets: readonly Secret[],
  ) {}

  /** Call this before anything is replaced. Throws IMPORT_UNFINISHED. */
  async writeAuditLog(operator: string, { endSessions, resetTwoFactor }: RotationChoices): Promise<void> {
    const actor = { kind: 'operator', name: operator } as const;
    await this.parts.service.change({
      apply: (tx) => {
        tx.log(actor, { action: 'secrets.rotate' });
        if (resetTwoFactor) tx.log(actor, { action: 'secrets.reset-two-factor' });
        if (endSessions) tx.log(actor, { action: 'secrets.end-sessions' });
      },
    });
  }

  /** Throws StoreError or the signal's reason, and is partly done then. */
  async run(options: RotationOptions): Promise<RotationReport> {
    const { store } = this.parts.context;
    const { endSessions, resetTwoFactor, signal } = options;
    const run = { replacesKeys: endSessions, signal };
    signal?.throwIfAborted();
    await removeSecret(store, tables.linkSecret.at());
    const replaced: SecretItem[] = [{ id: 'link_secret' }];
    if (await removeSecret(store, tables.backupSecret.at())) replaced.push({ id: 'backup_secret' });
    const declared = await this.each(run, ({ isKey, replace }) => isKey && replace);
    const remainingKeys = await this.each(run, ({ isKey, remaining }) => isKey && remaining);
    const found = await this.rotateAccounts(options);
    // Last, so that no session that has ended can have made another one.
    declared.push(...(await this.each(run, ({ isKey, replace }) => (isKey ? undefined : replace))));
    return {
      replaced: [
        ...replaced,
        // Single secrets come first, in an order that doesn't depend on that of the features.
        ...declared.filter(({ count }) => !count).sort((a, b) => (a.id < b.id ? -1 : 1)),
        ...declared.filter(({ count }) => count),
        ...counted({
          remembered_devices: found.remembering,
          authenticator_apps: resetTwoFactor ? found.apps : 0,
          sessions: found.sessions,
        }),
      ],
      remaining: [
        ...named('locked_out', resetTwoFactor ? found.onlyApp.toSorted() : []),
        ...counted({ authenticator_apps: resetTwoFactor ? 0 : found.apps, passwords: found.passwords }),
        ...remainingKeys,
        ...(await this.each(run, ({ isKey, remaining }) => (isKey ? undefined : remaining))),
        ...counted({ bot_tokens: found.botTokens }),
      ],
    };
  }

  /** Runs one step of each declared secret, one after the other. */
  private async each(
    run: RotationRun,
    stepOf: (rule: RotationRule<Core>) => RotationRule<Core>['replace'],
  ): Promise<SecretItem[]> {
    const items: SecretItem[] = [];
    for (const { id, rotation = {} } of this.secrets) {
      const count = await stepOf(rotation)?.run(this.parts, run);
      if (count) items.push(count === true ? { id } : { id, count });
    }
    return items;
  }

  private async rotateAccounts({ endSessions, resetTwoFactor, signal }: RotationOptions) {
    const { context, sessions } = this.parts;
    const found = {
      passwords: 0,
      remembering: 0,
      apps: 0,
      sessions: 0,
      botTokens: 0,
      onlyApp: [] as string[],
    };
    const rotate = async (record: AccountRecord): Promise<void> => {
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
    };
    for await (const page of readRowPages(context.store, tables.account.range(), rotationConcurrency)) {
      signal?.throwIfAborted();
      await Promise.all(page.map(async ({ record }) => rotate(record)));
    }
    return found;
  }
}
