import assert from 'node:assert/strict';
import { noLimits } from '../../harness/no-limits.js';
import { checkText } from '../../src/chat/message-log/message-text.js';
import { PayloadError } from '../../src/features/integrations/bots/payloads/payload.js';
import type { IncomingPost } from '../../src/features/integrations/webhooks/formats/incoming-post.js';
import { fieldsIn } from '../../src/features/integrations/webhooks/formats/json-post.js';
import { opsgenieAlert } from '../../src/features/integrations/webhooks/formats/opsgenie-event.js';
import {
  pagerDutyEvent,
  pagerDutyV1Event,
} from '../../src/features/integrations/webhooks/formats/pagerduty-event.js';
import { alertsIn, postIn } from '../../src/features/integrations/webhooks/formats/read-post.js';
import { withoutSecrets } from '../../src/features/integrations/webhooks/formats/secrets-mask.js';
import { payloadIn } from '../../src/features/integrations/webhooks/http/webhook-body.js';
import { judge } from '../../src/features/integrations/webhooks/rules.js';
import { isResolution } from '../../src/features/paging/monitors/http/call-body.js';
import { failureUrl, parseCallUrl } from '../../src/features/paging/monitors/http/call-url.js';
import { logExcerpt } from '../../src/features/paging/monitors/log-excerpt.js';
import { noRules } from '../../src/model/content/integrations.js';
import { heartbeatLimits, heartbeatPath } from '../../src/model/content/monitors.js';
import { mentionedIn } from '../../src/model/markup/mentions.js';
import { slackWorkspace } from '../testkit/client/slack-workspace.js';
import { rule } from '../testkit/domain/integrations.js';
import { anyText, damaged, varied, type Random } from './mutator.js';
import { unlessRefused, type Target } from './target.js';

const text = '*Disk* `full` @ann <@ben> [a](https://a.example/@cat) ```x';
const details = { env: 'prod', token: 'abc', nested: { list: [1, text] }, num_firing: 2 };
const links = [
  { href: 'https://a.example/(b)', text },
  { src: 'https://a.example/i', alt: text },
];
const alarm = {
  AlarmName: text,
  NewStateValue: 'ALARM',
  NewStateReason: text,
  StateChangeTime: '2027-01-04T09:00:00.000+0000',
  AlarmArn: 'arn:aws:cloudwatch:eu-west-1:1:alarm:a',
  Trigger: { Namespace: 'AWS/EC2', Dimensions: [{ name: 'a', value: text }] },
};
const sns = { Type: 'Notification', TopicArn: 'arn:aws:sns:eu-west-1:1:a', MessageId: 'm' };
const payload = { summary: text, source: text, severity: 'critical', custom_details: details };
const samples = {
  opsgenie: {
    message: text,
    alias: 'a',
    description: text,
    priority: 'P1',
    tags: ['a', text],
    details,
    note: text,
  },
  pagerDuty: {
    event_action: 'trigger',
    dedup_key: 'a',
    payload,
    links,
    client: text,
    client_url: 'https://a.example',
  },
  pagerDutyV1: { event_type: 'trigger', incident_key: 'a', description: text, details, contexts: links },
  alarm,
  notification: { ...sns, Message: JSON.stringify(alarm) },
  message: { ...sns, Subject: text, Message: text },
  subscription: {
    ...sns,
    Type: 'SubscriptionConfirmation',
    SubscribeURL: 'https://sns.eu-west-1.amazonaws.com/?a',
  },
  json: { check: { name: text, state: 'down', url: 'https://a.example' }, details },
  netdata: {
    attachments: [
      {
        title: 'a',
        color: 'danger',
        title_link: 'https://a.example/?host=a&chart=b#alarm=c&alarm_unique_id=1',
      },
    ],
  },
};
const jsonFields = {
  key: '',
  title: 'check.name',
  state: 'check.state',
  resolvedValues: ['up'],
  severity: '',
};
const readers: Partial<Record<string, (json: unknown) => IncomingPost>> = {
  opsgenie: opsgenieAlert,
  pagerDuty: pagerDutyEvent,
  pagerDutyV1: pagerDutyV1Event,
};
const rules = { ...noRules, rules: [rule({ labels: [{ name: 'title', value: '*a*b', negated: false }] })] };
const suffixes = ['', '/start', '/fail?exit=3', '/255/', '/log', '?status=down&msg=a%20b', '/0?status=up'];
const logs = [
  '\u001b[31mred\u001b[0m\r\n10%\r100%\n```\n\u202e💥',
  '{"status":"resolved","groupKey":"k","alerts":[]}',
];

