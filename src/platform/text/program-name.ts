import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { packagePath } from '../package-path.js';
import { shellWord } from './shell-word.js';

const root = packagePath();
/** Larger files are no scripts that only start the program. */
const longestScript = 1_000;
let known: string | undefined;

/** What people type on this machine to start this program. */
export function programName(): string {
  known ??= nameOf(root, process.env.PATH ?? '');
  return known;
}

/** `holdfast` if that is on PATH; `npx holdfast` in a clone, or where npm has installed a package; or else a path. */
export function nameOf(folder: string, path: string): string {
  const program = join(folder, 'bin', 'holdfast.js');
  // Only a package with its own Node.js has it.
  const launcher = join(folder, 'bin', 'holdfast');
  const commands = existsSync(launcher) ? [launcher, program] : [program];
  // npm and npx add these folders for the programs that they start.
  const folders = path
    .split(delimiter)
    .filter((one) => one !== '' && !/[\\/]node_modules[\\/]\.bin$/.test(one));
  if (folders.some((one) => commands.some((command) => starts(join(one, 'holdfast'), command))))
    return 'holdfast';
  const isClone = existsSync(join(folder, 'scripts', 'setup.js'));
  return isClone || /[\\/]node_modules[\\/]/.test(folder)
    ? 'npx holdfast'
    : shellWord(commands[0] ?? program);
}

/** Whether a file is a link to the program, or a script that starts it, as that of the Debian package. */
function starts(file: string, program: string): boolean {
  try {
    if (realpathSync(file) === realpathSync(program)) return true;
    return statSync(file).size <= longestScript && readFileSync(file, 'utf8').includes(program);
  } catch {
    return false;
  }
}
