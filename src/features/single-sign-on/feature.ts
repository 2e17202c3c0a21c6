import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { teamsFeature } from '../teams/feature.js';
import { breakGlassRoutes } from './break-glass-routes.js';
import { breakGlassTables } from './break-glass/break-glass-tables.js';
import type { OutageOptions } from './break-glass/outage-monitor.js';
import { createSingleSignOn } from './create-single-sign-on.js';
import type { SignInOptions } from './create-single-sign-on.js';
import { breakGlassField, signInsField, suspensionField } from './export-lines.js';
import { PasswordRule } from './identities/password-rule.js';
import { passwordsOnly } from './identities/sign-in-provider.js';
import type { DirectoryOptions } from './ldap/create-directory.js';
import { signInRoutes } from './sign-in-routes.js';
import { signInTables } from './tables.js';

type SingleSignOnFeatureOptions = {
  /** Default: people sign in with passwords only. */
  readonly signIn?: SignInOptions | undefined;
  /** Default: only accounts have passwords. */
  readonly directory?: DirectoryOptions | undefined;
  /** How the nodes find out that a provider is down. */
  readonly outages?: OutageOptions;
};

export const singleSignOnFeature = defineFeature({
  needs: [adminFeature, teamsFeature],
  tables: { ...signInTables, ...breakGlassTables },
  routes: [...breakGlassRoutes, ...signInRoutes],
  exportLines: [signInsField, breakGlassField, suspensionField],
  create(parts, options: SingleSignOnFeatureOptions) {
    const { signIn = passwordsOnly, directory, outages } = options;
    const passwordRule = new PasswordRule(parts.context, signIn);
    const { directoryLogin, sessionReconciler, directoryReconciler, ...services } = createSingleSignOn(
      { ...parts, passwordRule },
      signIn,
      directory,
      outages,
    );
    return {
      services: { ...services, passwordRule },
      jobs: [sessionReconciler, directoryReconciler, services.outageMonitor],
      hooks: {
        directoryLogin,
        loginRule: {
          require: async (accountId) => passwordRule.require(accountId),
          hasProvider: async (accountId) => passwordRule.hasProvider(accountId),
          breakGlass: async (attempt) => services.breakGlass.login(attempt),
        },
      },
    };
  },
});