function bodyOf(random: Random, sample: object): string {
  return random.below(2) === 0
    ? anyText(random, [JSON.stringify(sample)])
    : JSON.stringify(varied(random, sample));
}

const formats: Target = {
  name: 'alert formats',
  async run(random) {
    const [name, sample] = random.pick(Object.entries(samples));
    const body = bodyOf(random, sample);
    withoutSecrets(body.slice(0, 3_000));
    const post = await unlessRefused(PayloadError, async () => {
      const json = payloadIn(Buffer.from(body));
      assert.ok(fieldsIn(json).every(({ value }) => value.isWellFormed()));
      return readers[name]?.(json) ?? postIn(json, '', jsonFields);
    });
    if (!post || (post.text === '' && post.event && post.event.action !== 'trigger')) return;
    checkText(post.text);
    // A mention would take the page away from the people on call. Only Slack's format has markup.
    if (name !== 'netdata') assert.deepEqual([...mentionedIn(post.text)], [], post.text);
    assert.ok(judge(rules, alertsIn(post), 1, true).pageTime >= 1);
  },
};

const heartbeats: Target = {
  name: 'heartbeat calls',
  run(random) {
    const url = parseCallUrl(`${heartbeatPath}token${anyText(random, suffixes, 16_000)}`);
    if ('status' in url) assert.ok([400, 404].includes(url.status));
    else {
      const { token, exitCode } = url;
      assert.deepEqual(parseCallUrl(failureUrl(token, exitCode)), {
        token,
        kind: 'failed',
        exitCode,
        message: '',
      });
    }
    const log = anyText(random, logs);
    isResolution({ tail: Buffer.from(log), encoding: 'utf-8' });
    const excerpt = logExcerpt(log);
    assert.ok(excerpt.isWellFormed() && excerpt.length <= heartbeatLimits.maxLogLength);
    assert.doesNotMatch(excerpt, /[^\P{Cc}\n\t]|`{11}/u);
  },
};

export const alertTargets: readonly Target[] = [formats, heartbeats];

/** A token's rate would refuse further requests before they are stored. */
const casesPerToken = 15;

/** The same alerts, with damaged paths, sent to a real server. */
export async function alertRequestsTarget(): Promise<Target> {
  const { server, bots } = await slackWorkspace({ limits: noLimits });
  const newToken = async () => bots.createToken('app', 'post', '', { urgent: true });
  let current = await newToken();
  let count = 0;
  return {
    name: 'alert requests',
    async run(random) {
      if ((count += 1) % casesPerToken === 0) {
        await bots.revokeToken('app', current.id);
        current = await newToken();
      }
      const { token } = current;
      const [start, rest, sample] = random.pick<readonly [string, string, object]>([
        ['/v2/enqueue', '', { routing_key: token, ...samples.pagerDuty }],
        ['/generic/2010-04-15/create_event.json', '', { service_key: token, ...samples.pagerDutyV1 }],
        [
          '/v2/alerts',
          random.pick(['', '', '/a/close?identifierType=alias', '/alias-YQ/notes']),
          samples.opsgenie,
        ],
        ['/v2/heartbeats', '/a%20b/ping', {}],
        [`/hooks/${token}`, '', random.pick(Object.values(samples))],
      ]);
      const path = start + (random.below(4) === 0 ? damaged(random, rest).slice(0, 1_000) : rest);
      const response = await fetch(server.webAddress + path, {
        method: 'POST',
        headers: { authorization: `GenieKey ${token}` },
        body: bodyOf(random, sample),
      });
      const reply = await response.text();
      assert.ok(response.status < 500, `${path}: ${response.status} ${reply}`);
    },
  };
}
