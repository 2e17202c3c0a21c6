import * as api from '../../api/holdfast/v1/integration_pb.js';
import {
  noJsonFields,
  noRules,
  type AlertRules,
  type Integration,
  type IntegrationChange,
  type IntegrationTarget,
  type JsonExample,
  type PreviewedAlert,
} from '../../model/content/integrations.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { decodeRules, encodeRules, severityNames } from '../../wire/integrations.js';
import { pick, pickIfSet } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from '../rpc/service-client.js';

export { noJsonFields, ruleLimits } from '../../model/content/integrations.js';
export type {
  AlertLabel,
  AlertLink,
  AlertRule,
  AlertRules,
  AlertSeverity,
  Integration,
  IntegrationChange,
  IntegrationPaging,
  IntegrationRequest,
  IntegrationTarget,
  JsonExample,
  JsonFields,
  LabelCondition,
  PreviewedAlert,
  RuleAction,
  RuleHours,
} from '../../model/content/integrations.js';

/** An integration with its secret, which the servers return only once. */
export type CreatedIntegration = {
  readonly integration: Integration;
  /** The secret URL on each server, or only a path if the servers don't know their addresses. */
  readonly urls: readonly string[];
  /** The secret in the URL. It is also the key for PagerDuty's and Opsgenie's APIs. */
  readonly token: string;
};

const rpc = api.IntegrationService.method;

/** Integrations and their rules, for a channel's owners. No event reports changes. Methods throw as those of `ChatClient`. */
export class IntegrationClient extends ServiceClient {
  static of(client: ExtensibleClient): IntegrationClient {
    return client.extend((failover) => new IntegrationClient(failover));
  }

  /** By name. Without `conversationId`, in all channels that the user owns. */
  async list(conversationId = '', options: RequestOptions = {}): Promise<readonly Integration[]> {
    const { integrations } = await this.repeat(rpc.listIntegrations, { conversationId }, options);
    return integrations.map(decodeIntegration);
  }

  /** Not idempotent. After an unknown outcome, look for the name in `list`, and replace its URL. */
  async create(
    conversationId: string,
    name: string,
    options: RequestOptions = {},
  ): Promise<CreatedIntegration> {
    return decodeCreated(await this.once(rpc.createIntegration, { conversationId, name }, options));
  }

  async update(
    { conversationId, id }: IntegrationTarget,
    { rules, jsonFields }: IntegrationChange,
    options: RequestOptions = {},
  ): Promise<Integration> {
    const request = { conversationId, id, jsonFields, rules: rules && encodeRules(rules) };
    return decodeIntegration((await this.repeat(rpc.updateIntegration, request, options)).integration);
  }

  /** Not idempotent. The integration also gets a new `id`. */
  async replaceUrl(
    { conversationId, id }: IntegrationTarget,
    options: RequestOptions = {},
  ): Promise<CreatedIntegration> {
    return decodeCreated(await this.once(rpc.replaceIntegrationUrl, { conversationId, id }, options));
  }

  async delete({ conversationId, id }: IntegrationTarget, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.deleteIntegration, { conversationId, id }, options);
  }

  /** Recent alerts, newest first, with what these rules would have done. Without `rules`, the saved ones. */
  async preview(
    { conversationId, id }: IntegrationTarget,
    rules?: AlertRules,
    options: RequestOptions = {},
  ): Promise<readonly PreviewedAlert[]> {
    const request = { conversationId, id, rules: rules && encodeRules(rules) };
    return (await this.repeat(rpc.previewAlertRules, request, options)).alerts.map(decodeAlert);
  }

  /** Fires an alert that pages like a real one, and returns the number of its message. Not idempotent. */
  async test({ conversationId, id }: IntegrationTarget, options: RequestOptions = {}): Promise<number> {
    return Number((await this.once(rpc.testIntegration, { conversationId, id }, options)).seq);
  }

  /** The fields of the latest plain JSON request. */
  async getJsonExample(
    { conversationId, id }: IntegrationTarget,
    options: RequestOptions = {},
  ): Promise<JsonExample> {
    const example = await this.repeat(rpc.getJsonExample, { conversationId, id }, options);
    return decodePlain(api.GetJsonExampleResponseSchema, example);
  }
}

function decodeCreated({
  integration,
  urls,
  token,
}: api.CreateIntegrationResponse | api.ReplaceIntegrationUrlResponse): CreatedIntegration {
  return { integration: decodeIntegration(integration), urls, token };
}

function decodeIntegration(integration: api.Integration | undefined): Integration {
  return decodePlain(api.IntegrationSchema, integration, {
    createTime: 0,
    paging: 'all',
    rules: (rules) => (rules ? decodeRules(rules) : noRules),
    jsonFields: (fields) => (fields ? decodePlain(api.JsonFieldsSchema, fields) : noJsonFields),
    lastAccepted: { time: 0 },
    lastRefused: { time: 0 },
  });
}

function decodeAlert(alert: api.PreviewedAlert): PreviewedAlert {
  return {
    ...pick(alert, 'time', 'seq', 'title', 'rule'),
    ...pickIfSet(alert, 'pageTime', 'resolveTime'),
    severity: severityNames.nameOf(alert.severity),
    labels: alert.labels.map((one) => pick(one, 'name', 'value')),
    links: alert.links.map((one) => pick(one, 'title', 'url')),
  };
}
