import { checkPromises } from '../../robustness/checker/check.js';
import { Findings } from '../../robustness/checker/violation.js';
import { AdminCaller } from '../../robustness/clients/admin-caller.js';
import { Caller } from '../../robustness/clients/caller.js';
import { ChangeCaller } from '../../robustness/clients/change-caller.js';
import { Connections } from '../../robustness/clients/connections.js';
import { Crowd } from '../../robustness/clients/crowd.js';
import { GroupCaller } from '../../robustness/clients/group-caller.js';
import { Planner } from '../../robustness/clients/planner.js';
import { Recorder } from '../../robustness/clients/recorder.js';
import { HistoryWriter } from '../../robustness/history/history-writer.js';
import { History } from '../../robustness/history/history.js';
import type { HistoryRecord } from '../../robustness/history/record.js';
import { enableAll } from '../../robustness/run/administration.js';
import { openChanging, postLast, readChanging } from '../../robustness/run/changing.js';
import { readEverything, sendLast } from '../../robustness/run/final-reads.js';
import { createGroups, readGroups, sendLastToGroups } from '../../robustness/run/groups.js';
import { createPeople, logInAll } from '../../robustness/run/people.js';
import { Threading } from '../../robustness/run/threading.js';
import { AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { RouteChannel } from '../cluster/route-channel.js';
import { routeTransport } from '../cluster/route-transport.js';
import type { Scenario } from '../stage/stage.js';

/** The robustness suite's clients, judged by its checker. */
export const crowd: Scenario = {
  name: 'crowd',
  async play(stage) {
    const { random, cluster } = stage;
    const { size: nodes } = cluster;
    await stage.start();
    const records: HistoryRecord[] = [];
    const history = new HistoryWriter(records);
    const note = (text: string): number => history.add({ type: 'note', note: text });
    const addresses = cluster.nodes.map(({ index }) => {
      const channel = (): RouteChannel => new RouteChannel(cluster, index, 'crowd');
      return {
        address: `node:${index + 1}`,
        webAddress: '',
        inProcess: { channel, transport: () => routeTransport(channel()) },
      };
    });
    const recorder = new Recorder('run', history, new Connections(addresses, () => ['unary'], random));
    const caller = new Caller('run', recorder);
    const callers = { groups: new GroupCaller('run', recorder), changes: new ChangeCaller('run', recorder) };
    const [people, editors, talkers, staff] = await Promise.all([
      createPeople(caller, 'p', 4),
      createPeople(caller, 'e', 3),
      createPeople(caller, 't', 3),
      createPeople(caller, 's', 3),
    ]);
    const [owner, subject, scheduler] = staff;
    if (!owner || !subject || !scheduler) throw new Error('there is no staff');
    await stage.operator.call(AdminService.method.setServiceRole, {
      username: owner.username,
      role: ServiceRole.OWNER,
    });
    const [logins, editorLogins] = [await logInAll(caller, people), await logInAll(caller, editors)];
    const [ownerLogin, schedulerLogin] = (await logInAll(caller, [owner, scheduler])).values();
    if (!ownerLogin || !schedulerLogin) throw new Error('the staff has no sessions');
    const groups = await createGroups(callers.groups, logins);
    const changing = await openChanging(callers, editorLogins);
    const clients = new Crowd({
      name: 'clients',
      history,
      random,
      addresses,
      transports: ['unary'],
      libraryTransport: 'unary',
      people,
      visitors: 1,
      groups,
      editors: editors.map((one) => ({
        ...one,
        conversations: changing.filter((of) => of.people.includes(one.username)).map(({ id }) => id),
      })),
      owner,
      subject,
      pause: random.pick([50, 200]),
    });
    note('calls');
    const threading = await Threading.start(
      recorder,
      await logInAll(caller, talkers),
      random.fork('threads'),
    );
    const planner = new Planner(recorder, scheduler.username, schedulerLogin, random.fork('plans'));
    planner.start();
    clients.start();
    await stage.withFaults(async () => stage.wait(6_000), 1_000);
    note('healed');
    await Promise.all([clients.calm(), threading.end(), planner.end()]);
    note('calm');
    await enableAll(new AdminCaller('run', recorder), ownerLogin, [subject]);
    const missing = await clients.finish({
      conversations: await sendLast(caller, logins),
      groups: await sendLastToGroups(callers.groups, logins, groups),
      changing: await postLast(callers.changes, editorLogins, changing),
    });
    stage.expect('each stream gets the last message (G5)', missing, []);
    note('final reads');
    await readEverything(caller, logins, nodes);
    await readGroups(callers.groups, logins, { groups, nodes });
    await readChanging(callers.changes, editorLogins, { conversations: changing, nodes });
    stage.expect('threads can be read (G12)', await threading.readEverything(), []);
    stage.expect('scheduled messages are sent', await planner.lookAtEverything(), []);
    note('end');
    const findings = new Findings();
    checkPromises(new History(records), nodes, findings);
    for (const { promise, kind, what } of findings.all) stage.report(`${promise}: ${kind}`, what);
  },
};
