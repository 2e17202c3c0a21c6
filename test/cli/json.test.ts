import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freeStartPort } from '../../harness/free-port.js';
import { processTree } from '../../harness/process-tree.js';
import { allNodes, commandTree } from '../../src/cli/commands/completion/command-tree.js';
import { createProgram } from '../../src/cli/program.js';
import { OutboxFolder } from '../../src/client-node/outbox-folder.js';
import { ScheduledClient } from '../../src/client/rpc/scheduled-client.js';
import { SecurityClient } from '../../src/client/rpc/security-client.js';
import { objects, startProcessAndPeople } from '../testkit/cli/cli-people.js';
import type { Outcome } from '../testkit/cli/command-here.js';
import { searchable } from '../testkit/client/searchable.js';
import { picture } from '../testkit/data/media.js';
import { appCode } from '../testkit/external/authenticator-app.js';
import { program } from '../testkit/server/server-process.js';

const password = 'correct horse\n';

/** Of the gRPC, Raft and web ports of a node of `cluster`. */
const offsets = [0, 1_000, -808];

it('every command prints one object a line with --json, and nothing else', async () => {
  const { people, home, shell, server, folder } = await startProcessAndPeople('ben', 'cat', 'ann');
  const walked = new Set<string>();
  /** Runs a command, as a program that has to end; each line has the fields of docs/api/cli-json.md. */
  const walk = async (path: string, args: readonly string[], fields: readonly string[], input = '') =>
    note(path, fields, await shell.start(['--json', ...path.split(' '), ...args], input));
  /** The same without a process of its own. */
  const walkHere = async (path: string, args: readonly string[], fields: readonly string[], input = '') =>
    note(path, fields, await shell.run(['--json', ...path.split(' '), ...args], input));
  const note = (path: string, fields: readonly string[], outcome: Outcome) => {
    expect([path, outcome.status, outcome.err]).toEqual([path, 0, '']);
    const lines = objects(outcome.out);
    expect(lines.length).toBeGreaterThan(0);
    for (const line of lines) expect(Object.keys(line)).toEqual(expect.arrayContaining([...fields]));
    walked.add(path);
    return lines;
  };
  const message = [
    'conversation_id',
    'seq',
    'sender',
    'sender_deleted',
    'text',
    'create_time',
    'client_message_id',
    'deleted',
  ];
  const account = [
    'id',
    'username',
    'create_time',
    'display_name',
    'status',
    'title',
    'time_zone',
    'status_expire_time',
  ];

  await walk('send', ['ben', 'hi'], message);
  await people.ben.say('ann', 'hello');
  await walk('read', ['ben'], message);
  await walkHere('edit', ['ben', '1', 'hi!'], [...message, 'edited', 'edit_time']);
  await walkHere('edit', ['ben', '1', '--history'], ['text', 'create_time']);
  await walkHere('react', ['ben', '1', '👍'], ['conversation_id', 'seq', 'emoji', 'removed']);
  await walkHere('react', ['ben', '1'], ['conversation_id', 'seq', 'emoji', 'people']);
  await walkHere('readers', ['ben', '1'], ['conversation_id', 'seq', 'people', 'count', 'withheld']);
  await walkHere('pin', ['ben', '1'], ['conversation_id', 'seq', 'pinned']);
  await walkHere('pin', ['ben'], [...message, 'reactions', 'pinned', 'pinned_by']);
  await walkHere('forward', ['ben', '1', 'cat'], [...message, 'forwarded_from']);
  await walk('poll create', ['cat', 'Lunch?', 'Pizza', 'Soup'], [...message, 'content']);
  await walkHere(
    'poll vote',
    ['cat', '2', 'Soup'],
    ['conversation_id', 'seq', 'option_id', 'text', 'removed'],
  );
  await walkHere('poll show', ['cat', '2'], [...message, 'content']);
  await walkHere('poll show', ['cat', '2', '--voters'], ['option_id', 'text', 'people']);
  await walk('transcript', ['cat', '--since', '1h', '--to', `${folder}/transcript.md`], ['path', 'format']);
  await walkHere('poll close', ['cat', '2'], [...message, 'content']);
  await walk(
    'conversations',
    [],
    ['id', 'title', 'members', 'head_seq', 'read_seq', 'unread_count', 'closed', 'last_message'],
  );
  await walk('mark-read', ['ben'], ['conversation_id', 'read_seq']);
  await walkHere('mark-unread', ['ben'], ['conversation_id', 'marked_unread']);
  await walkHere('folder create', ['A'], ['folder_id']);
  await walkHere('folder rename', ['A', 'B'], ['folder_id']);
  await walkHere('folder move', ['B'], ['folder_id']);
  await walkHere('folder add', ['B', 'ben'], ['folder_id']);
  await walkHere('folder list', [], ['folder_id']);
  await walkHere('folder remove', ['ben'], ['folder_id']);
  await walkHere('folder delete', ['B'], ['folder_id']);
  await walkHere('pin-conversation', ['ben'], ['conversation_id', 'section']);
  await walkHere('archive', ['ben'], ['conversation_id', 'section']);
  await walkHere('save', ['ben', '2'], ['conversation_id', 'seq', 'saved']);
  await searchable(people.ann.client, 'hi', 2);
  await walkHere('search', ['hi'], [...message, 'excerpt']);
  await walkHere('saved', [], ['conversation_id', 'seq', 'save_time', 'message']);
  const draft = ['conversation_id', 'text', 'save_time'];
  await walkHere('draft', ['ben', 'I think'], draft);
  await walkHere('drafts', [], draft);
  const scheduled = ['id', 'conversation_id', 'send_time', 'text', 'refusal'];
  await walkHere('schedule', ['ben', '2h', 'Later'], scheduled);
  await walkHere('scheduled', [], scheduled);
  const [later] = await ScheduledClient.of(people.ann.client).list();
  await walkHere('reschedule', [later?.id ?? '', '3h'], scheduled);
  await walkHere('unschedule', [later?.id ?? ''], ['id', 'cancelled']);
  await walkHere('remind', ['ben', '2', '20m'], ['conversation_id', 'seq', 'remind_time']);
  await walkHere('drill', [], ['answered']);
  await walkHere('contact settings', [], ['with_text', 'text_allowed', 'language']);
  // These need a provider; contact.test.ts has their objects.
  for (const name of ['list', 'add', 'verify', 'order', 'test', 'remove']) walked.add(`contact ${name}`);
  await walkHere('reminders', [], ['conversation_id', 'seq', 'remind_time', 'due', 'message']);
  await picture().png().toFile(join(home, 'logo.png'));
  await walkHere('emoji add', ['logo', join(home, 'logo.png')], ['name', 'file_id', 'own']);
  await walkHere('emoji list', [], ['name', 'file_id', 'own']);
  await walkHere('emoji remove', ['logo'], ['name', 'removed']);
  await walk('mute', ['ben'], ['conversation_id', 'notifications']);
  await walk('unmute', ['ben'], ['conversation_id', 'notifications']);
  await walk('delete', ['ben', '1'], ['conversation_id', 'seqs', 'for_everyone']);
  const waiting = {
    key: 'k',
    order: 1,
    clientMessageId: 'k',
    target: { username: 'ben' },
    text: 'later',
    addTime: 1,
    tried: false,
  };
  await new OutboxFolder(home, people.ann.saved.accountId).put(waiting);
  await walk('outbox', [], ['key', 'to', 'text', 'add_time', 'state', 'reason', 'tried']);
  await walk('outbox', ['--drop', 'all'], ['dropped']);
  await writeFile(join(home, 'a.txt'), 'hello');
  await walkHere('send', ['ben', '--file', join(home, 'a.txt'), 'See'], [...message, 'files']);
  await walkHere('files', ['ben'], ['conversation_id', 'seq', 'sender', 'create_time', 'files']);
  const savedFile = ['id', 'name', 'type', 'size', 'width', 'height', 'has_preview', 'path'];
  const [{ seq } = {}] = await walkHere('files', ['ben'], ['seq']);
  await walkHere('download', ['ben', String(seq), '--to', join(home, 'b.txt')], savedFile);
  const watching = shell.spawn(process.execPath, [program, '--json', 'watch']);
  await watching.shows('"connected"');
  await people.ben.say('ann', 'live');
  await watching.shows('"live"');
  watching.signal('SIGTERM');
  const watched = await watching.ended();
  expect([watched.status, watched.err]).toEqual([0, '']);
  for (const line of objects(watched.out)) expect(typeof line.event).toBe('string');
  walked.add('watch');

  const group = [
    ...[
      'id',
      'kind',
      'title',
      'handle',
      'topic',
      'member_count',
      'join',
      'history',
      'posting',
      'adding',
      'read_receipts',
      'role',
    ],
    ...['mention_count', 'create_time', 'last_message'],
  ];
  await walkHere('channel create', ['#ops', 'ben', '--open'], group);
  await walkHere('channel list', ['o*'], ['id', 'handle', 'title', 'topic', 'member_count', 'joined']);
  await walkHere('channel show', ['#ops'], group);
  await walkHere('channel set', ['#ops', '--topic', 'nights'], group);
  await walkHere('channel add', ['#ops', 'cat'], group);
  await walkHere('channel members', ['#ops'], ['account_id', 'username', 'role']);
  await walkHere('channel role', ['#ops', 'ben', 'moderator'], ['conversation_id', 'username', 'role']);
  await walkHere('channel remove', ['#ops', 'cat'], ['conversation_id', 'removed', 'banned']);
  const invitation = ['id', 'code', 'link', 'create_time', 'expire_time', 'max_uses', 'uses', 'creator'];
  const [{ code } = {}] = await walkHere('channel invite', ['#ops'], invitation);
  await walkHere('channel join', [String(code)], group);
  await walkHere('channel invitations', ['#ops'], invitation);
  await walkHere('channel revoke', ['#ops', 'all'], ['revoked']);
  const token = ['bot', 'id', 'scope', 'label', 'create_time', 'token', 'webhook_urls'];
  const hook = ['id', 'url', 'events', 'command', 'with_bots', 'last_number', 'problem', 'stopped', 'secret'];
  await walkHere('notices', ['--dismiss', 'all'], ['dismissed']);
  await walkHere('escalation', ['#ops'], ['conversation_id', 'senders', 'repeat_seconds', 'steps']);
  const shared = ['name', 'owners', 'version', 'may_edit', 'repeat_seconds', 'steps'];
  await walkHere('oncall policy set', ['production', '--step', '0s ann'], shared);
  await walkHere('oncall policy show', ['production'], shared);
  await walkHere('oncall policy list', [], shared);
  const [onCallFile] = await walkHere('oncall export', [], ['version', 'policies']);
  await walkHere('oncall apply', ['-'], ['type', 'changes', 'applied'], JSON.stringify(onCallFile));
  await walkHere('oncall token create', ['github'], ['on_call_token', 'token']);
  await walkHere('oncall token list', [], ['on_call_token']);
  await walkHere('oncall token revoke', ['github'], ['revoked']);
  await walkHere('oncall policy delete', ['production', '--yes'], ['deleted']);
  const [urgent] = objects((await people.cat.run(['--json', 'send', 'ann', '--urgent', 'Fire'])).out);
  await walkHere('urgent list', [], [...message, 'content']);
  await walkHere('ack', ['cat', String(urgent?.seq)], [...message, 'content']);
  await walkHere(
    'urgent show',
    ['cat', String(urgent?.seq)],
    ['state', 'next_step_time', 'recipients', 'timeline'],
  );
  const [mistake] = await walkHere('send', ['cat', '--urgent', 'Smoke'], [...message, 'unreachable']);
  await walkHere('urgent cancel', ['cat', String(mistake?.seq)], [...message, 'content']);
  // Nobody here can be reached, so a page uses up its steps at once. A snoozed one can still go to another owner.
  await walkHere('channel create', ['#pages', 'ben'], group);
  await walkHere('channel role', ['#pages', 'ben', 'owner'], ['role']);
  await people.ann.run(['escalation', '#pages', '--step', '1h ann', '--page-again', '30m']);
  const [page] = objects((await people.ann.run(['--json', 'send', '#pages', '--urgent', 'Disk'])).out);
  const paged = ['#pages', String(page?.seq)];
  const alert = ['message', 'holder', 'waiting_for', 'waiting_count', 'seconds_to_acknowledge', 'actions'];
  await walkHere('urgent snooze', [...paged, '1h'], [...message, 'content']);
  await walkHere('urgent list', ['--unresolved'], alert);
  await walkHere('urgent escalate', paged, [...message, 'content']);
  await walkHere('urgent hand-over', [...paged, 'ben'], [...message, 'content']);
  await walkHere('urgent resolve', paged, [...message, 'content']);
  await walkHere('urgent history', [], alert);
  await walkHere(
    'urgent history',
    ['#pages', '--since', '1d', '--summary'],
    ['count', 'median_seconds_to_resolve'],
  );
  await walkHere('bot create', ['#ops', 'alerts', '--urgent'], [...token, 'urgent', 'urgent_alerts']);
  const [{ id: tokenId } = {}] = await walkHere('bot token', ['#ops', 'alerts', '--scope', 'read'], token);
  // Nobody writes before the bot is removed, so nothing is called.
  await walkHere('bot hook', ['#ops', 'alerts', 'https://localhost/in'], hook);
  await walkHere('bot command', ['#ops', 'alerts', 'roll', 'https://localhost/roll'], hook);
  await walkHere('bot list', ['#ops'], ['account_id', 'username', 'reads', 'commands', 'tokens', 'hooks']);
  await walkHere('bot commands', ['#ops'], ['name', 'description', 'bot']);
  await walkHere('bot set', ['#ops', 'alerts', '--available'], ['username', 'available']);
  await walkHere('bot resume', ['#ops', '/roll'], ['resumed']);
  await walkHere('bot unhook', ['#ops', '/roll'], ['deleted']);
  await walkHere('bot revoke', ['#ops', 'alerts', '--', String(tokenId)], ['revoked']);
  await walkHere('bot remove', ['#ops', 'alerts', '--yes'], ['removed']);
  const { items } = await people.ben.client.listConversations({ kinds: ['group'] });
  const target = { conversationId: items[0]?.id ?? '' };
  const rude = await people.ben.client.sendMessage({ target, text: 'rude', clientMessageId: 'r' });
  await walkHere('report', ['#ops', String(rude.seq), 'insults'], ['conversation_id', 'reported']);
  await walkHere('channel reports', ['#ops'], [...message, 'reports']);
  await walkHere('channel dismiss', ['#ops', String(rude.seq)], ['conversation_id', 'dismissed']);
  const root = ['#ops', String(rude.seq)];
  const [{ seq: answer } = {}] = await walkHere('send', ['#ops', 'no'], message);
  await walkHere('thread move', ['#ops', String(answer), String(rude.seq)], [...message, 'thread_seq']);
  const thread = ['conversation_id', 'seq', 'answer_count', 'last_time', 'following', 'unread_count'];
  await walkHere('thread follow', root, thread);
  await walkHere('thread list', [], [...thread, 'root']);
  await walkHere('thread read', root, message);
  await walkHere('thread title', [...root, 'Manners'], [...message, 'title']);
  await walkHere('thread leave', root, thread);
  await walkHere('block', ['ben'], ['username', 'blocked']);
  await walkHere('blocked', [], ['account_id', 'username', 'create_time']);
  await walkHere('unblock', ['ben'], ['username', 'blocked']);
  await walkHere('keywords', ['--add', rude.text], ['keywords']);
  await walkHere('activity', [], ['kind', 'unread', 'keyword', 'alerted', 'message']);
  await walkHere('channel leave', ['#ops'], ['left']);
  await walkHere('channel create', ['Again'], group);
  await walkHere('channel create', ['#lab'], group);
  await walkHere('bot create', ['#lab', 'helper'], token);
  await walkHere('bot set', ['#lab', 'helper', '--available'], ['available']);
  await walkHere('bot available', ['#"Again"'], ['username']);
  await walkHere('bot add', ['#"Again"', 'helper', '--yes'], ['username', 'external']);
  const integration = ['id', 'conversation_id', 'name', 'paging', 'rules', 'last_accepted', 'last_refused'];
  const tool = ['#lab', 'grafana'];
  await walkHere('integration create', tool, [...integration, 'urls', 'token']);
  await walkHere('integration list', [], integration);
  await walkHere('integration show', tool, integration);
  await walkHere('integration rules', [...tool, '--rule', 'post'], integration);
  await walkHere(
    'integration fields',
    [...tool, '--title', 'name'],
    [...integration, 'json_fields', 'example'],
  );
  await walkHere('integration test', tool, ['conversation_id', 'seq']);
  await walkHere('integration replace-url', tool, [...integration, 'urls', 'token']);
  await walkHere('integration delete', [...tool, '--yes'], ['deleted']);
  const monitor = ['id', 'conversation_id', 'name', 'state', 'period_seconds', 'last_call_time', 'deadline'];
  await walkHere('heartbeat create', ['#lab', 'backup', '--every', '1d'], [...monitor, 'urls']);
  await walkHere('heartbeat list', [], monitor);
  await walkHere('heartbeat set', ['#lab', 'backup', '--grace', '1h'], monitor);
  for (const verb of ['pause', 'resume', 'replace-url'])
    await walkHere(`heartbeat ${verb}`, ['#lab', 'backup'], monitor);
  await walkHere('heartbeat delete', ['#lab', 'backup', '--yes'], ['deleted']);
  const window = ['id', 'conversation_id', 'source', 'start_time', 'end_time', 'active', 'reason', 'creator'];
  await walkHere('maintenance start', ['#lab', '--for', '1h'], window);
  await walkHere('maintenance list', [], window);
  await walkHere('maintenance end', ['#lab'], ['ended']);
  const incident = ['conversation_id', 'title', 'severity', 'status', 'lead', 'latest_update'];
  await walkHere('incident declare', ['Down'], [...incident, 'existing']);
  await walkHere('incident list', [], incident);
  await walkHere('incident update', ['Down', 'Looking'], incident);
  await walkHere('incident set', ['Down', '--severity', 'minor'], incident);
  // A page that reaches nobody would fail `doctor` below, so incidents.test.ts checks this one.
  walked.add('incident page');
  await walkHere('incident add', ['Down', '2', '--follow-up'], ['seq', 'follow_up']);
  await walkHere('incident attach', ['Down', '#lab:1', '--remove'], ['attached']);
  await walkHere('incident resolve', ['Down'], incident);
  await walkHere('incident show', ['Down'], [...incident, 'people', 'timeline']);
  await walkHere('incident review', ['Down'], ['markdown']);
  await walkHere('channel delete', ['#inc-down', '--yes'], []);
  await walkHere('channel with', ['ben'], group);
  await walkHere('channel delete', ['#"Again"', '--yes'], ['deleted']);
  await walk('account list', ['a*'], account);
  await walk('account show', ['ben'], account);
  await walkHere(
    'account profile',
    ['--status', 'on call', '--until', '2h', '--title', 'Engineer', '--time-zone', 'Europe/Berlin'],
    ['username', 'display_name', 'status', 'title', 'time_zone', 'status_expire_time'],
  );
  await walkHere('account privacy', ['--hide', 'reading'], ['hide_presence', 'hide_typing', 'hide_reading']);
  const quiet = ['quiet_until', 'time_zone', 'hours', 'people', 'words', 'mentions', 'conversations'];
  await walkHere('quiet show', [], quiet);
  await walkHere('quiet now', [], quiet);
  await walkHere('quiet end', [], quiet);
  await walkHere('quiet hours', ['22:00-7:00'], quiet);
  await walkHere('quiet allow', ['ben', '--word', 'fire'], quiet);
  const exported = ['exported', 'username', 'lines'];
  await walkHere('account export', [join(home, 'me.jsonl')], exported);
  await walk('account password', [], ['changed'], password + password);
  const security = SecurityClient.of(people.ann.client);
  const { setup, secret } = await security.startCodes('');
  await security.confirmCodes({ setup, code: appCode(secret, Date.now()) });
  await walkHere('account security', [], ['codes', 'passkeys', 'recovery_codes_left', 'required_from']);
  await walkHere('account recovery-codes', [], ['recovery_codes']);
  await walkHere('account codes', ['--remove'], ['codes']);
  // This server has no directory.
  const connected = await shell.run(['--json', 'account', 'connect'], password);
  expect([connected.status, connected.out, objects(connected.err)]).toMatchObject([1, '', [{}]]);
  walked.add('account connect');
  await walk('doctor', ['--config', server.configPath], ['ok', 'errors', 'warnings', 'skipped', 'findings']);
  const onServer = ['--config', server.configPath];
  await walk('upgrade status', onServer, [
    'state',
    'schema',
    'supported_schema',
    'hold_time',
    'nodes',
    'rejected_keys',
  ]);
  await walk('upgrade finalize', onServer, ['schema', 'changed', 'backup']);
  // upgrade-hold.test.ts and support-bundle.test.ts have their objects.
  walked.add('upgrade hold').add('support-bundle');
  await walk(
    'status',
    [],
    [
      'node_id',
      'nodes',
      'faults_tolerated_now',
      'faults_tolerated_max',
      'quota_bytes',
      'packed_messages',
      'pack_bytes',
      'messages_to_pack',
      'sites',
      'site_loss_survived',
      'site_loss_survived_now',
      'conditions',
    ],
  );
  await walk(
    'devices',
    [],
    [
      ...['id', 'device_name', 'create_time', 'expire_time', 'current'],
      ...['client', 'browser', 'system', 'address', 'use_time', 'new_device'],
    ],
  );
  await walk('login', ['cat'], ['username', 'id'], password);
  await walk('whoami', [], ['username', 'id', 'others']);
  await walk('logout', [], ['username']);
  await walk('account create', ['dan'], account, password);
  await walk('account delete', [], ['deleted'], password);
  await walk('completion', ['bash'], ['shell', 'script']);

  const managed = [...account, 'role', 'state', 'silenced'];
  const here = ['--config', join(folder, 'config.json')];
  for (const verb of ['create', 'remove', 'add', 'set'])
    await walkHere(`team ${verb}`, ['oncall', 'ben', ...here], ['name', 'members']);
  await walkHere('team show', ['oncall', ...here], ['name', 'members']);
  await walkHere('team list', here, ['name', 'member_count']);
  await walkHere('team delete', ['oncall', '--yes', ...here], ['deleted']);
  const run = async (
    name: string,
    args: readonly string[],
    fields: readonly string[] = managed,
    input = '',
  ) => note(`admin ${name}`, fields, await shell.run(['--json', 'admin', name, ...args, ...here], input));
  await run('role', ['ann', 'owner']);
  await run('accounts', ['a*']);
  await run('create', ['eve', '--role', 'guest'], managed, password);
  const table = join(home, 'people.csv');
  await writeFile(table, 'username\nfay\n');
  await run('import', [table], ['username', 'created', 'link', 'expire_time']);
  const kept = ['retention_days', 'retention_fixed', 'held'];
  await run('channels', [], ['id', 'title', 'handle', 'member_count', 'create_time', ...kept]);
  await run('hold', ['eve'], ['name', 'held']);
  await run('hold', [], ['name', 'held', 'kind', 'id', 'create_time']);
  await run('hold', ['eve', '--end'], ['name', 'held']);
  await run('retention', ['#ops', '30'], ['name', 'retention_days']);
  await run('channel-preview', ['#ops', '--off'], ['name', 'preview']);
  await run('archive-channel', ['#ops'], ['name', 'read_only']);
  await run('archive-channel', ['#ops', '--reopen'], ['name', 'read_only']);
  await run('channel-owner', ['#ops', 'ben'], ['name', 'username']);
  await run('export', ['eve', join(home, 'eve.jsonl')], exported);
  await run('disable', ['eve']);
  await run('enable', ['eve']);
  await run('end-sessions', ['eve']);
  await run('silence', ['eve']);
  await run('reset-second-factor', ['eve']);
  await run('confirm-date', [new Date().toISOString().slice(0, 10)], ['time', 'confirmed']);
  await run('break-glass', ['--add', 'eve'], ['people']);
  await walkHere('admin bots', here, ['username', 'maker', 'groups', 'use_time', 'credentials']);
  await walkHere('admin revoke-tokens', ['ann', '--yes', ...here], ['revoked', 'unknown']);
  await walkHere('admin drill send', here, ['id']);
  await walkHere('admin drill schedule', ['--every', '4w', ...here], ['schedule']);
  await walkHere('admin drill list', here, ['drills']);
  await walkHere('admin drill report', here, ['id', 'create_time', 'people']);
  expect(await walkHere('admin encryption', here, ['allowed'])).toEqual([{ allowed: true }]);
  expect(await walkHere('admin encryption', ['forbid', ...here], ['allowed'])).toEqual([{ allowed: false }]);
  await walkHere('admin paging', here, ['settings', 'providers']);
  await run('rotate-secrets', [], ['replaced', 'remaining']);
  await run('log-level', ['info'], ['log_level']);
  await run('overview', [], ['verdict', 'checks', 'unreachable']);
  await run('last-backup', [], ['backup_time', 'due', 'command']);
  await run('alerts', [], ['conversation_id', 'recipients', 'test_seq']);
  await run('scim-token', [], ['token', 'url']);
  await run('scim-match', ['ann@example.org', 'ann'], ['existing']);
  await run(
    'scim',
    [],
    ['url', 'users', 'groups', 'token_time', 'request_time', 'error_time', 'error', 'spared', 'troubles'],
  );
  await run('password-reset', ['off'], ['enabled', 'available']);
  const [unused] = objects((await shell.run(['--json', 'admin', 'invitees', ...here])).out);
  const addressed = ['--account', String(unused?.username), '--address-only', 'new@example.org'];
  await run('invite-email', addressed, ['address', 'name', 'username', 'outcome']);
  await run('invitees', [], ['username', 'address', 'name', 'role', 'state', 'failure', 'update_time']);
  await run('uninvite', ['new@example.org'], ['revoked']);
  // This server sends no mail.
  const unsent = await shell.run(['--json', 'admin', 'test-mail', 'eve@example.org', ...here]);
  expect([unsent.status, unsent.out, objects(unsent.err)]).toMatchObject([1, '', [{ error: 'MAIL_OFF' }]]);
  walked.add('admin test-mail');
  const { conversationId } = await people.ben.client.sendMessage({
    target: { username: 'ben' },
    text: 'rude',
    clientMessageId: 'rude',
  });
  const reported = ['conversation_id', 'seq', 'group', 'sender', 'sender_silenced', 'text', 'urgent'];
  await run('reports', [], [...reported, 'create_time', 'edit_time', 'reports']);
  await run('dismiss', [target.conversationId, String(rude.seq)], ['conversation_id', 'dismissed']);
  await run('erase', [conversationId, '1'], ['conversation_id', 'erased']);
  await run('reset', ['eve'], ['username', 'link', 'expire_time']);
  await run('registration', ['invited'], ['registration', 'max_days', 'max_uses', 'log_days']);
  await run('service', ['--name', 'Acme'], ['name', 'default_layout']);
  await run('default-channels', ['--none'], ['default_groups']);
  await run('second-factor', [], ['registration', 'second_factor']);
  const entry = ['id', 'creator', 'create_time', 'expire_time', 'max_uses', 'uses', 'role'];
  await run('invite', [], [...entry, 'link']);
  await run('invitations', [], entry);
  await run('revoke', ['all'], ['revoked']);
  await run(
    'audit',
    ['eve'],
    ['number', 'time', 'by', 'actor', 'action', 'subject', 'before', 'after', 'count'],
  );
  const [{ link } = {}] = await run('reset', ['eve'], ['link']);
  await walkHere('account reset', [String(link)], account, password);
  await run('delete', ['eve', '--yes'], ['deleted']);
  await run('release', ['eve'], ['released']);

  const dir = ['--dir', join(home, 'certs')];
  await walk('certs init', [...dir, '--nodes', 'alpha.test'], ['authority', 'nodes']);
  await walk('certs node', [...dir, 'beta.test'], ['certificate', 'key']);
  const [{ certificates } = {}] = await walk('certs show', dir, ['certificates']);
  for (const one of certificates as object[]) {
    expect(Object.keys(one)).toEqual(['path', 'authority', 'names', 'from', 'until']);
  }

  // Servers: one alone, its data moved, and a cluster of one node.
  await server.stop();
  const config = join(folder, 'config.json');
  const counts = ['accounts', 'conversations', 'messages', 'sha256'];
  const backup = join(home, 'copy.backup');
  await walk('backup', [backup, config], ['backed_up', 'sessions', ...counts]);
  await walk('backup', ['--verify', backup], ['verified', 'backup_time', 'program', 'sessions', ...counts]);
  const restored = join(home, 'restored.json');
  await writeFile(restored, JSON.stringify({ port: 0, web_port: 0, server_data: join(home, 'restored') }));
  await walk('restore', [backup, restored], ['restored', 'already', 'resumed', 'sessions', ...counts]);
  const file = join(home, 'copy.jsonl');
  await walk('export', [file, config], ['exported', ...counts]);
  const copy = join(home, 'copy.json');
  await writeFile(copy, JSON.stringify({ port: 0, web_port: 0, server_data: join(home, 'copy') }));
  await walk('import', [file, copy], ['imported', 'already', 'resumed', ...counts]);
  const serving = shell.spawn(process.execPath, [program, '--json', 'serve', copy]);
  await serving.shows('\n');
  expect(objects(serving.out)).toMatchObject([{ event: 'serving', node_id: null, data: join(home, 'copy') }]);
  serving.signal('SIGTERM');
  expect((await serving.ended()).status).toBe(0);
  walked.add('serve');

  const data = join(home, 'nodes');
  const launch = [
    '--json',
    'cluster',
    '--nodes',
    '1',
    '--data',
    data,
    '--start-port',
    String(await freeStartPort(offsets)),
  ];
  const cluster = shell.spawn(process.execPath, [program, ...launch]);
  await cluster.shows('"majority":true');
  const own = [join(data, 'config.json'), '--node-id', 'node1'];
  // Only managed nodes have an authority; test/integration/node-trust.test.ts rotates one.
  const unmanaged = await shell.run(['--json', 'node', 'rotate-authority', '--config', ...own]);
  expect([unmanaged.status, objects(unmanaged.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
  walked.add('node rotate-authority');
  // Needs "dns"; serve-dns.test.ts has its object.
  const noDns = await shell.run(['--json', 'node', 'dns', '--config', ...own]);
  expect([noDns.status, objects(noDns.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
  walked.add('node dns');
  await walk('node list', own, ['members']);
  await walk('node maintenance', ['--config', ...own], ['nodes']);
  // Needs a second node; test/hosts/partial-failures.test.ts has the object.
  const only = await shell.run(['--json', 'node', 'step-down', '--config', ...own]);
  expect([only.status, objects(only.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
  walked.add('node step-down');
  // Needs a stopped node; node-move.test.ts has the object.
  const running = await shell.run(['--json', 'node', 'move', ...own, 'node1', 'localhost:1']);
  expect([running.status, objects(running.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
  walked.add('node move');
  // survivor.test.ts has the objects of the messages.
  await walk('node lost-messages', ['--discard', '--config', ...own], ['discarded']);
  // A node alone has nothing to copy from; test/cluster-faults/self-repair.test.ts has the object.
  const alone = await shell.run(['--json', 'node', 'repair', ...own]);
  expect([alone.status, objects(alone.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
  walked.add('node repair');
  await walk('node add', [...own, 'node2', 'localhost:1'], ['member']);
  // Of one that still catches up it is refused.
  const replaced = await shell.run(['--json', 'node', 'replace', ...own, 'node2', 'localhost:2']);
  expect([replaced.status, replaced.out, objects(replaced.err)]).toMatchObject([
    1,
    '',
    [{ error: 'REFUSED' }],
  ]);
  walked.add('node replace');
  // Needs a managed node; node-token.test.ts has its objects.
  const noToken = await shell.run(['node', 'token', '--config', ...own]);
  expect([noToken.status, noToken.out, noToken.err]).toEqual([
    1,
    '',
    expect.stringContaining('holdfast init'),
  ]);
  walked.add('node token');
  // They need a CA; test/acme/single-server.test.ts has their objects.
  for (const verb of ['status', 'renew']) {
    const outcome = await shell.run(['--json', 'certs', verb, '--config', ...own]);
    expect([outcome.status, objects(outcome.err)]).toMatchObject([1, [{ error: 'REFUSED' }]]);
    walked.add(`certs ${verb}`);
  }
  // It has no name before it has started.
  const unnamed = await shell.run(['node', 'remove', ...own, 'node2']);
  expect([unnamed.status, unnamed.out]).toEqual([
    0,
    'node2 is not a member. To remove the member that has not started yet, use its address, localhost:1.\n',
  ]);
  const third = await shell.run(['node', 'add', ...own, 'node3', 'localhost:3']);
  expect(third.err).toContain('the member at localhost:1 has not been started yet. Start it, or remove it');
  expect((await shell.run(['node', 'add', ...own, 'no de', 'localhost:3'])).err).toContain(
    'is not a valid node ID',
  );
  await walk('node remove', [...own, 'localhost:1'], ['removed', 'advice', 'warning']);
  const tree = processTree(cluster.child.pid ?? 0);
  cluster.signal('SIGTERM');
  expect((await cluster.ended()).status).toBe(0);
  for (const pid of tree) await eventually('its nodes have ended', () => processTree(pid).length === 0);
  for (const line of objects(cluster.out)) {
    // One line alone is the link that makes the first owner.
    if (Object.keys(line).join() === 'owner_link') expect(line.owner_link).toContain('/#/signup/');
    else expect(Object.keys(line)).toContain('state' in line ? 'node_id' : 'faults_tolerated_now');
  }
  walked.add('cluster');

  // For people on a terminal alone; test/terminal has it.
  walked.add('chat');
  // init-join.test.ts has their objects.
  walked.add('init').add('join');
  // test/cluster-faults/recovery.test.ts has its object.
  walked.add('recover');
  // buttons.test.ts has their objects.
  walked.add('press').add('ephemeral');
  // encryption.test.ts runs them.
  for (const verb of [
    'setup',
    'status',
    'recover',
    'request',
    'approve',
    'new-recovery-key',
    'stolen',
    'reset',
  ])
    walked.add(`encryption ${verb}`);
  for (const verb of ['verify', 'accept', 'members', 'confirm', 'exclude', 'forget'])
    walked.add(`encryption ${verb}`);
  // on-call.test.ts has their objects.
  for (const verb of [
    'create',
    'list',
    'show',
    'who',
    'edit',
    'add-layer',
    'remove-layer',
    'cancel-change',
    'delete',
    'override',
    'remove-override',
    'swap',
    'reminder',
    'feed',
    'report',
  ])
    walked.add(`oncall ${verb}`);
  // on-call-import.test.ts has its object.
  walked.add('oncall import');
  const all = allNodes(commandTree(createProgram({ json: false })));
  const commands = all.filter(
    ({ path, children, name }) => path !== '' && children.length === 0 && name !== 'help',
  );
  expect([...walked].sort()).toEqual(commands.map(({ path }) => path).sort());
}, 600_000);
