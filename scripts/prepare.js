// What npm runs before and after it packs this program, and after it has installed a clone's dependencies: compiles what has changed.
// A package has no scripts for npm: newer versions warn of each that has.
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { compile, fail, root, setUp } from './setup.js';

const event = process.env.npm_lifecycle_event;
const manifest = join(root, 'package.json');
const kept = join(root, '.setup', 'package.json');
/** Where npm packs what it installs from a git URL; nothing needs to be put back there. */
const isTemporary = /[\\/]_cacache[\\/]tmp[\\/]/.test(root);

function isWritable() {
  try {
    accessSync(root, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function leaveOutScripts() {
  const text = readFileSync(manifest, 'utf8');
  mkdirSync(join(root, '.setup'), { recursive: true });
  writeFileSync(kept, text);
  const content = JSON.parse(text);
  for (const name of ['prepare', 'prepack', 'postpack']) delete content.scripts[name];
  writeFileSync(manifest, `${JSON.stringify(content, undefined, 2)}\n`);
}

if (event === 'postpack') {
  renameSync(kept, manifest);
} else if (isTemporary && process.env.npm_config_global === 'true') {
  // npm passes --global on to the installation that only prepares the clone. The program would become a link to this folder,
  // which npm deletes (pacote, lib/git.js).
  const { version } = JSON.parse(readFileSync(manifest, 'utf8'));
  fail(
    `npm cannot install Holdfast globally from a git URL. Run npm pack GIT-URL, then npm install --global ./holdfast-${version}.tgz`,
  );
} else if (isWritable()) {
  // npm leaves them out when it is told to omit them.
  const tools = ['typescript', 'vite', 'rolldown'];
  const missing = tools.find((name) => !existsSync(join(root, 'node_modules', name)));
  if (missing === undefined) compile();
  else if (event === 'prepack') setUp();
  else
    process.stderr.write(
      `holdfast: skipped the build because ${missing} is not installed. Run npm run setup.\n`,
    );
  if (event === 'prepack' || isTemporary) leaveOutScripts();
} else if (!existsSync(join(root, 'dist', 'program', 'main.js'))) {
  // `npx` prepares a clone, too, whoever it belongs to.
  fail('this clone has not been set up yet. Ask its owner to run npm run setup.');
}
