import { useSyncExternalStore } from 'react';

/** The part of the details that is open beside a conversation. */
export type Part = (typeof parts)[number];

export type SettingsPart = (typeof settingsParts)[number];

/** The open part of the administration. Default: the overview. */
export type AdminPart = (typeof adminParts)[number];

/** A screen of the guided setup. Default: where the owner left off. */
export type SetupPart = (typeof setupParts)[number];

export type PagingStep = (typeof pagingSteps)[number];

/** `step` and `id` are for setting up paging. `id`: the channel that gets the alerts. */
export type SetupRoute = {
  readonly page: 'setup';
  readonly part?: SetupPart | undefined;
  readonly step?: PagingStep | undefined;
  readonly id?: string | undefined;
};

const setupParts = [
  'name',
  'access',
  'content',
  'import',
  'people',
  'notifications',
  'finish',
  'paging',
] as const;
export const pagingSteps = ['provider', 'phone', 'on-call', 'tool', 'test'] as const;
const adminParts = [
  'accounts',
  'invitations',
  'groups',
  'reports',
  'teams',
  'drills',
  'mail',
  'paging',
  'bots',
  'access',
  'keep',
  'import',
  'servers',
  'log',
] as const;
const settingsParts = [
  'profile',
  'appearance',
  'notifications',
  'quiet',
  'contact',
  'privacy',
  'security',
  'devices',
  'encryption',
  'password',
  'data',
  'keywords',
  'email',
  'blocked',
  'sign-in',
  'offline',
  'delete',
] as const;
export const onCallParts = [
  'schedules',
  'alerts',
  'incidents',
  'integrations',
  'escalation',
  'monitors',
  'report',
] as const;
const parts = [
  'details',
  'members',
  'add',
  'settings',
  'invitations',
  'reports',
  'bots',
  'files',
  'threads',
] as const;

/** `thread`: number of the first message of the thread that is open. `at`: number of a message to show, in that thread if there is one. */
type Within = {
  readonly part?: Part | undefined;
  readonly thread?: number | undefined;
  readonly at?: number | undefined;
};

export type ConversationRoute =
  | ({ readonly page: 'with'; readonly username: string } & Within)
  /** Used for groups, for conversations with deleted accounts, and in links from elsewhere. */
  | ({ readonly page: 'conversation'; readonly id: string } & Within);

/** A list of messages from several conversations, and beside it a thread of the conversation with this id. */
export type ListRoute = { readonly id?: string | undefined } & Omit<Within, 'part'> &
  ({ readonly page: (typeof lists)[number] } | { readonly page: 'search'; readonly query: string });

const lists = ['activity', 'saved', 'threads', 'unread'] as const;

/** Default `part`: the overview. `name`: the schedule that is open, or the integration's ID. */
export type OnCallRoute = {
  readonly page: 'on-call';
  readonly part?: (typeof onCallParts)[number] | undefined;
  readonly name?: string | undefined;
};

/** What the page shows. It is in the part of the address after #, so servers only see `/`. */
export type Route =
  | ConversationRoute
  | { readonly page: 'home' }
  | ListRoute
  | OnCallRoute
  /** A new group, with this person as its first member. `isPublic`: the form starts as a public channel. */
  | { readonly page: 'new'; readonly username?: string; readonly isPublic?: boolean }
  /** Asks whom to write to. */
  | { readonly page: 'compose' }
  /** Open groups, starting with those of this name. */
  | { readonly page: 'groups'; readonly handle?: string }
  /** An invitation to a group. */
  | { readonly page: 'join'; readonly code: string }
  /** For people without an account or without their password. */
  | { readonly page: 'signup'; readonly code: string }
  | { readonly page: 'reset'; readonly code: string }
  | { readonly page: 'forgot' }
  | { readonly page: 'invitation'; readonly code: string }
  /** A provider has sent the browser back. */
  | { readonly page: 'signed-in'; readonly code: string }
  | { readonly page: 'admin'; readonly part?: AdminPart | undefined }
  | SetupRoute
  /** `part`: the section to begin with. */
  | { readonly page: 'settings'; readonly part?: SettingsPart | undefined }
  /** What another app has shared with the page. */
  | { readonly page: 'share' }
  | { readonly page: 'cluster' };

