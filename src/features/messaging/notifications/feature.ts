import { defineFeature } from '../../define-feature.js';
import { quietHoursInAccountFile } from './account-file.js';
import { mailServerActions } from './audit-actions.js';
import { DigestMaker } from './email/digest-maker.js';
import { forgetMail } from './email/forget-mail.js';
import { MailJob } from './email/mail-job.js';
import { MailServerStore } from './email/mail-server-store.js';
import { defaultAwayHours } from './email/mail-service.js';
import { MailStore } from './email/mail-store.js';
import { mailTables } from './email/mail-tables.js';
import { Mailer, type MailerOptions } from './email/mailer.js';
import { mailField, quietField } from './export-lines.js';
import { mailRoutes } from './mail-routes.js';
import { Outbox, type OutboxOptions } from './outbox/outbox.js';
import { outboxTables } from './outbox/tables.js';
import { pushRoutes } from './push-routes.js';
import { AlertMaker } from './push/alert-maker.js';
import { DevicePush } from './push/device-push.js';
import { PushJob } from './push/push-job.js';
import type { PushServices } from './push/push-service.js';
import { PushStore, endSubscriptions } from './push/push-store.js';
import { pushTables } from './push/push-tables.js';
import { quietHoursRoutes } from './quiet-hours-routes.js';
import { QuietStore } from './quiet-hours/quiet-store.js';
import { quietTables } from './quiet-hours/quiet-tables.js';
import { notificationSecrets } from './secrets.js';
import { SecurityNotices } from './security-notices.js';
import { securityTables } from './security-tables.js';
import { unsubscribeEndpoint } from './unsubscribe-requests.js';

type NotificationsFeatureOptions = MailerOptions &
  OutboxOptions & {
    /** Default: no notifications are sent to devices. */
    readonly push?: PushServices | undefined;
  };

export const notificationsFeature = defineFeature({
  tables: { ...pushTables, ...mailTables, ...quietTables, ...outboxTables, ...securityTables },
  routes: [...mailRoutes, ...pushRoutes, ...quietHoursRoutes],
  endpoints: [unsubscribeEndpoint],
  secrets: notificationSecrets,
  auditActions: mailServerActions,
  exportLines: [mailField, quietField],
  create(parts, options: NotificationsFeatureOptions) {
    const { context, isMyTurn } = parts;
    const { push: pushServices, sendsOutOfTurn = false } = options;
    const mailer = new Mailer(context, options);
    const push = new PushStore(context, pushServices);
    const devicePush = new DevicePush(context, push, pushServices);
    const outbox = new Outbox({ ...parts, devicePush, pushServices, mailer, sendsOutOfTurn });
    const securityNotices = new SecurityNotices({ context, isMyTurn, outbox, mailer });
    const isInUse = (accountId: string): boolean => parts.live.isInUse(accountId);
    return {
      services: {
        push,
        devicePush,
        mail: new MailStore(context, mailer, parts.sessions.secondFactor),
        mailServers: new MailServerStore(parts, mailer),
        quiet: new QuietStore(context),
        outbox,
        pushServices,
        mailer,
        securityNotices,
      },
      jobs: [
        mailer,
        pushServices && new PushJob({ ...parts, push, pushServices, alerts: new AlertMaker(parts) }),
        new MailJob({
          context,
          isMyTurn,
          isInUse,
          mailer,
          digests: new DigestMaker(parts),

          patience: options.mail?.patience ?? defaultAwayHours * 3_600_000,
          interval: options.mail?.interval,
        }),
        outbox,
        securityNotices.timers,
      ],
      hooks: {
        accountFile: quietHoursInAccountFile(context),
        async forgetAccount(accountId) {
          await endSubscriptions(context.store, accountId);
          await forgetMail(context.store, accountId);
        },
        onNewDevice: async (opened) => securityNotices.tellNewDevice(opened),
      },
    };
  },
});
