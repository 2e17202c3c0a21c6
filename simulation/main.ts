// `npm run simulate` (docs/development/simulation.md).
import './world/replace-globals.js';
import { errorMessage } from '../src/platform/text/error-message.js';
import { parseOptions, usage, type Options } from './options.js';
import { search } from './search.js';

const print = (line: string): void => void process.stdout.write(`${line}\n`);
// During a run, a closed pipe would count as a finding.
process.stdout.on('error', () => process.exit(1));

let options: Options;
try {
  options = parseOptions(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n\n${usage}\n`);
  process.exit(2);
}
if (options.help) print(usage);
else process.exitCode = (await search(options, print)) ? 0 : 1;
