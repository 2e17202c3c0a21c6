// `node scripts/record-release.js CHECKOUT` writes test/releases/VERSION with the release that is built in CHECKOUT: the
// descriptors of its API, the public exports of its client library, a backup and an export of some sample data, its
// responses to requests that read those data, and the folders of its server and clients (releases/state.js).
import { execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { ReleaseClient } from '../test/releases/release-client.js';
import { publicExports } from './public-exports.js';
import { recordState, withoutHostName } from './releases/state.js';
import { fail, root } from './setup.js';

if (process.argv.length !== 3) fail('usage: node scripts/record-release.js CHECKOUT');
const checkout = resolve(process.argv[2]);
if (!existsSync(join(checkout, 'dist'))) fail(`${checkout} is not built: run npm run setup there`);
const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
const target = join(root, 'test', 'releases', version);
if (existsSync(target)) fail(`${version} is recorded already; to replace it, remove ${target}`);
/** @type {(first: string) => boolean} */
const isAtLeast = (first) => version.localeCompare(first, 'en', { numeric: true }) >= 0;
const hasGroups = isAtLeast('0.3.0');

const folder = mkdtempSync(join(tmpdir(), 'holdfast-release-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
const output = join(folder, 'output');
mkdirSync(output);
const image = join(output, 'api.binpb.gz');
const buf = join(root, 'node_modules', '.bin', 'buf');
execFileSync(buf, ['build', 'proto', '--exclude-source-info', '--output', image], { cwd: checkout });
if (isAtLeast('0.6.1')) {
  const exported = JSON.stringify(publicExports(checkout), undefined, 1);
  writeFileSync(join(output, 'client-exports.json'), `${exported}\n`);
}

const program = join(checkout, 'bin', 'holdfast.js');
const options = {
  cwd: folder,
  env: { PATH: process.env.PATH, HOLDFAST_HOME: join(folder, 'home'), NODE_OPTIONS: withoutHostName },
};
const packing = hasGroups ? { keep_messages: 8, interval_seconds: 1 } : undefined;
const config = { host: '127.0.0.1', port: 0, web_port: 0, server_data: 'data', packing };
writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
const server = spawn(process.execPath, [program, 'serve', 'config.json'], {
  ...options,
  stdio: ['ignore', 'pipe', 'inherit'],
});
const exited = once(server, 'exit');
const address = await serving();
const client = new ReleaseClient(image, address);
const password = 'correct horse';
/** @type {Record<string, string>} By username. */
const tokens = {};

try {
  const requests = [...(await writeDirectMessages()), ...(hasGroups ? await writeGroup() : [])];
  if (isAtLeast('0.4.0')) requests.push(...(await writeIncident()));
  let encrypted;
  if (isAtLeast('0.5.0')) {
    requests.push(...(await writeProfiles()), ...(await writeOnCall()));
    encrypted = writeEncrypted();
  }
  if (isAtLeast('0.6.0')) requests.push(...(await writeAlerts()));
  const reads = [];
  for (const [user, rpc, request = {}] of requests) {
    const response = await as(user, rpc, request);
    if (Object.keys(response).length === 0) throw new Error(`${rpc} returns nothing to compare`);
    reads.push({ user, rpc, request, response });
  }
  command(['backup', join(output, 'data.backup'), 'config.json']);
  // 0.1.0 exports only while its server is stopped.
  await stop();
  command(['export', join(output, 'export.jsonl'), 'config.json']);
  const recording = { time: new Date(), password, tokens, reads, encrypted };
  writeFileSync(join(output, 'recording.json'), `${JSON.stringify(recording, undefined, 1)}\n`);
  const release = { program, image, isAtLeast, folder, env: options.env };
  await recordState(join(output, 'state.tar.gz'), release, recording);
  cpSync(output, target, { recursive: true });
  process.stdout.write(`wrote ${target}\n`);
} finally {
  await stop();
}

async function stop() {
  client.close();
  server.kill();
  await exited;
}

/** @returns {Promise<string>} HOST:PORT of the server, once it serves. */
async function serving() {
  let found = '';
  for await (const line of createInterface(server.stdout)) {
    found = /gRPC +(\S+)/.exec(line)?.[1] ?? found;
    if (line.includes('Ctrl-C')) return found;
  }
  return fail('the server of the release did not start');
}

/** @type {(args: string[], input?: string) => string} */
function command(args, input = '') {
  // While this blocks, the client wouldn't notice that the server closes an idle connection.
  client.close();
  const env = { ...options.env, HOLDFAST_SERVER: address };
  return execFileSync(process.execPath, [program, ...args], {
    ...options,
    env,
    input,
    stdio: 'pipe',
  }).toString();
}

/** @type {(user: string, rpc: string, request: object) => Promise<any>} */
async function as(user, rpc, request) {
  return client.request(rpc, request, tokens[user]);
}

/** @type {(user: string, request: object) => Promise<{ conversationId: string, seq: string }>} */
async function send(user, request) {
  const { message } = await as(user, 'MessageService.SendMessage', {
    clientMessageId: randomUUID(),
    ...request,
  });
  return { conversationId: message.conversationId, seq: message.seq };
}

/** @typedef {[user: string, rpc: string, request?: object]} Read */

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeDirectMessages() {
  for (const username of ['ann', 'Ben', 'cleo']) {
    await client.request('AccountService.CreateAccount', { username, password });
    const { token } = await client.request('SessionService.Login', {
      username,
      password,
      deviceName: 'laptop',
    });
    tokens[username] = token;
  }
  const first = { username: 'Ben', text: 'Grüße ✓\nשלום 🎉', clientMessageId: 'first' };
  const { conversationId } = await send('ann', first);
  await send('Ben', { conversationId, text: 'hello' });
  for (const text of ['deleted for everyone', 'deleted for Ben', 'read', 'unread'])
    await send('ann', { conversationId, text });
  await as('ann', 'MessageService.DeleteMessages', { conversationId, seqs: [3], forEveryone: true });
  await as('Ben', 'MessageService.DeleteMessages', { conversationId, seqs: [4] });
  await as('Ben', 'ConversationService.MarkRead', { conversationId, seq: 5 });
  const closed = await send('cleo', { username: 'ann', text: 'from a deleted account' });
  await send('ann', { username: 'cleo', text: 'to a deleted account' });
  await as('cleo', 'AccountService.DeleteAccount', { password });
  delete tokens.cleo;
  return [
    // A repeated send returns the stored message.
    ['ann', 'MessageService.SendMessage', first],
    ['ann', 'AccountService.ListAccounts'],
    ['ann', 'MessageService.ListMessages', { conversationId: closed.conversationId }],
    ['Ben', 'MessageService.ListUnread'],
    ...['ann', 'Ben'].flatMap((user) => [
      [user, 'ConversationService.ListConversations'],
      [user, 'MessageService.ListMessages', { conversationId }],
    ]),
  ];
}

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeGroup() {
  await as('ann', 'PeopleService.SetProfile', { displayName: 'Ann Lee', status: 'on call' });
  const { conversation } = await as('ann', 'ConversationService.CreateGroup', {
    title: 'Operations',
    handle: 'ops',
    usernames: ['Ben'],
  });
  const group = { conversationId: conversation.id };
  const topic = await send('ann', { ...group, text: 'the printer is down, @Ben' });
  const thread = { ...group, threadSeq: topic.seq };
  await send('Ben', { ...thread, text: 'in a thread' });
  await send('Ben', { ...group, text: 'with a quote', replyToSeq: topic.seq });
  await as('ann', 'MessageService.EditMessage', {
    ...topic,
    text: 'the printer is up, @Ben',
    clientEditId: 'edit',
  });
  await as('Ben', 'MessageService.React', { ...topic, emoji: '🎉' });
  await as('ann', 'MessageService.PinMessage', topic);
  await as('ann', 'BotService.CreateBot', { ...group, name: 'alerts' });

  writeFileSync(
    join(folder, 'plan.bin'),
    Uint8Array.from({ length: 256 }, (_, i) => i),
  );
  command(['login', 'ann'], `${password}\n`);
  command(['send', '#ops', '--file', 'plan.bin']);
  // The session of the command line is named after the machine.
  command(['logout']);
  const [{ seq, files }] = (await as('Ben', 'FileService.ListFiles', group)).messages;

  for (let i = 1; i <= 20; i += 1) await send('ann', { ...group, text: `line ${i}` });
  await as('Ben', 'PersonalService.SaveMessage', topic);
  await as('Ben', 'PersonalService.SaveDraft', { ...group, text: 'half a thought' });
  await as('Ben', 'PersonalService.SetSection', { ...group, section: 'LIST_SECTION_PINNED' });
  const sendTime = new Date(Date.now() + 86_400_000).toISOString();
  await as('Ben', 'ScheduledService.ScheduleMessage', { ...group, id: 'later', text: 'tomorrow', sendTime });
  const signal = AbortSignal.timeout(120_000);
  while (!(await as('ann', 'ClusterService.GetStatus', {})).packs?.messages)
    await sleep(200, undefined, { signal });
  return [
    ['Ben', 'ConversationService.ListConversations', { kinds: ['CONVERSATION_KIND_GROUP'] }],
    ['Ben', 'ConversationService.ListMembers', group],
    ['Ben', 'MessageService.ListMessages', { ...group, pageSize: 100 }],
    ['Ben', 'MessageService.ListVersions', topic],
    ['Ben', 'MessageService.ListReactions', { ...topic, emoji: '🎉' }],
    ['Ben', 'MessageService.ListPinned', group],
    ['ann', 'ThreadService.ListAnswers', thread],
    ['ann', 'BotService.ListBots', group],
    ['Ben', 'FileService.ListFiles', group],
    ['Ben', 'FileService.Download', { place: { ...group, seq, fileId: files[0].id } }],
    ['Ben', 'PersonalService.ListSaved'],
    ['Ben', 'PersonalService.ListDrafts'],
    ['Ben', 'ScheduledService.ListScheduled'],
  ];
}

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeIncident() {
  const { conversation } = await as('ann', 'ConversationService.CreateGroup', {
    title: 'Incident',
    usernames: ['Ben'],
  });
  const group = { conversationId: conversation.id };
  command(['admin', 'role', 'ann', 'owner', '--config', 'config.json']);
  await as('ann', 'TeamService.CreateTeam', { name: 'oncall', usernames: ['Ben'] });
  await as('Ben', 'ActivityService.UpdateKeywords', { add: ['disk'] });
  const policy = { steps: [{ afterSeconds: 600, teams: ['oncall'] }] };
  await as('ann', 'UrgentService.SetEscalationPolicy', { ...group, policy });
  const urgent = await send('ann', { ...group, text: 'the disk is full, @oncall', content: { urgent: {} } });
  await as('Ben', 'UrgentService.AcknowledgeMessage', urgent);
  const options = [{ text: 'now' }, { text: 'later' }];
  const poll = await send('ann', {
    ...group,
    content: { poll: { question: 'Restart?', options, single: true } },
  });
  await as('Ben', 'MessageService.Vote', { ...poll, optionId: 1 });
  await as('Ben', 'ReminderService.SetReminder', {
    ...poll,
    remindTime: new Date(Date.now() + 86_400_000).toISOString(),
  });
  const { folderId } = await as('Ben', 'FolderService.CreateFolder', { name: 'Work' });
  await as('Ben', 'FolderService.SetFolder', { ...group, folderId });

  const bot = { ...group, name: 'deploy' };
  await as('ann', 'BotService.CreateBot', bot);
  await as('ann', 'BotService.UpdateBot', { ...bot, available: true, displayName: 'Deployer' });
  const { token } = await as('ann', 'BotService.CreateBotToken', {
    ...bot,
    scope: 'BOT_SCOPE_WRITE',
    reach: 'BOT_REACH_ALL',
  });
  tokens.deploy = token;
  await as('deploy', 'InteractionService.SetCommands', {
    commands: [{ name: 'ship', description: 'Ships it' }],
  });
  await send('deploy', {
    ...group,
    text: 'Ship?',
    content: { buttons: { buttons: [{ id: 'go', label: 'Go' }] } },
  });
  delete tokens.deploy;
  return [
    ['Ben', 'MessageService.ListMessages', group],
    ['Ben', 'MessageService.ListVoters', { ...poll, optionId: 1 }],
    ['ann', 'UrgentService.GetUrgent', urgent],
    ['ann', 'UrgentService.GetEscalationPolicy', group],
    ['ann', 'TeamService.GetTeam', { name: 'oncall' }],
    ['ann', 'BotService.ListBots', group],
    ['Ben', 'InteractionService.ListCommands', group],
    ['Ben', 'ActivityService.ListKeywords'],
    ['Ben', 'ReminderService.ListReminders'],
    ['Ben', 'FolderService.ListFolders'],
  ];
}

/** @type {(days: number) => string} On the hour, because some times are stored without seconds. */
function inDays(days) {
  return new Date((Math.floor(Date.now() / 3_600_000) + days * 24) * 3_600_000).toISOString();
}

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeProfiles() {
  const profile = {
    title: 'SRE',
    timeZone: 'Europe/Berlin',
    status: 'traveling',
    statusExpireTime: inDays(2),
  };
  const { accountId } = (await as('Ben', 'PeopleService.SetProfile', profile)).profile;
  await as('Ben', 'PreferenceService.SetLayout', { layout: 'LAYOUT_STANDARD' });
  await as('Ben', 'ReminderService.SetTextReminder', {
    id: 'certificate',
    text: 'renew it',
    remindTime: inDays(2),
  });
  await as('ann', 'PasswordResetService.SetPasswordReset', { enabled: false });
  const { conversationId, seq } = await send('ann', { username: 'Ben', text: 'about tonight' });
  const thread = { conversationId, threadSeq: seq };
  await send('Ben', { ...thread, text: 'in a direct thread' });
  return [
    ['ann', 'PeopleService.GetProfiles', { accountIds: [accountId] }],
    ['Ben', 'PreferenceService.GetPreferences'],
    ['ann', 'MessageService.ListMessages', { conversationId, directThreads: true }],
    ['ann', 'ThreadService.ListAnswers', thread],
  ];
}

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeOnCall() {
  const { conversation } = await as('ann', 'ConversationService.CreateGroup', {
    title: 'Pager',
    usernames: ['Ben'],
  });
  const group = { conversationId: conversation.id };
  const layers = [{ people: ['ann', 'Ben'], start: '2026-01-05T09:00', turnHours: 168 }];
  const name = 'primary';
  await as('ann', 'OnCallService.CreateSchedule', { settings: { name, timeZone: 'Europe/Berlin', layers } });
  const shift = { username: 'Ben', startTime: inDays(2), endTime: inDays(3) };
  await as('ann', 'OnCallService.AddOverride', { name, shift });
  await as('Ben', 'OnCallService.SetShiftReminder', { leadMinutes: 60 });
  await as('ann', 'ContactService.UpdatePaging', { settings: { smsPerDay: 7 } });
  await as('Ben', 'ContactService.UpdateContacts', { withText: true, language: 'de' });

  const policy = { steps: [{ afterSeconds: 600, teams: [name] }], pageAgainSeconds: 7_200 };
  await as('ann', 'UrgentService.SetEscalationPolicy', { ...group, policy });
  const alert = await send('ann', { ...group, text: 'the link is down, @Ben', content: { urgent: {} } });
  await as('Ben', 'UrgentService.AcknowledgeMessage', alert);
  await as('Ben', 'UrgentService.ResolveUrgent', alert);

  const monitor = { ...group, name: 'nightly backup', periodSeconds: 86_400, graceSeconds: 3_600 };
  await as('ann', 'MonitorService.CreateHeartbeatMonitor', monitor);
  await as('ann', 'MonitorService.StartMaintenanceWindow', {
    ...group,
    id: 'switches',
    source: { kind: 'ALERT_SOURCE_KIND_CHANNEL' },
    startTime: inDays(2),
    endTime: inDays(3),
    reason: 'new switches',
  });
  const bot = { ...group, name: 'pager' };
  await as('ann', 'BotService.CreateBot', bot);
  const access = { ...bot, scope: 'BOT_SCOPE_WRITE' };
  await as('ann', 'BotService.CreateBotToken', { ...access, urgent: true });
  tokens.pager = (await as('ann', 'BotService.CreateBotToken', access)).token;
  const buttons = [{ id: 'go', label: 'Fail over', confirm: { text: 'Are you sure?' } }];
  await send('pager', { ...group, text: 'Fail over?', content: { buttons: { buttons } } });
  delete tokens.pager;
  return [
    ...[shift.startTime, inDays(30)].map((time) => ['ann', 'OnCallService.GetOnCall', { name, time }]),
    ['Ben', 'OnCallService.GetOnCallSettings'],
    ['ann', 'ContactService.GetPaging'],
    ['Ben', 'ContactService.GetContacts'],
    ['ann', 'UrgentService.GetEscalationPolicy', group],
    ['ann', 'MessageService.ListMessages', group],
    ['ann', 'UrgentService.ListAlertHistory', group],
    ['ann', 'MonitorService.ListHeartbeatMonitors', group],
    ['ann', 'MonitorService.ListMaintenanceWindows', group],
    ['ann', 'BotService.ListBots', group],
  ];
}

/** @returns {Promise<Read[]>} The requests that read it all back. */
async function writeAlerts() {
  const { conversation } = await as('ann', 'ConversationService.CreateGroup', {
    title: 'Database',
    usernames: ['Ben'],
  });
  const group = { conversationId: conversation.id };
  const name = 'database';
  const layer = { people: ['ann', 'Ben'], start: '2026-01-05T09:00', turnHours: 24 };
  const layers = [layer, { ...layer, people: ['Ben', 'ann'], alongside: true, end: '2099-01-01T09:00' }];
  const settings = { name, timeZone: 'America/Toronto', layers };
  const { calendar } = await as('ann', 'OnCallService.CreateSchedule', { settings });
  await as('ann', 'OnCallService.UpdateSchedule', {
    settings: { ...settings, layers: [layer] },
    version: calendar.schedule.version,
    effectiveTime: inDays(10),
    knowsLayerOptions: true,
  });
  const steps = [{ teams: [name] }, { afterSeconds: 600, nextIn: [name] }];
  await as('ann', 'UrgentService.SetSharedPolicy', { policy: { name, policy: { steps, repeats: 2 } } });
  await as('ann', 'UrgentService.SetEscalationPolicy', {
    ...group,
    policy: { shared: name },
    knowsNextIn: true,
  });
  const monitor = { ...group, name: 'vacuum', cron: '0 3 1 1 *', timeZone: 'UTC', graceSeconds: 3_600 };
  await as('ann', 'MonitorService.CreateHeartbeatMonitor', monitor);

  const urls = await addIntegration(group, 'probes');
  const body = JSON.stringify({ summary: 'replica lags', check: 'lag' });
  const response = await fetch(urls[0], {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
  });
  if (!response.ok) throw new Error(`the alert was refused: ${await response.text()}`);
  const { messages } = await as('ann', 'MessageService.ListMessages', group);
  const alert = { ...group, seq: messages.find(({ text }) => text?.includes('replica lags')).seq };
  await as('Ben', 'UrgentService.AcknowledgeMessage', alert);

  const { incident } = await as('ann', 'IncidentService.DeclareIncident', {
    title: 'Replica lag',
    severity: 'INCIDENT_SEVERITY_MAJOR',
    visibility: 'INCIDENT_VISIBILITY_PRIVATE',
    usernames: ['Ben'],
    alert,
    clientRequestId: 'declare',
  });
  const channel = { conversationId: incident.conversationId };
  const update = await send('ann', { ...channel, text: 'a long transaction blocks it' });
  await as('ann', 'IncidentService.ChangeIncident', {
    ...channel,
    status: 'INCIDENT_STATUS_IDENTIFIED',
    lead: 'Ben',
    updateSeq: update.seq,
    clientRequestId: 'update',
  });
  // Backups and exports leave out an integration's last request, so the one that is compared gets none.
  await addIntegration(channel, 'checks');
  const task = await send('Ben', { ...channel, text: 'limit the length of transactions' });
  await as('Ben', 'IncidentService.MarkIncidentMessage', { ...task, mark: 'INCIDENT_MARK_FOLLOW_UP' });
  return [
    ...[2, 12].map((days) => ['ann', 'OnCallService.GetOnCall', { name, time: inDays(days) }]),
    ['ann', 'UrgentService.ListSharedPolicies'],
    ['ann', 'UrgentService.GetEscalationPolicy', group],
    ['ann', 'MonitorService.ListHeartbeatMonitors', group],
    ['ann', 'IntegrationService.ListIntegrations', channel],
    ['ann', 'UrgentService.ListAlertHistory', group],
    ['Ben', 'IncidentService.GetIncident', channel],
    ['Ben', 'IncidentService.ListIncidentTimeline', channel],
    ['Ben', 'IncidentService.ListIncidents'],
  ];
}

/** @type {(group: object, name: string) => Promise<string[]>} Returns its URLs. */
async function addIntegration(group, name) {
  const { integration, urls } = await as('ann', 'IntegrationService.CreateIntegration', { ...group, name });
  await as('ann', 'IntegrationService.UpdateIntegration', {
    ...group,
    id: integration.id,
    rules: { rules: [{ severities: ['ALERT_SEVERITY_INFO'], action: 'ALERT_RULE_ACTION_POST' }] },
    jsonFields: { title: 'summary', key: 'check' },
  });
  return urls;
}

/** Only a client can encrypt, so this uses the command line. Returns what a new device needs to read the message. */
function writeEncrypted() {
  const [user, channel, text] = ['ann', '#breach', 'the key is rotated'];
  command(['login', user], `${password}\n`);
  const recoveryKey = command(['encryption', 'setup']).trim();
  command(['channel', 'create', channel, '--encrypted']);
  command(['send', channel, text]);
  command(['logout']);
  return { user, recoveryKey, channel, text };
}
