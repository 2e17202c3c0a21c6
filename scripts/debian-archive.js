// Makes a Debian package of the program. Node.js comes along, as Debian's own may be too old.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { noticesFile } from './release/inventory.js';
import { installedProgram as program, requiredGlibc, units } from './release/own-node.js';
import { fail } from './setup.js';

/** Debian's names of processors. */
const architectures = { x64: 'amd64', arm64: 'arm64' };

/** `assembled`: the folder with what goes to /opt/holdfast, including Node.js. Returns the package's path. */
export function debianArchive({ stage, assembled, out, run, version, description }) {
  const architecture = architectures[process.arch];
  if (architecture === undefined) fail(`there is no Debian package for ${process.arch}: leave out --deb`);
  const tree = join(stage, 'debian');
  const put = (path, content, mode = 0o644) => {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    writeFileSync(join(tree, path), content, { mode });
  };
  const ops = (name) => readFileSync(join(assembled, 'ops', name), 'utf8');
  const installed = join(tree, 'opt', 'holdfast');
  cpSync(assembled, installed, { recursive: true });
  for (const unit of units) put(`usr/lib/systemd/system/${unit}`, ops(unit));
  put('usr/bin/holdfast', `#!/bin/sh\nexec ${program} "$@"\n`, 0o755);
  const copyright = [
    'Copyright: the authors of Holdfast.',
    'License: Apache License 2.0, see /usr/share/common-licenses/Apache-2.0.',
    `The licenses of the included software are in /opt/holdfast/${noticesFile}.`,
  ];
  put('usr/share/doc/holdfast/copyright', `${copyright.join('\n')}\n`);
  for (const script of ['preinst', 'postinst', 'prerm', 'postrm'])
    put(`DEBIAN/${script}`, ops(`debian/${script}`), 0o755);
  const control = {
    Package: 'holdfast',
    Version: version,
    Architecture: architecture,
    Maintainer: 'Holdfast <holdfast@localhost>',
    Section: 'net',
    Priority: 'optional',
    'Installed-Size': run('du', ['-sk', tree]).split('\t')[0],
    Depends: `libc6 (>= ${requiredGlibc(installed)}), passwd`,
    // Reads photos of iPhones.
    Recommends: 'libheif-examples, libheif-plugin-libde265',
    Description: `${description.replace(/^A /, '')}\n One program: server, page and command line, with Node.js and etcd.`,
  };
  const lines = Object.entries(control).map(([key, value]) => `${key}: ${value}\n`);
  put('DEBIAN/control', lines.join(''));
  const file = join(out, `holdfast_${version}_${architecture}.deb`);
  run('dpkg-deb', ['--root-owner-group', '--build', tree, file]);
  return file;
}
