import type { ChatClient } from '../../../../src/client/chat-client.js';
import {
  IntegrationClient,
  type Integration,
} from '../../../../src/client/integrations/integration-client.js';
import { OnCallClient } from '../../../../src/client/rpc/on-call-client.js';
import { UrgentClient } from '../../../../src/client/rpc/urgent-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { newDraft, newLayer, settingsOf } from '../../on-call/schedules/editor/schedule-draft.js';

/** Minutes after which an alert that nobody has acknowledged pages the whole rotation. */
export const backupMinutes = 10;

/** Creates a rotation in which the first person is on call now. Turns change on Mondays, in the browser's time zone. */
export async function createRotation(
  client: ChatClient,
  name: string,
  owner: string,
  people: readonly string[],
): Promise<void> {
  const draft = newDraft(owner, Intl.DateTimeFormat().resolvedOptions().timeZone);
  const settings = settingsOf({ ...draft, name, layers: [newLayer(0, people)] }, serverClock.time());
  if (settings) await OnCallClient.of(client).create(settings);
}

/**
 * Makes the channel's alerts page the schedule, and later all of `people`, who join the channel. If one of them can't
 * join, this throws, but the schedule is paged anyway.
 */
export async function routeAlerts(
  client: ChatClient,
  conversationId: string,
  schedule: string,
  people: readonly string[],
): Promise<void> {
  const urgent = UrgentClient.of(client);
  const first = { afterSeconds: 0, people: [], teams: [schedule], email: false };
  const backup = { afterSeconds: backupMinutes * 60, people, teams: [], email: false };
  const policy = await urgent.getPolicy(conversationId);
  await urgent.setPolicy(conversationId, { ...policy, steps: [first] });
  await client.groups.addMembers({ conversationId, usernames: people });
  if (people.length > 1) await urgent.setPolicy(conversationId, { ...policy, steps: [first, backup] });
}

export async function hasSteps(client: ChatClient, channelId: string): Promise<boolean> {
  return (await UrgentClient.of(client).getPolicy(channelId)).steps.length > 0;
}

/** The first integration of the user's whose channel has escalation steps. The guided path resumes there. */
export async function routedIntegration(client: ChatClient): Promise<Integration | undefined> {
  for (const integration of await IntegrationClient.of(client).list())
    if (await hasSteps(client, integration.conversationId)) return integration;
  return undefined;
}
