import type { DescEnum, EnumShape } from '@bufbuild/protobuf';
import {
  IncidentMarkSchema,
  IncidentService,
  IncidentSeveritySchema,
  IncidentStatusSchema,
  IncidentVisibilitySchema,
  type AlertReference as ApiAlert,
} from '../../../api/holdfast/v1/incident_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { AlertReference } from '../../../model/incidents/incident.js';
import { session } from '../../../rpc/auth/policies.js';
import { decodeSeq } from '../../../rpc/codec/decode.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { oneofOf } from '../../../wire/encode-plain.js';
import { namesOf } from '../../../wire/enum-names.js';
import type { Declarations } from './declarations.js';
import type { IncidentChanges } from './incident-changes.js';
import type { IncidentList } from './incident-list.js';
import type { IncidentReader } from './incident-reader.js';
import type { IncidentTimeline } from './incident-timeline.js';
import { incidentReasons } from './reasons.js';

type Services = {
  readonly declarations: Declarations;
  readonly incidents: IncidentReader;
  readonly incidentChanges: IncidentChanges;
  readonly incidentList: IncidentList;
  readonly incidentTimeline: IncidentTimeline;
};

const { method } = IncidentService;
/** Not for bots, which can't own a channel. */
const declaring = { ...session, breakGlass: true } as const;
const working = { ...declaring, bots: 'write' } as const;
const reading = { ...declaring, bots: 'read', hears: true } as const;

export const incidentRoutes: Routes<Services> = [
  unary(method.declareIncident, 'change', declaring, async (call, request, caller) => {
    const { title, usernames, clientRequestId, conversationId, severity, visibility, alert } = request;
    call.limits.send(caller, 0);
    return call.chat.declarations.declare(caller, {
      title,
      usernames,
      clientRequestId,
      conversationId,
      ...(severity && { severity: decodeName(IncidentSeveritySchema, severity) }),
      ...(visibility && { visibility: decodeName(IncidentVisibilitySchema, visibility) }),
      ...(alert && { alert: decodeAlert(alert) }),
    });
  }),

  unary(method.changeIncident, 'change', working, async (call, request, caller) => {
    const { conversationId, clientRequestId, severity, status, lead, updateSeq } = request;
    const { updateIntervalSeconds, announcementConversationId } = request;
    call.limits.send(caller, 0);
    const incident = await call.chat.incidentChanges.change(caller, {
      conversationId,
      clientRequestId,
      lead,
      ...(severity && { severity: decodeName(IncidentSeveritySchema, severity) }),
      ...(status && { status: decodeName(IncidentStatusSchema, status) }),
      ...(updateSeq > 0n && { updateSeq: decodeSeq(updateSeq) }),
      ...(updateIntervalSeconds !== undefined && { updateIntervalSeconds }),
      ...(announcementConversationId !== undefined && { announcementConversationId }),
    });
    return { incident };
  }),

  unary(method.attachAlert, 'change', working, async (call, { conversationId, alert, remove }, caller) => {
    call.limits.send(caller, 0);
    await call.chat.incidentChanges.attach(caller, conversationId, decodeAlert(alert), remove);
    return {};
  }),

  unary(method.markIncidentMessage, 'change', working, async (call, request, caller) => {
    const { conversationId, seq, mark, remove } = request;
    call.limits.send(caller, 0);
    await call.chat.incidentChanges.mark(
      caller,
      conversationId,
      decodeSeq(seq),
      decodeName(IncidentMarkSchema, mark),
      remove,
    );
    return {};
  }),

  unary(method.getIncident, 'read', reading, async (call, { conversationId }, caller) => {
    return { incident: await call.chat.incidents.find(caller, conversationId) };
  }),

  unary(method.listIncidentTimeline, 'read', reading, async (call, request, caller) => {
    const { items, nextPageToken } = await call.limits.list(caller.accountId, async () =>
      call.chat.incidentTimeline.page(caller, request.conversationId, request),
    );
    return { entries: items.map((entry) => ({ ...entry, type: oneofOf(entry) })), nextPageToken };
  }),

  unary(method.listIncidents, 'read', reading, async (call, request, caller) => {
    const query = { ...request, alert: request.alert && decodeAlert(request.alert) };
    const { items, nextPageToken } = await call.limits.list(caller.accountId, async () =>
      call.chat.incidentList.page(caller, query),
    );
    return { incidents: items, nextPageToken };
  }),
];

/** Throws INCIDENT_INVALID. An unknown visibility must not become the default, which is public. */
function decodeName<Schema extends DescEnum>(schema: Schema, value: EnumShape<Schema>) {
  const name = namesOf(schema).nameOf(value);
  if (name === undefined) throw new ChatError(incidentReasons.INCIDENT_INVALID);
  return name;
}

function decodeAlert(alert: ApiAlert | undefined): AlertReference {
  return { conversationId: alert?.conversationId ?? '', seq: decodeSeq(alert?.seq ?? 0n) };
}
