import { LayoutSchema, Registration } from '../../../api/holdfast/v1/account_pb.js';
import { AdminService, SecondFactorRule, SetupStepSchema } from '../../../api/holdfast/v1/admin_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { ServiceSetup } from '../../../model/service-setup.js';
import type { ServiceSettings } from '../../../model/types.js';
import { shownRegistration } from '../../../chat/service/service-settings.js';
import type { ServerContext } from '../../../rpc/request-context.js';
import { namesOf } from '../../../wire/enum-names.js';
import { registrations, secondFactorRules } from '../../../wire/service-names.js';
import { admin, provenAdminIf } from '../../../rpc/auth/policies.js';
import { decodeTime } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { AuditLog } from './audit-log.js';
import type { LastBackup } from './last-backup.js';
import { adminReasons } from './reasons.js';
import type { SetupStore } from './setup-store.js';

type Services = { readonly auditLog: AuditLog; readonly backups: LastBackup; readonly setup: SetupStore };

const { method } = AdminService;

/** Milliseconds. A date that somebody types has no time of day and no time zone. */
const maxDifference = 26 * 3_600_000;

export const adminSettingsRoutes: Routes<Services> = [
  unary(method.setLogLevel, 'change', admin, async (call, request, actor) => {
    await call.chat.settings.get(actor);
    if (!call.server.setLogLevel?.(request.level)) throw new ChatError(adminReasons.LOG_LEVEL_INVALID);
    return {};
  }),

  unary(method.confirmDate, 'change', admin, async (call, request, actor) => {
    await call.chat.settings.get(actor);
    const { clock } = call.cluster;
    const time = decodeTime(request.time);
    if (time === undefined || Math.abs(time - clock.shown()) > maxDifference)
      throw new ChatError(adminReasons.DATE_DIFFERS);
    clock.confirmDate();
    return { time: clock.now(), confirmed: clock.confirmedNow() !== undefined };
  }),

  unary(method.getLastBackup, 'read', admin, async (call, _, actor) => {
    const manual = await call.chat.backups.get(actor);
    const schedule = call.server.scheduledBackups?.schedule;
    // A snapshot beside the data is no substitute for a backup.
    const scheduled = schedule?.local ? undefined : schedule?.lastSuccess;
    const time = scheduled ? Math.max(scheduled.time, manual ?? 0) : manual;
    return { command: call.server.backupCommand, backupTime: time, schedule };
  }),

  unary(method.noteBackup, 'change', admin, async (call, request, actor) => {
    await call.chat.backups.note(actor, decodeTime(request.backupTime) ?? call.cluster.clock.now());
    return {};
  }),

  unary(method.getServiceSettings, 'read', admin, async (call, _, actor) => {
    return { settings: encodeServiceSettings(await call.chat.settings.get(actor), call.server) };
  }),

  unary(
    method.updateServiceSettings,
    'change',
    provenAdminIf(({ settings }) => decodeRule(settings?.secondFactor) !== undefined),
    async (call, request, actor) => {
      const { registration, invitationDays, invitationUses, logDays, secondFactor } = request.settings ?? {};
      const settings = await call.chat.settings.update(actor, {
        secondFactor: decodeRule(secondFactor),
        registration: registrations.nameOf(registration ?? Registration.UNSPECIFIED),
        invitationDays,
        invitationUses,
        logDays,
      });
      return { settings: encodeServiceSettings(settings, call.server) };
    },
  ),

  unary(method.getServiceSetup, 'read', admin, async (call, _, actor) => {
    // This comes first, because the last read has to check the role.
    const allowsEncryption = await call.chat.setup.allowsEncryption();
    return { setup: encodeServiceSetup(await call.chat.setup.get(actor)), allowsEncryption };
  }),

  unary(method.updateServiceSetup, 'change', admin, async (call, request, actor) => {
    const setup = await call.chat.setup.update(actor, {
      name: request.name,
      defaultLayout: namesOf(LayoutSchema).nameOf(request.defaultLayout),
      defaultGroups: request.defaultGroups?.groups,
      completeStep: namesOf(SetupStepSchema).nameOf(request.completeStep),
      finishGuide: request.finishGuide,
    });
    return { setup: encodeServiceSetup(setup) };
  }),

  unary(method.listAuditLog, 'long', admin, async (call, request, actor) => {
    const { items, nextPageToken } = await call.chat.auditLog.list(actor, request);
    return { entries: items, nextPageToken };
  }),
];

function decodeRule(rule = SecondFactorRule.UNSPECIFIED): ServiceSettings['secondFactor'] | undefined {
  return secondFactorRules.nameOf(rule);
}

function encodeServiceSettings(settings: ServiceSettings, server: ServerContext) {
  return {
    ...settings,
    registration: shownRegistration(settings, server),
    secondFactorTime: settings.secondFactorTime || null,
  };
}

function encodeServiceSetup({ completedSteps, ...setup }: ServiceSetup) {
  return { ...setup, guide: completedSteps && { completedSteps } };
}
