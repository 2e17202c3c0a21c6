// What the audit log records. The names are stored, and never change. `npm run docs` lists them in the manual.
export const coreActions = {
  'account.reset-link': 'a link to reset a password was created',
  'settings.change': 'a workspace setting was changed',
  'sign-in': 'someone signed in',
  'sign-in.refused': 'someone entered an incorrect password',
} as const;

/** Each feature adds a field with its own actions (docs/development/features.md). */
export interface AuditActions {
  core: keyof typeof coreActions;
}

export type AuditAction = AuditActions[keyof AuditActions];