export function parseRoute(hash: string): Route {
  const [, first = '', ...rest] = hash.replace(/^#/, '').split('/');
  const [second = '', third = '', fourth, fifth] = rest;
  const name = decode(second);
  const part = parts.find((one) => one === third);
  const thread = third === 'thread' ? seqIn(fourth) : undefined;
  const at = seqIn(thread ? fifth : third);
  const more = part ? { part } : { ...(thread && { thread }), ...(at !== undefined && { at }) };
  const list = lists.find((one) => one === first);
  if (list) return { page: list, ...threadBeside(rest) };
  if (first === 'with' && name !== '') return { page: 'with', username: name, ...more };
  if (first === 'conversation' && name !== '') return { page: 'conversation', id: name, ...more };
  if (first === 'search') return { page: first, query: name, ...threadBeside(rest.slice(1)) };
  if (first === 'new') return { page: 'new', ...(name !== '' && { username: name }) };
  if (first === 'new-channel') return { page: 'new', isPublic: true };
  if (isWithCode(first) && name !== '') return { page: first, code: name };
  if (first === 'forgot') return { page: first };
  if (first === 'groups') return { page: 'groups', ...(name !== '' && { handle: name }) };
  if (first === 'admin') return { page: 'admin', part: adminParts.find((one) => one === second) };
  if (first === 'setup') {
    const step = pagingSteps.find((one) => one === third);
    const more = step && { step, ...(fourth && { id: decode(fourth) }) };
    return { page: first, part: setupParts.find((one) => one === second), ...more };
  }
  if (first === 'on-call') return onCallRoute(second, decode(third));
  if (first === 'settings') {
    const found = settingsParts.find((one) => one === second);
    return { page: first, ...(found && { part: found }) };
  }
  if (first === 'cluster' || first === 'share' || first === 'compose') return { page: first };
  return { page: 'home' };
}

export function isList(route: Route): route is ListRoute {
  return route.page === 'search' || lists.some((page) => page === route.page);
}

function threadBeside([name = '', word, ...seqs]: readonly string[]): Omit<ListRoute, 'page'> {
  const [id, thread, at] = [decode(name), seqIn(seqs[0]), seqIn(seqs[1])];
  return id !== '' && word === 'thread' && thread ? { id, thread, ...(at !== undefined && { at }) } : {};
}

function onCallRoute(word: string, name: string): OnCallRoute {
  const part = onCallParts.find((one) => one === word);
  const hasName = (part === 'schedules' || part === 'integrations') && name !== '';
  return { page: 'on-call', ...(part && { part }), ...(hasName && { name }) };
}

function seqIn(text = ''): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

function isWithCode(page: string): page is 'join' | 'signup' | 'invitation' | 'reset' | 'signed-in' {
  return ['join', 'signup', 'invitation', 'reset', 'signed-in'].includes(page);
}

export function formatRoute(route: Route): string {
  const path = (...names: readonly (string | number | undefined)[]) =>
    `#/${names.flatMap((name) => (name === undefined ? [] : [encodeURIComponent(name)])).join('/')}`;
  const within = ({ part, thread, at }: Within) => (part ? [part] : thread ? ['thread', thread, at] : [at]);
  switch (route.page) {
    case 'home':
      return '#/';
    case 'with':
      return path('with', route.username, ...within(route));
    case 'conversation':
    case 'activity':
    case 'saved':
    case 'threads':
    case 'unread':
      return path(route.page, route.id, ...within(route));
    case 'search':
      return path('search', route.query, route.id, ...within(route));
    case 'new':
      return route.isPublic ? path('new-channel') : path('new', route.username);
    case 'groups':
      return path('groups', route.handle);
    case 'on-call':
      return path('on-call', route.part, route.name);
    case 'admin':
    case 'settings':
      return path(route.page, route.part);
    case 'setup':
      return path('setup', route.part, route.step, route.id);
    case 'join':
    case 'signup':
    case 'invitation':
    case 'reset':
    case 'signed-in':
      return path(route.page, route.code);
    default:
      return `#/${route.page}`;
  }
}

export function go(route: Route): void {
  location.hash = formatRoute(route);
}

/** Replaces the current address without adding a step to the browser's history. */
export function readdress(route: Route): void {
  history.replaceState(history.state, '', formatRoute(route));
  dispatchEvent(new HashChangeEvent('hashchange'));
}

export function useRoute(): Route {
  const hash = useSyncExternalStore(subscribeEarly, () => location.hash);
  return parseRoute(hash);
}

/** `popstate` comes with the click on a link, `hashchange` a frame later. */
function subscribeEarly(listener: () => void): () => void {
  const ends = [subscribe(listener), subscribe(listener, 'popstate')];
  return () => ends.forEach((end) => end());
}

function subscribe(listener: () => void, type = 'hashchange'): () => void {
  addEventListener(type, listener);
  return () => removeEventListener(type, listener);
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return '';
  }
}
