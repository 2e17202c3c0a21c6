// @ts-check
// Loaded before a release's program (node --import), so that it doesn't store the name of this machine.
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';

os.hostname = () => 'example';
syncBuiltinESMExports();
