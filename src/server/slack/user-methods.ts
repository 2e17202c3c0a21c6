import { Paging, maxPageSize } from '../../chat/paging/paging.js';
import { isBot } from '../../model/bots.js';
import type { Profile } from '../../model/types.js';
import { slackId, teamId } from './ids.js';
import { contactsOf, userOf } from './lookup.js';
import type { SlackCall } from './method.js';
import { nextCursor, pageOf } from './paging.js';

export async function testAuth({ call, caller: { accountId }, origin }: SlackCall): Promise<object> {
  const [profile] = await call.chat.profiles.get([accountId]);
  return {
    url: `${origin}/`,
    team: 'Holdfast',
    team_id: teamId,
    user: profile?.username,
    user_id: slackId('U', accountId),
    bot_id: slackId('B', accountId),
    is_enterprise_install: false,
  };
}

export async function userInfo(request: SlackCall): Promise<object> {
  return { user: userJson(await userOf(request, request.args.text('user'))) };
}

/** Bots have no access to the directory, so this lists the people who share a conversation. */
export async function listUsers(request: SlackCall): Promise<object> {
  const { call, caller } = request;
  const paging = new Paging(['slack users'], pageOf(request, maxPageSize), ['text']);
  const after = paging.position?.[0] ?? '';
  const left = new Set<string>();
  await call.limits.list(caller.accountId, async () => {
    for await (const { accountId, deleted } of contactsOf(request))
      if (!deleted && accountId > after) left.add(accountId);
  });
  const ids = [...left].sort().slice(0, paging.size);
  return {
    members: (await call.chat.profiles.get(ids)).map(userJson),
    ...nextCursor(left.size > ids.length ? paging.tokenAt([ids.at(-1) ?? '']) : ''),
  };
}

function userJson({ accountId, username, displayName, status, deleted, disabled = false }: Profile): object {
  const name = displayName || username;
  return {
    id: slackId('U', accountId),
    team_id: teamId,
    name: username,
    real_name: name,
    deleted: deleted || disabled,
    is_bot: isBot(username),
    profile: {
      display_name: name,
      real_name: name,
      status_text: status,
      ...(isBot(username) && { bot_id: slackId('B', accountId) }),
    },
  };
}
