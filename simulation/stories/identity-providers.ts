import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { AccountState, AdminService, ServiceRole } from '../../src/api/holdfast/v1/admin_pb.js';
import { BreakGlassService } from '../../src/api/holdfast/v1/break_glass_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { ScimService } from '../../src/api/holdfast/v1/scim_pb.js';
import { SignInService } from '../../src/api/holdfast/v1/sign_in_pb.js';
import { TeamService } from '../../src/api/holdfast/v1/team_pb.js';
import { publicUrl } from '../cluster/simulated-node.js';
import { MockOrganization } from '../mocks/mock-organization.js';
import type { Person } from '../stage/person.js';
import { password, type Scenario, type Stage } from '../stage/stage.js';
import { isSignedIn, logged, managedAccount, memberNames } from './account-checks.js';

const { beginLink, beginSignIn, finishLink, finishSignIn, listLinks, listSignInWays, removeLink } =
  SignInService.method;

const begin = { provider: 'work', pageOrigin: publicUrl };
const granted = { isAdmin: true, isInChannel: true, isInTeam: true };
const withdrawn = { isAdmin: false, isInChannel: false, isInTeam: false };

export const identityStories: readonly Scenario[] = [
  {
    name: 'oidc-sign-in',
    async play(stage) {
      const { people, grants } = await startWith(stage, 'oidc');
      const ben = await stage.withFaults(async () => signInAtProvider(stage));
      stage.expect(
        'the person is signed in to one account',
        [await isSignedIn(ben), await logged(stage, 'account.newcomer')],
        [true, 1],
      );
      stage.expect("the provider's groups apply", await grants(), granted);
      people.set('ben', []);
      await signInAtProvider(stage);
      stage.expect('the provider can withdraw all its grants', await grants(), withdrawn);
    },
  },
  {
    name: 'oidc-link',
    async play(stage) {
      const { people, grants } = await startWith(stage, 'oidc');
      people.set('ben', []);
      const ben = await stage.person('ben');
      await stage.withFaults(async () => {
        while ((await ben.call(listLinks, {})).links.length === 0)
          await ben.attempt(finishLink, await visitProvider(stage, await ben.call(beginLink, begin)));
      });
      people.set('ben', ['staff']);
      stage.expect(
        'the provider leads to the linked account',
        (await signInAtProvider(stage)).accountId,
        ben.accountId,
      );
      const [link] = (await ben.call(listLinks, {})).links;
      await stage.withFaults(async () => ben.call(removeLink, { id: link?.id ?? '' }));
      stage.expect("the provider's grants go with the link", await grants(), withdrawn);
    },
  },
  {
    name: 'oidc-logout',
    async play(stage) {
      await startWith(stage, 'oidc');
      const ben = await signInAtProvider(stage);
      await stage.withFaults(async () =>
        stage.web({ url: '/sign-in/notice/work', body: 'logout_token=ben' }),
      );
      stage.expect("the provider's logout suspends the person", await isSuspended(stage, ben), true);
    },
  },
  {
    name: 'oidc-leaver',
    jobs: ['oidc_sessions'],
    async play(stage) {
      const { people } = await startWith(stage, 'oidc');
      const ben = await signInAtProvider(stage);
      people.clear();
      await stage.withFaults(async () => rounds(stage, 2));
      await rounds(stage, 3);
      await stage.eventually('a leaver is suspended', async () => isSuspended(stage, ben), true);
      await signInAtProvider(stage);
      stage.expect(
        'a sign-in ends the suspension',
        (await managedAccount(stage, 'ben'))?.suspension,
        undefined,
      );
    },
  },
  {
    name: 'oidc-removed-from-group',
    jobs: ['oidc_sessions'],
    async play(stage) {
      const { people, admits, grants } = await startWith(stage, 'oidc');
      admits.push('staff');
      const ben = await signInAtProvider(stage);
      people.set('ben', []);
      await stage.withFaults(async () => rounds(stage, 5));
      await rounds(stage, 8);
      await stage.eventually('the person is suspended', async () => isSuspended(stage, ben), true);
      stage.expect("the provider's grants are gone", await grants(), withdrawn);
    },
  },
  {
    name: 'ldap-removed-from-group',
    jobs: ['ldap_accounts'],
    async play(stage) {
      const { people, grants } = await startWith(stage, 'ldap');
      await stage.signIn('ben');
      people.set('ben', []);
      await stage.withFaults(async () => rounds(stage, 2));
      await rounds(stage, 5);
      await stage.eventually("the directory's grants are gone", grants, withdrawn);
    },
  },
  {
    name: 'ldap-sign-in',
    async play(stage) {
      const { people } = await startWith(stage, 'ldap');
      people.set('ben', []);
      const ben = await stage.withFaults(async () => stage.signIn('ben'));
      stage.expect('the person has one account', (await stage.signIn('ben')).accountId, ben.accountId);
      stage.expect('the session works', await isSignedIn(ben), true);
    },
  },
  {
    name: 'ldap-link',
    async play(stage) {
      const { people } = await startWith(stage, 'ldap');
      const local = await stage.person('benedict');
      people.set('ben', []);
      const request = { username: 'ben', password };
      await stage.withFaults(async () => local.attempt(AccountService.method.connectDirectory, request));
      const { accountId } = await stage.signIn('ben');
      stage.expect('the directory leads to the linked account', accountId, local.accountId);
    },
  },
  {
    name: 'ldap-leaver',
    jobs: ['ldap_accounts'],
    async play(stage) {
      const { people } = await startWith(stage, 'ldap');
      people.set('ben', []);
      const ben = await stage.signIn('ben');
      const state = async (): Promise<unknown[]> => [
        (await managedAccount(stage, 'ben'))?.state,
        await isSignedIn(ben),
      ];
      people.clear();
      await stage.withFaults(async () => rounds(stage, 2));
      await rounds(stage, 5);
      stage.expect('a leaver is disabled', await state(), [AccountState.DISABLED, false]);
      people.set('ben', []);
      await stage.withFaults(async () => rounds(stage, 1));
      await rounds(stage, 1);
      stage.expect('a person who returns is enabled', await state(), [AccountState.ACTIVE, false]);
    },
  },
  {
    name: 'provider-outage',
    jobs: ['provider_probes'],
    async play(stage) {
      const organization = new MockOrganization();
      const voters = (): Promise<Set<string>> =>
        Promise.resolve(new Set(stage.cluster.nodes.map(({ name }) => name)));
      await stage.start(({ name }) => ({
        directory: organization,
        outages: { electorate: { nodeId: name, voters } },
      }));
      const ben = await stage.signIn('ben');
      await stage.operator.call(BreakGlassService.method.setBreakGlass, { username: 'ben', named: true });
      for (const isDown of [true, false]) {
        organization.isDown = isDown;
        await stage.withFaults(async () => rounds(stage, 1));
        await stage.eventually(
          'emergency access is offered only during an outage',
          async () => (await ben.call(listSignInWays, {})).breakGlass,
          isDown,
        );
      }
    },
  },
  {
    name: 'scim-provisioning',
    async play(stage) {
      const scim = await startScim(stage);
      await stage.withFaults(async () => {
        await scim('POST', 'Users', { userName: 'ben@example.org' });
        const id = (await managedAccount(stage, 'ben'))?.account?.id;
        await scim('PUT', `Users/${id}`, { userName: 'ben@example.org', displayName: 'Ben' });
        await scim('POST', 'Groups', { displayName: 'staff', members: [{ value: id }] });
      });
      const { users, groups } = await stage.operator.call(ScimService.method.getScimStatus, {});
      stage.expect('there is one user and one group', [users, groups], [1, 1]);
      stage.expect(
        "the provider's change reaches the profile",
        (await managedAccount(stage, 'ben'))?.account?.displayName,
        'Ben',
      );
      stage.expect('the person is in the team', await isInTeam(await stage.person('ann')), true);
    },
  },
  {
    name: 'scim-removal',
    async play(stage) {
      const scim = await startScim(stage);
      await scim('POST', 'Users', { userName: 'ben@example.org' });
      const { link } = await stage.operator.call(AdminService.method.createResetLink, { username: 'ben' });
      await stage.device().call(AccountService.method.resetPassword, { code: link, newPassword: password });
      const ben = await stage.signIn('ben');
      await scim('POST', 'Groups', { displayName: 'staff', members: [{ value: ben.accountId }] });
      await stage.withFaults(async () => scim('DELETE', `Users/${ben.accountId}`, {}));
      stage.expect(
        'a removed person is disabled',
        [(await managedAccount(stage, 'ben'))?.state, await isSignedIn(ben)],
        [AccountState.DISABLED, false],
      );
      stage.expect('a removed person leaves the team', await isInTeam(await stage.person('ann')), false);
    },
  },
];

