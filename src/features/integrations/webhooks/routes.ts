import { session } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import type { Addresses } from '../../../rpc/request-context.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { IntegrationService, JsonFieldsSchema } from '../../../api/holdfast/v1/integration_pb.js';
import type * as api from '../../../api/holdfast/v1/integration_pb.js';
import { webhookPath } from '../../../model/bots.js';
import type { AlertRules, Integration } from '../../../model/content/integrations.js';
import { decodePlain } from '../../../wire/decode-plain.js';
import { decodeRules, encodeRules } from '../../../wire/integrations.js';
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
        jsonFields: request.jsonFields && decodePlain(JsonFieldsSchema, request.jsonFields),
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
    return { alerts: await call.chat.integrations.preview(caller, { ...request, rules: rulesIn(request) }) };
  }),
  unary(method.getJsonExample, 'read', session, async (call, request, caller) => {
    return call.chat.integrations.example(caller, request);
  }),
  unary(method.testIntegration, 'change', session, async (call, request, caller) => {
    return { seq: await call.chat.integrations.test(caller, request) };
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

function encodeIntegration(integration: Integration) {
  return { ...integration, rules: encodeRules(integration.rules) };
}
