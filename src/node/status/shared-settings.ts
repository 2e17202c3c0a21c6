import { targetName } from '../../config/backup-config.js';
import type { Config } from '../../config/config.js';
import { packingSchema, readPacking } from '../../config/packing-config.js';

/**
 * The effective values of the settings that should be equal on all nodes, by their key in the configuration. Left out: what
 * belongs to one machine, such as paths, ports, logins at other services, and the push contact, which can follow from `host`.
 *
 * Nodes compare only the keys that both know. A value that changes its form needs another key.
 */
export function sharedSettings(config: Config): Readonly<Record<string, unknown>> {
  const { retention, files, signIn, mail, paging, push, bots, calls, backup } = config;
  const { s3 } = files;
  const ldap = signIn?.ldap;
  return {
    url: config.url,
    acme: config.acme && { directory: config.acme.directory, email: config.acme.email },
    dns: config.dns !== undefined,
    store_quota_bytes: config.cluster?.quotaBytes,
    'retention.max_age_days': retention.maxAge,
    'retention.max_messages': retention.maxMessages,
    limits: config.limits,
    packing: config.packing ?? readPacking(packingSchema.parse({})),
    'files.max_file_bytes': files.file,
    'files.max_person_bytes': files.person,
    'files.s3': s3 && { endpoint: s3.endpoint, bucket: s3.bucket, prefix: s3.prefix, retire: s3.retire },
    backup: config.backupOff
      ? false
      : backup && { ...backup, target: 's3' in backup.target ? targetName(backup) : undefined },
    'sign_in.passwords': signIn?.passwords ?? 'everybody',
    'sign_in.providers': signIn?.providers ?? [],
    'sign_in.ldap': ldap && { ...ldap, ca: undefined, bindDn: undefined, password: undefined },
    mail: mail && { ...mail, user: undefined, password: undefined, oauth2: undefined },
    // Any node verifies callbacks, so the credentials of Pushover and Twilio have to be equal.
    paging: paging && { ...paging, ntfy: paging.ntfy?.url },
    push: push && { allowed: push.allowed },
    bots: bots ?? { outgoing: true, allowed: [] },
    calls: calls ?? { enabled: true, stun: [] },
    link_previews: config.linkPreviews,
    alert_webhook: config.alertWebhook,
    heartbeat_url: config.heartbeatUrl,
  };
}