/** Creates the channel and the team of the organization's rules. `grants`: reads what Ben has of them. */
async function startWith(stage: Stage, source: 'oidc' | 'ldap') {
  const { people, admits, provider, directory } = new MockOrganization();
  await stage.start(() =>
    source === 'ldap'
      ? { directory: { directory } }
      : { signIn: { providers: [provider], passwords: 'everybody' } },
  );
  const ann = await stage.owner('ann');
  const { conversation } = await ann.call(ConversationService.method.createGroup, {
    title: 'Ops',
    handle: 'ops',
    clientGroupId: crypto.randomUUID(),
  });
  await ann.call(TeamService.method.createTeam, { name: 'staff' });
  const grants = async (): Promise<typeof granted> => ({
    isAdmin: (await managedAccount(stage, 'ben'))?.role === ServiceRole.ADMINISTRATOR,
    isInChannel: (await memberNames(ann, conversation?.id ?? '')).includes('ben'),
    isInTeam: await isInTeam(ann),
  });
  return { people, admits, grants };
}

/** Returns a function that sends a provider's request. */
async function startScim(stage: Stage) {
  await stage.start();
  const { token, url } = await stage.operator.call(ScimService.method.createScimToken, {});
  return async (method: string, path: string, body: object) =>
    stage.web({ method, url: `${url}/${path}`, headers: { authorization: `Bearer ${token}` }, body });
}

