import { allNodes, type CommandNode, type Kind } from './command-tree.js';

// Common parts of the scripts for bash and zsh, which both understand the same `case` statements.

/** Quotes a text for any POSIX shell. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** The word for a kind in the scripts; choices are written as `=one two`. */
export function kindWord(kind: Kind): string {
  return typeof kind === 'object' ? `=${kind.join(' ')}` : (kind ?? '');
}

/** The `case` branches that find the kind of an option's value, by "path option". */
export function valueCases(root: CommandNode): string {
  const lines = allNodes(root).flatMap(({ path, options }) =>
    options
      .filter(({ takesValue }) => takesValue)
      .flatMap(({ flags, kind }) =>
        flags.map((flag) => `    ${quoted(`${path} ${flag}`)}) kind=${quoted(kindWord(kind))} ;;`),
      ),
  );
  return lines.join('\n');
}

/** A `case` pattern with all paths. */
export function pathPattern(root: CommandNode): string {
  return allNodes(root)
    .filter(({ path }) => path !== '')
    .map(({ path }) => quoted(path))
    .join('|');
}

/** Calls the program, which is installed or started with npx. */
export const askProgram = `if type holdfast >/dev/null 2>&1; then
      holdfast __complete "$kind" -- "\${typed[@]}"
    else
      npx --no-install holdfast __complete "$kind" -- "\${typed[@]}"
    fi </dev/null 2>/dev/null`;
