import { pagerDutyEvent } from '../../../src/features/integrations/webhooks/formats/pagerduty-event.js';
import { noRules, type AlertRule, type AlertRules } from '../../../src/model/content/integrations.js';
import { startBotWorld } from './bots.js';

export function rule(given: Partial<AlertRule>): AlertRule {
  return {
    severities: [],
    labels: [],
    hours: 'any',
    action: 'page',
    waitSeconds: 0,
    resolveAfterSeconds: 0,
    ...given,
  };
}

/** Ann's channel has an integration. No job runs by itself. */
export async function startIntegrationWorld() {
  const all = await startBotWorld({ isMyTurn: () => false });
  const { chat, ann, ben, id: conversationId, clock } = all;
  const { integration, token } = await chat.integrations.create(ann, { conversationId, name: 'tool' });
  const caller = await chat.sessions.authenticate(token);
  const target = { conversationId, id: integration.id };
  const pages = async () => {
    const messages = await chat.changes.get(ann, {
      conversationId,
      seqs: Array.from({ length: 60 }, (_, at) => at + 1),
    });
    return messages.flatMap(({ seq, content }) =>
      content?.type === 'urgent' ? { conversationId, seq, state: content.state } : [],
    );
  };
  return {
    ...all,
    caller,
    token,
    target,
    pages,
    lastPage: async () => (await pages()).at(-1) ?? { conversationId, seq: 0 },
    states: async () => (await pages()).map(({ state }) => state),
    listed: async () => (await chat.alertLists.unresolved(ben)).alerts,
    post: async (payload: unknown) => chat.webhooks.post(caller, { payload }),
    send: async (action: string, key: string, payload: object = {}, as = caller) => {
      const event = {
        event_action: action,
        dedup_key: key,
        payload: { summary: key, severity: 'critical', ...payload },
      };
      return chat.webhooks.enqueue(as, pagerDutyEvent(event));
    },
    setRules: async (rules: readonly AlertRule[], more: Partial<AlertRules> = {}) =>
      chat.integrations.update(ann, { ...target, rules: { ...noRules, rules, ...more } }),
    /** Lets time pass, and does what a new leader would. */
    pass: async (milliseconds: number) => {
      clock.now += milliseconds;
      chat.alertTimers.take(undefined);
      await chat.alertTimers.advance();
    },
  };
}
