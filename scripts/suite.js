// Runs what is written in TypeScript beside the program: the robustness suite and the benchmark.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { provideBedTools } from './bed-tools.js';
import { provideEtcd } from './debian-tool.js';
import { fail, root, setUp, setUpSuite } from './setup.js';

/** `folder`: below the root, with a main.ts that takes the arguments of this program. */
export async function runSuite(folder) {
  setUp();
  setUpSuite(folder);
  const onBed = process.argv.some((word) =>
    /^--(hosts|delay|mutant)\b|\b(busy-sites|long-link|partial-failures|provider-faults|step-downs)\b/.test(
      word,
    ),
  );
  const tools = await Promise.all([provideEtcd(), onBed ? provideBedTools() : []]).catch((error) =>
    fail(error.message),
  );
  process.env.PATH = [...tools.flat().filter(Boolean), process.env.PATH].join(':');
  await import(pathToFileURL(join(root, '.setup', folder, 'js', folder, 'main.js')).href);
}
