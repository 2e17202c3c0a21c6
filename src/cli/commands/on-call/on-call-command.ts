import type { Command } from 'commander';
import { OnCallClient } from '../../../client/rpc/on-call-client.js';
import type { ExtensibleClient } from '../../../client/transport/failover.js';
import type { Time } from '../../../client/types.js';
import { withoutAt } from '../../arguments/typed-people.js';
import { asAdministrator, withServerOptions, type ServerOptions } from '../../session/admin-session.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';
import type { ZonedTimes } from './zoned-time.js';

/** `name`: the schedule. `rest`: the arguments after it. */
export type OnCallRequest<Options> = {
  readonly client: OnCallClient;
  /** For the clients of other services. */
  readonly connection: ExtensibleClient;
  readonly session: CliSession;
  readonly name: string;
  readonly rest: readonly string[];
  readonly options: Options;
};

/** A command below `oncall` whose first argument is a schedule. */
export function scheduleCommand(
  parent: Command,
  name: string,
  description: string,
  ...shown: readonly string[]
): Command {
  return withServerOptions(parent.command(name))
    .description(description)
    .argument('<name>', "the schedule's name, such as primary")
    .addHelpText('after', examples(...shown.map((line) => `holdfast oncall ${name} ${line}`)));
}

/** Acts as the person who is signed in, or as the operator if the options name a server on this machine. */
export function withOnCall<Options extends object>(
  work: (request: OnCallRequest<Options>) => Promise<void>,
): ReturnType<typeof act> {
  return act<Options & ServerOptions>(
    async (session, args, options) => {
      const [name = '', ...rest] = args;
      const workWith = async (connection: ExtensibleClient) =>
        work({
          client: OnCallClient.of(connection),
          connection,
          session,
          name: withoutAt(name),
          rest,
          options,
        });
      if (options.config === undefined && options.nodeId === undefined)
        await workWith((await session.loggedIn()).client);
      else await asAdministrator(async ({ client }) => workWith(client))(session, args, options);
    },
    // The first argument is no person, so similar usernames would be a wrong hint.
    () => undefined,
  );
}

export async function timesIn(timeZone: string, now: Time): Promise<ZonedTimes> {
  const { ZonedTimes } = await import('./zoned-time.js');
  return new ZonedTimes(timeZone, now);
}
