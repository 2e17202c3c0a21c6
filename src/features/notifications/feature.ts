import { clearRange } from '../../chat/store-access/clear-range.js';
import { defineFeature } from '../define-feature.js';
import { quietHoursInAccountFile } from './account-file.js';
import { createNotifications } from './create-notifications.js';
import type { MailOptions } from './email/mail-service.js';
import { mailTables } from './email/mail-tables.js';
import { mailField, quietField } from './export-lines.js';
import { mailRoutes } from './mail-routes.js';
import { Pager } from './pager.js';
import { pushRoutes } from './push-routes.js';
import type { PushServices } from './push/push-service.js';
import { endSubscriptions } from './push/push-store.js';
import { pushTables } from './push/push-tables.js';
import { quietHoursRoutes } from './quiet-hours-routes.js';
import { quietTables } from './quiet-hours/quiet-tables.js';

type NotificationsFeatureOptions = {
  /** Default: no notifications are sent to devices. */
  readonly push?: PushServices | undefined;
  /** Default: no mail is sent. */
  readonly mail?: MailOptions | undefined;
  /** Whether this node escalates urgent messages in place of a leader that hangs. */
  readonly standsIn?: () => boolean;
};

export const notificationsFeature = defineFeature({
  tables: { ...pushTables, ...mailTables, ...quietTables },
  routes: [...mailRoutes, ...pushRoutes, ...quietHoursRoutes],
  exportLines: [mailField, quietField],
  create(parts, options: NotificationsFeatureOptions) {
    const { notices, pushJob, mailJob, ...services } = createNotifications(parts, options.push, options.mail);
    const { context, live, isMyTurn } = parts;
    const pager = new Pager({ context, live, devicePush: services.devicePush, mail: options.mail });
    /** Whether this node pages people: as the leader's node, or in its place. */
    const isPagingTurn = (): boolean => isMyTurn() || options.standsIn?.() === true;
    return {
      services: { ...services, pager, isPagingTurn, pushServices: options.push, mailOptions: options.mail },
      jobs: [pushJob, mailJob, notices],
      hooks: {
        accountFile: quietHoursInAccountFile(context),
        async forgetAccount(accountId) {
          await endSubscriptions(context.store, accountId);
          await clearRange(context.store, mailTables.box.startingWith(accountId));
          await clearRange(context.store, mailTables.code.startingWith(accountId));
        },
        onNewDevice: (opened) => notices.tell(opened),
      },
    };
  },
});