/** Each step works only once, so Ben starts over after an interruption. */
async function signInAtProvider(stage: Stage): Promise<Person> {
  const browser = stage.device('ben');
  for (let attempts = 0; attempts < 3; attempts += 1) {
    const proof = await visitProvider(stage, await browser.call(beginSignIn, begin));
    const login = (await browser.attempt(finishSignIn, proof)).response?.login;
    if (login) return stage.device('ben', login.token, login.account?.id);
  }
  throw new Error('a sign-in through the provider never works');
}

async function visitProvider(stage: Stage, { ticket, url }: { ticket: string; url: string }) {
  const { head } = await stage.web({
    method: 'GET',
    url: `/sign-in/back/work${new URL(url).search}&code=ben`,
  });
  return { ticket, code: /signed-in\/(\S+)/.exec(head)?.[1] ?? '' };
}

/** Lets the jobs run that check the provider or the directory. */
async function rounds(stage: Stage, count: number): Promise<void> {
  for (let round = 0; round < count; round += 1) {
    stage.skip(15_000);
    await stage.wait(300);
  }
}

async function isSuspended(stage: Stage, person: Person): Promise<boolean> {
  return (
    (await managedAccount(stage, person.username))?.suspension !== undefined && !(await isSignedIn(person))
  );
}

async function isInTeam(reader: Person): Promise<boolean> {
  const { team } = await reader.call(TeamService.method.getTeam, { name: 'staff' });
  return team?.members.some(({ username }) => username === 'ben') ?? false;
}
