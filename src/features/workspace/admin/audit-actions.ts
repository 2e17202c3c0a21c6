export const adminActions = {
  'account.create': 'an admin or an import created an account',
  'account.join': 'someone signed up with an invitation',
  'account.role': 'a role changed',
  'account.disable': 'an account was disabled',
  'account.enable': 'an account was enabled',
  'account.silence': 'an account was silenced',
  'account.unsilence': 'an account was unsilenced',
  'account.end-sessions': 'an admin signed someone out',
  'account.reset': 'a password reset link was used',
  'account.second-factor-reset': "an admin reset an account's two-factor authentication",
  'account.delete': 'an admin deleted an account',
  'username.release': "a deleted account's username was released",
  'invitation.create': 'a workspace invitation was created',
  'invitation.revoke': 'a workspace invitation was revoked',
  'group.retention': "an admin set a channel's retention",
  'group.archive': 'an admin archived a channel',
  'group.reopen': 'an admin reopened an archived channel',
  'group.preview-on': 'an admin made a public channel readable before joining',
  'group.preview-off': "an admin turned off a public channel's preview",
  'group.owner': 'an admin assigned an owner to a channel that had none',
  'backup.create': 'a backup was made',
  'join-token.create': 'a join token for the cluster was created',
  'join-token.use': 'a machine used a join token to get a node certificate',
  'join-token.revoke': 'a join token was revoked',
  'authority.rotate': "a rotation of the cluster's certificate authority (CA) began",
} as const;

declare module '../../../chat/service/audit-actions.js' {
  interface AuditActions {
    admin: keyof typeof adminActions;
  }
}
