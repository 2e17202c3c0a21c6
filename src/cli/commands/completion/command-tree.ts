import type { Argument, Command, Option } from 'commander';

/**
 * The values that can be proposed. The shell completes `files`, the script contains fixed choices, and `holdfast
 * __complete` returns the others. Undefined: there are no proposals.
 */
export type Kind = 'files' | NameKind | readonly string[] | undefined;

/**
 * `who`: people and the user's groups; `joinable`: open groups; `members`: of the group that is typed before; `logins`: users
 * who are logged in here; `sessions`: ids; `outbox`: keys.
 */
export type NameKind =
  | 'people'
  | 'who'
  | 'groups'
  | 'joinable'
  | 'members'
  | 'logins'
  | 'sessions'
  | 'outbox';

export type OptionNode = {
  /** For example -h and --help. */
  readonly flags: readonly string[];
  readonly description: string;
  /** The option has a value. */
  readonly takesValue: boolean;
  readonly kind: Kind;
};

export type CommandNode = {
  /** For example `account create`; empty for the program itself. */
  readonly path: string;
  readonly name: string;
  readonly description: string;
  readonly children: readonly CommandNode[];
  /** Includes the global options. */
  readonly options: readonly OptionNode[];
  /** The kinds of its arguments, in order. */
  readonly args: readonly Kind[];
  /** The kind of all further arguments, if there can be any number. */
  readonly more: Kind;
};

/** By the path of the command and the name of the argument. */
const argumentKinds: Readonly<Record<string, Kind>> = {
  'login username': 'logins',
  'account show username': 'people',
  'block username': 'people',
  'unblock username': 'people',
  'channel join channel': 'joinable',
  'encryption verify member': 'people',
  'encryption accept member': 'people',
};

const argumentKindsByName: Readonly<Record<string, Kind>> = {
  who: 'who',
  to: 'who',
  channel: 'groups',
  people: 'people',
  member: 'members',
  device: 'sessions',
  file: 'files',
  config: 'files',
};

const optionKinds: Readonly<Record<string, Kind>> = {
  '--as': 'logins',
  '--ca': 'files',
  '--data': 'files',
  '--dir': 'files',
  '--file': 'files',
  '--identity': 'files',
  '--to': 'files',
  '--revoke': 'sessions',
  '--again': 'outbox',
  '--in': 'who',
  '--from': 'people',
  '--drop': 'outbox',
};

/** The program's visible commands and options, for completion scripts. */
export function commandTree(program: Command): CommandNode {
  const help = program.createHelp();
  const globals = help.visibleOptions(program).map(optionNode);
  const node = (command: Command, parents: readonly string[]): CommandNode => {
    const names = command === program ? [] : [...parents, command.name()];
    const path = names.join(' ');
    const own = command === program ? [] : help.visibleOptions(command).map(optionNode);
    const last = command.registeredArguments.at(-1);
    const children = help.visibleCommands(command).map((child) => node(child, names));
    return {
      path,
      name: command.name(),
      description: command.description(),
      children,
      options: unique([...own, ...globals.filter(({ flags }) => path === '' || !flags.includes('-V'))]),
      args: command.registeredArguments.map((argument) => argumentKind(path, argument)),
      more: last?.variadic ? argumentKind(path, last) : undefined,
    };
  };
  return node(program, []);
}

/** The node and all below it. */
export function allNodes(node: CommandNode): readonly CommandNode[] {
  return [node, ...node.children.flatMap(allNodes)];
}

/** `help` is both an own and a global option, and is needed once. */
function unique(options: readonly OptionNode[]): readonly OptionNode[] {
  return options.filter(
    (one, i) => options.findIndex(({ flags }) => flags.join() === one.flags.join()) === i,
  );
}

function optionNode(option: Option): OptionNode {
  const { short, long, description, required, optional, argChoices } = option;
  const flags = [short, long].filter((flag) => flag !== undefined);
  const kind = argChoices ?? optionKinds[long ?? ''];
  return { flags, description, takesValue: required || optional, kind };
}

function argumentKind(path: string, argument: Argument): Kind {
  if (argument.argChoices) return argument.argChoices;
  return argumentKinds[`${path} ${argument.name()}`] ?? argumentKindsByName[argument.name()];
}
