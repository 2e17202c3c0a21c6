import type { AdminCaller } from '../clients/admin-caller.js';
import type { Login } from '../clients/caller.js';
import type { NodeProcess } from '../cluster/node-process.js';
import { untilOk, type Identity } from './people.js';

/** On a busy machine, the command may fail because of a timeout. */
const tries = 5;

/** Makes somebody an owner of the service, with the command for operators. */
export async function makeOwner(node: NodeProcess, username: string): Promise<void> {
  const command = ['admin', 'role', username, 'owner', '--config', node.configPath, '--node-id', node.id];
  for (let left = tries - 1; ; left -= 1) {
    try {
      return await node.command(command);
    } catch (error) {
      if (left === 0) throw error;
    }
  }
}

/** Enables these accounts again, so that everybody can find them. */
export async function enableAll(
  caller: AdminCaller,
  owner: Login,
  people: readonly Identity[],
): Promise<void> {
  for (const { username } of people) await untilOk(async (way) => caller.enable(way, owner, username));
}
