import { AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { SecurityService } from '../../src/api/holdfast/v1/security_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { tables } from '../../src/chat/tables/tables.js';
import { appCode } from '../../test/testkit/external/authenticator-app.js';
import { password, type Scenario } from '../stage/stage.js';
import { repeat } from './swarm.js';

/** A wrong two-factor code counts at most once, and a right one opens at most one session. */
export const signIns: Scenario = {
  name: 'sign-ins',
  weight: 6,
  async play(stage) {
    const { random } = stage;
    await stage.start();
    const ann = await stage.person('ann');
    const { secret = '', setup = '' } = (await ann.call(SecurityService.method.startCodes, {})).setup ?? {};
    const { recoveryCodes } = await ann.call(SecurityService.method.confirmCodes, {
      setup,
      code: appCode(secret, Date.now()),
    });
    stage.skip(31_000);
    const code = random.pick(['000000', '000000', appCode(secret, Date.now()), random.pick(recoveryCodes)]);
    const tokens: (string | undefined)[] = [];
    const signIn = async (node: number): Promise<void> => {
      const request = { username: 'ann', password, code, knowsSteps: true };
      tokens.push(
        (await stage.device().through(node).once(SessionService.method.login, request)).response?.token,
      );
    };
    const changeRole = async (): Promise<unknown> =>
      stage.operator.once(AdminService.method.setServiceRole, {
        username: 'ann',
        role: random.pick([ServiceRole.ADMINISTRATOR, ServiceRole.MEMBER]),
      });
    await stage.withFaults(
      async () =>
        Promise.all([
          repeat(stage, 5, 10, changeRole),
          ...[0, 1, 2].map(async (node) => repeat(stage, 1, 100, async () => signIn(node))),
        ]),
      200,
    );
    const factors = await readRow(stage.cluster.environment.data.frozen(), tables.factors.at(ann.accountId));
    const counted = factors?.record.wrongCodes.reduce((sum, { count }) => sum + count, 0) ?? 0;
    if (counted > tokens.length)
      stage.report('a wrong code counts twice', `${counted} for ${tokens.length} attempts`);
    if (tokens.filter(Boolean).length > 1) stage.report('one code opens two sessions', code);
  },
};
