import { resolve } from 'node:path';
import { packagePath } from '../../platform/package-path.js';
import { programName } from '../../platform/text/program-name.js';
import { shellWord } from '../../platform/text/shell-word.js';

const program = packagePath('bin/holdfast.js');

/**
 * Returns a shell command that backs up the data of a server with this configuration. `name`: what starts the program
 * here.
 */
export function backupCommand(
  { configPath, nodeId }: { readonly configPath: string | undefined; readonly nodeId: string | undefined },
  name: string = programName(),
): string {
  // npx works only in some folders.
  const words = [
    name === 'holdfast' ? name : shellWord(program),
    'backup',
    'holdfast-$(date +%F-%H%M).backup',
  ];
  if (configPath !== undefined) words.push(shellWord(resolve(configPath)));
  if (nodeId !== undefined) words.push('--node-id', shellWord(nodeId));
  // Without a configuration file, the data is in the folder where the server was started.
  const enterFolder = configPath === undefined ? `cd ${shellWord(process.cwd())} && ` : '';
  return `${enterFolder}${words.join(' ')}`;
}
