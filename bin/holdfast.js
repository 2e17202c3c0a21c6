#!/usr/bin/env node
import { subscribe } from 'node:diagnostics_channel';
import { existsSync, lstatSync, mkdirSync, statSync } from 'node:fs';
import module from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

// What asks for a password takes some time to load. Until then the terminal would show what is typed ahead.
const words = process.argv.slice(2).filter((word, i, all) => {
  return !word.startsWith('-') && !/^--(server|ca|as)$/.test(all[i - 1] ?? '');
});
const asks = /^(chat|login|account (create|password|delete|reset)|admin create)( |$)/.test(words.join(' '));
if (asks && process.stdin.isTTY) process.stdin.setRawMode(true);

// On Linux without /proc, Node.js only knows the name it was started by. Child processes without PATH need its path.
if (!isAbsolute(process.execPath)) {
  const folders = process.execPath.includes('/') ? ['.'] : (process.env.PATH ?? '').split(delimiter);
  const paths = folders.map((path) => resolve(path, process.execPath));
  process.execPath = paths.find((path) => existsSync(path) && statSync(path).isFile()) ?? process.execPath;
}

const folder = fileURLToPath(new URL('../dist/program/', import.meta.url));
if (!existsSync(join(folder, 'main.js'))) {
  const isClone = existsSync(new URL('../scripts/setup.js', import.meta.url));
  const reason = isClone
    ? 'This clone is not set up yet. Run npm start or npm run setup.'
    : 'This package does not contain the compiled program. Install it with --ignore-scripts=false, or run npm run setup before npm pack.';
  process.stderr.write(`holdfast: ${reason}\n`);
  process.exit(1);
}

// grpc-js cannot cancel an attempt to connect. One to a silent machine would keep a finished command alive for minutes.
/** @type {Set<import('node:net').Socket>} */
const connecting = new Set();
subscribe('net.client.socket', (message) => {
  const { socket } = /** @type {{ socket: import('node:net').Socket }} */ (message);
  const forget = () => connecting.delete(socket);
  connecting.add(socket.once('connect', forget).once('close', forget));
});

/** Node.js 22.8 and newer can cache compiled code. Another user could have planted code in its default folder. */
function cacheCompiledCode() {
  const user = process.getuid?.();
  if (!module.enableCompileCache || process.env.NODE_DISABLE_COMPILE_CACHE || user === undefined) return;
  const cache = join(tmpdir(), `holdfast-compile-cache-${user}`);
  try {
    mkdirSync(cache, { mode: 0o700, recursive: true });
    if (lstatSync(cache).uid === user) module.enableCompileCache(cache);
  } catch {
    // Without a cache, the program only starts more slowly.
  }
}

cacheCompiledCode();
const { main } = module.createRequire(import.meta.url)(join(folder, 'main.js'));
process.exitCode = await main(process.argv);
for (const socket of connecting) socket.destroy();
