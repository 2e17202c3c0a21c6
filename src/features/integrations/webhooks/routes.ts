import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { session } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import type { Addresses } from '../../../rpc/request-context.js';
import { unary } from '../../../rpc/route.js';
import type { Routes } from '../../../rpc/route.js';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { AlertSeverity, IntegrationService } from '../../../api/holdfast/v1/integration_pb.js';
import type * as api from '../../../api/holdfast/v1/integration_pb.js';
import { webhookPath } from '../../../model/bots.js';
import type {
  AlertRules,
  Integration,
  IntegrationRequest,
  PreviewedAlert,
} from '../../../model/content/integrations.js';
import {
  decodeJsonFields,
  decodeRules,
  encodeJsonFields,
  encodeRules,
  pagingNames,
  severityNames,
} from '../../../wire/integrations.js';
import type { Integrations, NewIntegration } from './integrations.js';
import { invalidRule } from './rules.js';

const { method } = IntegrationService;

export const integrationRoutes: Routes<{ readonly integrations: Integrations }> = [
  unary(
    method.listIntegrations,
    'read',
    { ...session, onCallTokens: true },
    async (call, { conversationId }, caller) => {
      const all = await call.limits.list(caller.accountId, async () =>
        call.chat.integrations.list(caller, conversationId),
      );
      return { integrations: all.map(encodeIntegration) };
    },
  ),
  unary(
    method.createIntegration,
    'change',
    { ...session, onCallTokens: true },
    async (call, request, caller) => {
      call.limits.creation(call.address);
      return encodeNew(
        call.addresses,
        await call.chat.integrations.create({ ...caller, address: call.address }, request),
      );
    },
  ),
  unary(
    method.updateIntegration,
    'change',
    { ...session, onCallTokens: true },
    async (call, request, caller) => {
      call.limits.botAccess(caller);
      const change = {
        rules: rulesIn(request),
        jsonFields: request.jsonFields && decodeJsonFields(request.jsonFields),
      };
      const updated = await call.chat.integrations.update(
        { ...caller, address: call.address },
        { ...request, ...change },
      );
      return { integration: encodeIntegration(updated) };
    },
  ),
  unary(method.replaceIntegrationUrl, 'change', session, async (call, request, caller) => {
    call.limits.botAccess(caller);
    return encodeNew(
      call.addresses,
      await call.chat.integrations.replaceUrl({ ...caller, address: call.address }, request),
    );
  }),
  unary(
    method.deleteIntegration,
    'change',
    { ...session, onCallTokens: true },
    async (call, request, caller) => {
      await call.chat.integrations.delete({ ...caller, address: call.address }, request);
      return {};
    },
  ),
  unary(method.previewAlertRules, 'read', session, async (call, request, caller) => {
    const alerts = await call.chat.integrations.preview(caller, { ...request, rules: rulesIn(request) });
    return { alerts: alerts.map(encodePreviewed) };
  }),
  unary(method.getJsonExample, 'read', session, async (call, request, caller) => {
    const { time, fields } = await call.chat.integrations.example(caller, request);
    return { fields: [...fields], ...(time !== undefined && { time: timestampFromMs(time) }) };
  }),
  unary(method.testIntegration, 'change', session, async (call, request, caller) => {
    return { seq: BigInt(await call.chat.integrations.test(caller, request)) };
  }),
];

function rulesIn({ rules }: { readonly rules?: api.AlertRules | undefined }): AlertRules | undefined {
  return (
    rules &&
    decodeRules(rules, (position) => {
      throw invalidRule(position);
    })
  );
}

function encodeNew(addresses: Addresses, { integration, token }: NewIntegration) {
  const origins = linkOrigins(addresses);
  const urls = (origins.length > 0 ? origins : ['']).map(
    (one) => `${one.replace(/\/$/, '')}${webhookPath}${token}`,
  );
  return { integration: encodeIntegration(integration), urls, token };
}

function encodeIntegration(integration: Integration): MessageInitShape<typeof api.IntegrationSchema> {
  const { createTime, paging, rules, jsonFields, lastAccepted, lastRefused, ...rest } = integration;
  const encodeRequest = (request: IntegrationRequest) => ({
    ...request,
    time: timestampFromMs(request.time),
  });
  return {
    ...rest,
    createTime: timestampFromMs(createTime),
    paging: pagingNames.valueOf(paging),
    rules: encodeRules(rules),
    jsonFields: encodeJsonFields(jsonFields),
    ...(lastAccepted && { lastAccepted: encodeRequest(lastAccepted) }),
    ...(lastRefused && { lastRefused: encodeRequest(lastRefused) }),
  };
}

function encodePreviewed(alert: PreviewedAlert): MessageInitShape<typeof api.PreviewedAlertSchema> {
  const { time, seq, title, severity, labels, links, rule, pageTime, resolveTime } = alert;
  return {
    time: timestampFromMs(time),
    seq: BigInt(seq),
    title,
    severity: severity ? severityNames.valueOf(severity) : AlertSeverity.UNSPECIFIED,
    labels: [...labels],
    links: [...links],
    rule,
    ...(pageTime !== undefined && { pageTime: timestampFromMs(pageTime) }),
    ...(resolveTime !== undefined && { resolveTime: timestampFromMs(resolveTime) }),
  };
}
