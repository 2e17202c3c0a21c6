// Makes a Debian package of the program. Node.js comes along, as Debian's own may be too old.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fetchNode } from './conda-node.js';
import { fail, root } from './setup.js';

/** A release with long support. */
const nodeVersion = '24';
/** Debian's names of processors. */
const architectures = { x64: 'amd64', arm64: 'arm64' };
const program = '/opt/holdfast/node/bin/node /opt/holdfast/bin/holdfast.js';

/** `program`: the folder with what goes to /opt/holdfast. Returns the package's path. */
export function debianArchive({ stage, assembled, out, run, version, description }) {
  const architecture = architectures[process.arch];
  if (architecture === undefined) fail(`there is no Debian package for ${process.arch}: leave out --deb`);
  const tree = join(stage, 'debian');
  const put = (path, content, mode = 0o644) => {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    writeFileSync(join(tree, path), content, { mode });
  };
  const ops = (name) => readFileSync(join(root, 'ops', name), 'utf8');
  const installed = join(tree, 'opt', 'holdfast');
  cpSync(assembled, installed, { recursive: true });
  try {
    fetchNode(nodeVersion, join(installed, 'node'));
  } catch (error) {
    fail(error.message);
  }
  for (const unit of ['holdfast.service', 'holdfast@.service']) {
    const text = ops(unit).replace('/usr/bin/env node /opt/holdfast/bin/holdfast.js', program);
    put(`usr/lib/systemd/system/${unit}`, text);
  }
  put('usr/bin/holdfast', `#!/bin/sh\nexec ${program} "$@"\n`, 0o755);
  const copyright = [
    'Copyright: the authors of Holdfast.',
    'Licence: Apache License 2.0, see /usr/share/common-licenses/Apache-2.0.',
    'Licences of what comes along stand beside it under /opt/holdfast.',
  ];
  put('usr/share/doc/holdfast/copyright', `${copyright.join('\n')}\n`);
  for (const script of ['postinst', 'prerm', 'postrm'])
    put(`DEBIAN/${script}`, ops(`debian/${script}`), 0o755);
  const control = {
    Package: 'holdfast',
    Version: version,
    Architecture: architecture,
    Maintainer: 'Holdfast <holdfast@localhost>',
    Section: 'net',
    Priority: 'optional',
    'Installed-Size': run('du', ['-sk', tree]).split('\t')[0],
    Depends: 'libc6 (>= 2.28), passwd',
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
