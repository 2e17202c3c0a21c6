// @ts-check
// WebKitGTK with its WebDriver server, and an X server for it, because it has no headless mode.
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fontConfiguration, librariesUnder, provide, unpackPackages, wrap } from '../debian-tool.js';

/**
 * Resolves to the folders to put in front of PATH. Throws like provideStrace.
 * @returns {Promise<unknown[]>}
 */
export function provideWebKit() {
  return Promise.all([
    provide('WebKitWebDriver', installWebKit, '--help'),
    provide('Xvfb', installXvfb, '-help'),
  ]);
}

/** @param {string} folder */
async function installWebKit(folder) {
  const packages = ['webkit2gtk-driver', 'libwebkit2gtk-4.1-0', 'fonts-dejavu-core'];
  const files = String(await unpackPackages(folder, packages, { dependencies: true }));
  const lib = readdirSync(join(files, 'usr/lib'))
    .map((name) => `/usr/lib/${name}`)
    .find((path) => existsSync(join(files, path, 'webkit2gtk-4.1/MiniBrowser')));
  if (lib === undefined) throw new Error('the packages have no MiniBrowser');
  makeRelative(join(files, lib, 'libwebkit2gtk-4.1.so.0'), `${lib}/webkit2gtk-4.1`);
  const fonts = join(folder, 'fonts.conf');
  writeFileSync(fonts, fontConfiguration(files));
  // A dependency is unpacked only if the machine doesn't have it.
  const inBoth = (/** @type {string} */ path) => `${join(files, path)}:${path}`;
  wrapInUsr(join(folder, 'bin/MiniBrowser'), files, `..${lib}/webkit2gtk-4.1/MiniBrowser`, {
    FONTCONFIG_FILE: fonts,
    GST_PLUGIN_SYSTEM_PATH: inBoth(`${lib}/gstreamer-1.0`),
    LIBGL_DRIVERS_PATH: inBoth(`${lib}/dri`),
    XDG_DATA_DIRS: inBoth('/usr/share'),
    __EGL_VENDOR_LIBRARY_DIRS: inBoth('/usr/share/glvnd/egl_vendor.d'),
  });
  wrap(join(folder, 'bin/WebKitWebDriver'), join(files, 'usr/bin/WebKitWebDriver'), librariesUnder(files));
}

/** @param {string} folder */
async function installXvfb(folder) {
  const packages = ['xvfb', 'x11-xkb-utils', 'xkb-data'];
  const files = String(await unpackPackages(folder, packages, { dependencies: true }));
  // The folder of xkbcomp.
  makeRelative(join(files, 'usr/bin/Xvfb'), '/usr/bin\0');
  wrapInUsr(join(folder, 'bin/Xvfb'), files, 'bin/Xvfb -xkbdir "$PWD/share/X11/xkb"');
}

/**
 * Both programs start helpers from a fixed path in /usr, and have no option to change it. This replaces the path with a
 * relative one of the same length.
 * @param {string} binary
 * @param {string} path
 */
function makeRelative(binary, path) {
  const bytes = readFileSync(binary, 'latin1');
  if (!bytes.includes(path)) throw new Error(`${binary} doesn't contain ${JSON.stringify(path)}`);
  writeFileSync(binary, bytes.replaceAll(path, path.replace('/usr', '././')), 'latin1');
}

/**
 * As `wrap`, for a shell command that runs in the unpacked /usr.
 * @param {string} path
 * @param {string} files
 * @param {string} command
 * @param {Record<string, string>} environment
 */
function wrapInUsr(path, files, command, environment = {}) {
  const script = join(files, 'usr', basename(path));
  writeFileSync(script, `#!/bin/sh\ncd "$(dirname "$0")" && exec ${command} "$@"\n`, { mode: 0o755 });
  wrap(path, script, librariesUnder(files), environment);
}
