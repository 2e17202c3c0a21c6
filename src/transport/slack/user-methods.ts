import { isBot, unmarked } from '../../model/bots.js';
import type { Profile } from '../../model/types.js';
import { contactPage } from './contact-list.js';
import { appId, idOf, slackId, team, teamId } from './ids.js';
import { userOf } from './lookup.js';
import { SlackError, type SlackCall } from './method.js';
import { nextCursor } from './pagination.js';

export async function testAuth({ call, caller: { accountId }, origin }: SlackCall): Promise<object> {
  const [profile] = await call.chat.profiles.get([accountId]);
  return {
    url: `${origin}/`,
    team: team.name,
    team_id: teamId,
    // Frameworks listen for this name, as in "hubot ping".
    user: profile && unmarked(profile.username),
    user_id: slackId('U', accountId),
    bot_id: slackId('B', accountId),
    is_enterprise_install: false,
  };
}

export async function teamInfo({ origin }: SlackCall): Promise<object> {
  return Promise.resolve({ team: { ...team, url: `${origin}/` } });
}

/** Other bots keep their mark, so that none passes for the person of that name. */
export async function botInfo({ call, caller, args }: SlackCall): Promise<object> {
  const id = idOf('B', args.text('bot'));
  const [profile] = id === undefined ? [] : await call.chat.profiles.get([id]);
  if (!profile || !isBot(profile.username)) throw new SlackError('bot_not_found');
  const { accountId, username, createTime, disabled = false } = profile;
  return {
    bot: {
      id: slackId('B', accountId),
      user_id: slackId('U', accountId),
      app_id: appId,
      name: accountId === caller.accountId ? unmarked(username) : username,
      deleted: disabled,
      updated: Math.floor(createTime / 1_000),
      icons: {},
    },
  };
}

export async function userInfo(request: SlackCall): Promise<object> {
  return { user: userJson(await userOf(request, request.args.text('user'))) };
}

/** Bots have no access to the directory, so this lists the people who share a conversation. */
export async function listUsers(request: SlackCall): Promise<object> {
  const { items, nextPageToken } = await contactPage(request);
  const profiles = await request.call.chat.profiles.get(items);
  return { members: profiles.filter(({ deleted }) => !deleted).map(userJson), ...nextCursor(nextPageToken) };
}

function userJson(profile: Profile): object {
  const { accountId, username, displayName, status, createTime, deleted, disabled = false } = profile;
  const name = displayName || username;
  return {
    id: slackId('U', accountId),
    team_id: teamId,
    name: username,
    real_name: name,
    deleted: deleted || disabled,
    is_bot: isBot(username),
    is_app_user: false,
    updated: Math.floor(createTime / 1_000),
    profile: {
      display_name: name,
      real_name: name,
      display_name_normalized: name,
      real_name_normalized: name,
      status_text: status,
      status_emoji: '',
      avatar_hash: '',
      team: teamId,
      ...(isBot(username) && { bot_id: slackId('B', accountId) }),
    },
  };
}
