import { defineFeature } from '../../define-feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { pagingActions } from './audit-actions.js';
import { Budget } from './budget.js';
import { ContactCallbacks } from './contact-callbacks.js';
import { ContactMethods } from './contact-methods.js';
import { ContactPager } from './contact-pager.js';
import { ContactSender } from './contact-sender.js';
import { ContactTokens } from './contact-tokens.js';
import { contactsField, pagingField } from './export-lines.js';
import { LadderRows } from './ladder-rows.js';
import { NoticePages } from './notice-pages.js';
import { PagingAdmin } from './paging-admin.js';
import type { PagingProviders } from './paging-providers.js';
import { ProviderHealth } from './provider-health.js';
import { providerRoutes } from './provider-routes.js';
import { ProviderStore } from './provider-store.js';
import { contactRoutes } from './routes.js';
import { contactSecrets } from './secrets.js';
import { StoredProviders } from './stored-providers.js';
import { contactTables } from './tables.js';

type ContactMethodsFeatureOptions = {
  /** Default: none is configured. */
  readonly paging?: PagingProviders | undefined;
};

const noProviders: PagingProviders = {
  kinds: [],
  callsBack: () => false,
  send: () => Promise.resolve({ status: 'misconfigured', cause: 'no provider is configured' }),
  cancel: () => Promise.resolve(true),
  cancelRepeats: () => Promise.resolve(true),
  state: () => Promise.resolve(undefined),
};

export const contactMethodsFeature = defineFeature({
  needs: [noticesFeature, notificationsFeature],
  tables: contactTables,
  routes: [...contactRoutes, ...providerRoutes],
  secrets: contactSecrets,
  auditActions: pagingActions,
  exportLines: [contactsField, pagingField],
  create(parts, { paging: providers = noProviders }: ContactMethodsFeatureOptions) {
    const { context, notices } = parts;
    const storedProviders = new StoredProviders(context, providers);
    const budget = new Budget(context, providers);
    const health = new ProviderHealth({ context, providers, budget, isMyTurn: parts.isMyTurn });
    const sender = new ContactSender({ context, providers, budget, health, notices });
    const dependencies = {
      ...parts,
      providers,
      storedProviders,
      sender,
      health,
      budget,
      tokens: new ContactTokens(context),
      rows: new LadderRows(context, sender),
    };
    const contactMethods = new ContactMethods(dependencies);
    const contactPager = new ContactPager(dependencies);
    notices.pageBy(new NoticePages(dependencies));
    return {
      services: {
        contactMethods,
        contactPager,
        pagingAdmin: new PagingAdmin(parts, health, storedProviders),
        pagingCallbacks: new ContactCallbacks(dependencies),
        providerHealth: health,
        providerStore: new ProviderStore(dependencies),
        storedProviders,
      },
      jobs: [storedProviders.follower, budget, sender, contactPager, health],
      hooks: { forgetAccount: async (accountId) => contactMethods.forget(accountId) },
    };
  },
});
