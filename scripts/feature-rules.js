// @ts-check
// Keeps features and the core apart in ways that the order of folders cannot (docs/development/features.md). Tests are exempt.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parseSync } from 'vite';
import { featureOf } from './layers/features.js';

/** @typedef {{ type: string, start: number, [field: string]: unknown }} Node */

/**
 * Names of features that are also words of the core's own model, with the paths in src/chat that may use them.
 * @type {Record<string, string[]>}
 */
const sharedWords = {
  // A table declares what a person's account file says about its rows.
  'account-export': ['tables/'],
  // Every row and request belongs to an account.
  accounts: [''],
  // A thread's last activity orders the list of threads.
  activity: ['commits/threads/', 'packs/', 'tables/thread-tables.ts'],
  // An urgent message is called an alert while people work on it.
  alerts: ['commits/messages/', 'packs/', 'tables/', 'urgent/'],
  // A bot is a kind of account, whose scope the core enforces.
  bots: [''],
  // A message can announce a call, and older errors say "call" for a request.
  calls: ['errors/', 'message-log/message-content.ts', 'tables/stored-content.ts'],
  // A commit is built in a draft.
  drafts: ['commits/', 'groups/', 'writer/'],
  // A reaction is an emoji.
  emoji: [''],
  // The commit of an urgent message starts or ends its escalation.
  escalation: [''],
  // Messages and packs refer to files.
  files: [''],
  // Nothing is served during an unfinished import.
  imports: [''],
  // An urgent message that reaches nobody ends in a notice.
  notices: ['commits/messages/', 'tables/urgent-tables.ts', 'urgent/'],
  // Each member has a notification level for each conversation.
  notifications: ['context/', 'conversations/', 'delivery/', 'membership/', 'tables/'],
  // A send resolves the schedules that it mentions, like teams.
  'on-call': [''],
  // A group's retention period is one of its settings.
  retention: ['conversations/', 'errors/', 'groups/', 'tables/group-tables.ts'],
  // The core searches the names of people and groups.
  search: ['errors/', 'pagination/', 'people/'],
  // A sticker is a kind of attached file.
  stickers: ['tables/stored-kind.ts'],
  // A send resolves the teams that it mentions.
  teams: [''],
};

/** The files of a feature that may import from each of these folders. */
const importers = [
  { folder: 'src/rpc/', names: /[/-](routes|requests|codec)\.ts$|\/http\//, who: 'routes and HTTP handlers' },
  { folder: 'src/export-format/', names: /[/-]export-lines\.ts$/, who: 'export lines' },
];

/**
 * @param {string} root
 * @param {Map<string, string[]>} tree The names of the source files in each folder.
 * @returns {string[]} A line for each violation.
 */
export function featureErrors(root, tree) {
  const folders = [...tree.keys()];
  const features = folders.filter((one) => featureOf(one) === one).map((one) => posix.basename(one));
  return [...tree]
    .filter(([folder]) => /^src\/(chat(\/|$)|features\/)/.test(folder))
    .flatMap(([folder, names]) => names.map((name) => `${folder}/${name}`))
    .flatMap((path) => errorsIn(path, readFileSync(posix.join(root, path), 'utf8'), features));
}

/**
 * @param {string} path Of a file in src/chat or in a feature, from the project's root.
 * @param {string} source
 * @param {string[]} features The names of their folders.
 * @returns {string[]}
 */
export function errorsIn(path, source, features) {
  const isCore = path.startsWith('src/chat/');
  const forbidden = features.filter(
    (name) => !sharedWords[name]?.some((start) => path.startsWith(`src/chat/${start}`)),
  );
  const patterns = forbidden.map((name) => ({
    name,
    pattern: new RegExp(` ${name.replaceAll('-', ' ').replace(/s$/, 's?')} `),
  }));
  /** @type {Set<string>} */
  const errors = new Set();
  visit(parseSync(path, source).program, (node) => {
    if (path.startsWith('src/chat/errors/') && isSentence(node)) return;
    const problem = wrongImport(node, path) ?? (isCore ? namedFeature(node, patterns) : rawAccess(node));
    if (problem) errors.add(`${path}:${source.slice(0, node.start).split('\n').length} ${problem}`);
  });
  return [...errors];
}

/** @type {(value: unknown, look: (node: Node) => void) => void} */
function visit(value, look) {
  if (typeof value !== 'object' || value === null) return;
  if ('type' in value) look(/** @type {Node} */ (value));
  // The path of an import is judged with its statement.
  for (const [field, child] of Object.entries(value)) if (field !== 'source') visit(child, look);
}

/**
 * The name of an identifier, or the text of a string.
 * @type {(node: unknown) => string}
 */
function textOf(node) {
  const { name, value } = /** @type {{ name?: unknown, value?: unknown }} */ (node ?? {});
  const text = name ?? (typeof value === 'object' && value !== null && 'raw' in value ? value.raw : value);
  return typeof text === 'string' ? text : '';
}

/**
 * A sentence for people may use a feature's name as an ordinary word: "Ask an admin."
 * @type {(node: Node) => boolean}
 */
function isSentence(node) {
  // The text of a property is the source of its value, with the quotes.
  return /^['"]?[A-Z].* .*\.['"]?$/.test(textOf(node));
}

/** @type {(node: Node, patterns: { name: string, pattern: RegExp }[]) => string | undefined} */
function namedFeature(node, patterns) {
  const text = textOf(node);
  if (text === '') return undefined;
  const words = ` ${text.replace(/(?<=[a-z\d])(?=[A-Z])|[^A-Za-z]+/g, ' ').toLowerCase()} `;
  // Being on call has nothing to do with calls.
  const found = patterns.find(({ pattern }) => pattern.test(words.replaceAll(' on call ', ' ')));
  return found && `names the feature ${found.name}: move this into the feature, or give the core a hook`;
}

/** @type {(node: Node) => string | undefined} */
function rawAccess(node) {
  // A class may have a method of its own with that name.
  if (textOf(node.property) === 'commit' && /** @type {Node} */ (node.object).type !== 'ThisExpression')
    return 'commits by hand: use transact';
  if (node.type === 'ImportSpecifier' && /^(encodeKey|decodeKey|rangeOf)$/.test(textOf(node.imported)))
    return 'handles keys by hand: declare a table';
  if (node.type !== 'ObjectExpression') return undefined;
  const fields = new Map(
    /** @type {Node[]} */ (node.properties).map(({ key, value }) => [
      textOf(key),
      /** @type {Node | undefined} */ (value),
    ]),
  );
  // The value may be followed by `as const`, and a spread has no name.
  const type = textOf(fields.get('type')?.expression ?? fields.get('type'));
  const isWrite =
    type === 'put' || type === 'deleteRange' || (type === 'delete' && (fields.has('key') || fields.has('')));
  return isWrite ? 'builds a write by hand: use put or delete of a transaction' : undefined;
}

/** @type {(node: Node, path: string) => string | undefined} */
function wrongImport(node, path) {
  const specifier = textOf(node.source);
  if (!specifier.startsWith('.')) return undefined;
  const target = posix.join(posix.dirname(path), specifier);
  if (path.startsWith('src/chat/'))
    return target.startsWith('src/features/') ? 'imports a feature: give the core a hook' : undefined;
  const rule = importers.find(({ folder, names }) => target.startsWith(folder) && !names.test(path));
  return rule && `imports from ${rule.folder}, which only ${rule.who} may`;
}
