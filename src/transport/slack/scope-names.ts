import type { BotScope } from '../../model/bots.js';

const read =
  'app_mentions:read,channels:history,channels:read,files:read,groups:history,groups:read,im:history,im:read,reactions:read,team:read,users:read';
const write = `${read},chat:write,commands,files:write,im:write,pins:write,reactions:write`;

/** The header `x-oauth-scopes`, by which Errbot chooses between RTM and Socket Mode. It grants nothing. */
export const scopeNames: Readonly<Record<BotScope, string>> = {
  post: 'chat:write,incoming-webhook',
  read,
  write,
  manage: `${write},channels:manage,groups:write`,
};
