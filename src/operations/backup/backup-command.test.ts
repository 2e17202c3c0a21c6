import { expect, it } from 'vitest';
import { backupCommand } from './backup-command.js';

it('is what a person can type in any folder of this machine', () => {
  const server = { configPath: '/etc/holdfast/config.json', nodeId: 'node1' };
  expect(backupCommand(server, 'holdfast')).toMatch(
    /^holdfast backup holdfast-\$\(date \+%F-%H%M\)\.backup \/etc\/holdfast\/config\.json --node-id node1$/,
  );
  expect(backupCommand(server, 'npx holdfast')).toMatch(/^\/.*\/bin\/holdfast\.js backup /);
});
