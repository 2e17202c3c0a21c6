/** What a rotation can replace or end. */
export type ReplacedId =
  | 'node_secrets'
  | 'link_secret'
  | 'unsubscribe_links'
  | 'channel_invitations'
  | 'email_invitations'
  | 'calendar_feeds'
  | 'scim_token'
  | 'backup_secret'
  | 'push_key'
  | 'refresh_token_key'
  | 'remembered_devices'
  | 'authenticator_apps'
  | 'sessions';

/** What it can leave for the operator. */
export type RemainingId =
  | 'older_nodes'
  | 'unavailable_nodes'
  | 'node_secrets'
  | 'authority_rotation'
  | 'authority_due'
  | 'authority'
  | 'certificates'
  | 'acme'
  | 'configuration'
  | 'refresh_tokens'
  | 'locked_out'
  | 'authenticator_apps'
  | 'passwords'
  | 'push_key'
  | 'mail_password'
  | 'hooks'
  | 'heartbeat_urls'
  | 'ntfy_topics'
  | 'bot_tokens';

export type SecretItem<Id extends string> = {
  readonly id: Id;
  readonly count?: number;
  /** Usernames, node ids or keys of the configuration. */
  readonly names?: readonly string[];
};

/** Lists only what the installation has. */
export type RotationReport = {
  readonly replaced: readonly SecretItem<ReplacedId>[];
  readonly remaining: readonly SecretItem<RemainingId>[];
};

/** An item for each count that is not 0. */
export function counted<Id extends string>(counts: Partial<Record<Id, number>>): SecretItem<Id>[] {
  return (Object.entries(counts) as [Id, number][]).flatMap(([id, count]) =>
    count > 0 ? [{ id, count }] : [],
  );
}

/** An item if there are names. */
export function named<Id extends string>(id: Id, names: readonly string[]): SecretItem<Id>[] {
  return names.length > 0 ? [{ id, count: names.length, names }] : [];
}
