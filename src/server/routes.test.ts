import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { DescFile, DescMethod, DescService } from '@bufbuild/protobuf';
import { expect, it, vi } from 'vitest';
import {
  breakGlassMethods,
  countedForBots,
  hearing,
  methodsOfScopes,
  onCallTokenMethods,
} from '../../test/testkit/server/expected-access.js';
import type { Chat } from '../features/create-chat.js';
import { botScopes } from '../model/bots.js';
import { allowsScope, noteReads, requireScope } from '../rpc/auth/bot-scopes.js';
import type { Rules } from '../rpc/policy.js';
import type { Route } from '../rpc/route.js';
import { joinRoutes } from '../node/routes/join-routes.js';
import { nodeRoutes, operatorRoutes, routes } from './routes.js';

async function exportsOf(path: string): Promise<unknown[]> {
  return Object.values((await import(path)) as Record<string, unknown>);
}

/** Reads the generated code, so that a service without any route is found, too. */
async function readServices(): Promise<DescService[]> {
  const api = join(import.meta.dirname, '../api/holdfast');
  const names = readdirSync(api, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('_pb.ts'),
  );
  const values = await Promise.all(names.map(async (name) => exportsOf(join(api, name))));
  return values.flat().flatMap((value) => (value as Partial<DescFile>).services ?? []);
}

const services = await readServices();
const nameOf = ({ parent, name }: Pick<DescMethod, 'parent' | 'name'>) => `${parent.name}.${name}`;
const declared = (some: readonly DescService[]) => some.flatMap(({ methods }) => methods.map(nameOf)).sort();
const routed = (list: readonly Route[]) => list.map(({ method }) => nameOf(method)).sort();
const namesOf = (test: (policy: Rules) => unknown) =>
  routes.flatMap(({ method, policy }) => (test(policy) ? method.name : [])).sort();
const operatorServices = [
  'Authority',
  'Backup',
  'Certificate',
  'JoinToken',
  'Leadership',
  'Maintenance',
  'Secret',
  'Support',
  'Upgrade',
];
const ofServices = (names: readonly string[]) =>
  declared(services.filter(({ name }) => names.includes(name.replace(/Service$/, ''))));

it('has exactly one route for each method of every service', () => {
  const all = new Set([...routes, ...nodeRoutes, ...joinRoutes, ...operatorRoutes]);
  expect(routed([...all])).toEqual(declared(services));
});

it('serves clients everything but the methods for nodes, joining machines and operators alone', () => {
  const hidden = ofServices([...operatorServices, 'Join', 'Node']);
  expect(routed(routes)).toEqual(declared(services).filter((name) => !hidden.includes(name)));
  expect(routed(nodeRoutes)).toEqual(ofServices(['Node']));
  expect(routed(joinRoutes)).toEqual(ofServices(['Join']));
});

it("offers only administration, teams, imports, the operators' services and the status on the operator socket", () => {
  const offered = ofServices([...operatorServices, 'Admin', 'BotAdmin', 'Import', 'ImportJob', 'Team']);
  const methods = [
    'ClusterService.GetStatus',
    'EncryptionService.SetEncryptionPolicy',
    ...[
      'ListSchedules',
      'GetSchedule',
      'PreviewSchedule',
      'GetOnCall',
      'CreateSchedule',
      'UpdateSchedule',
      'DeleteSchedule',
      'AddOverride',
      'RemoveOverride',
      'SwapShifts',
    ].map((name) => `OnCallService.${name}`),
    'OnCallReportService.GetOnCallReport',
    ...['GetMailServer', 'SetMailServer', 'RemoveMailServer'].map((name) => `MailServerService.${name}`),
    ...['GetPasswordReset', 'SetPasswordReset'].map((name) => `PasswordResetService.${name}`),
    ...['InviteByEmail', 'ListInvitees', 'ReadAddressList', 'RevokeEmailInvitation'].map(
      (name) => `EmailInvitationService.${name}`,
    ),
    ...['GetPaging', 'UpdatePaging'].map((name) => `ContactService.${name}`),
    ...['ListPagingProviders', 'SetPagingProvider', 'RemovePagingProvider'].map(
      (name) => `PagingProviderService.${name}`,
    ),
    ...['ListBreakGlass', 'SetBreakGlass'].map((name) => `BreakGlassService.${name}`),
    ...['CreateScimToken', 'GetScimStatus', 'MatchScimUser', 'RevokeScimToken'].map(
      (name) => `ScimService.${name}`,
    ),
    ...['ListDrillResults', 'ListDrills', 'SetDrillSchedule', 'StartDrill'].map(
      (name) => `DrillService.${name}`,
    ),
  ];
  expect(routed(operatorRoutes)).toEqual([...offered, ...methods].sort());
});

it.each(botScopes)('opens only the expected methods to bots with the scope %s', (scope) => {
  expect(namesOf((policy) => allowsScope(policy, scope))).toEqual([...methodsOfScopes[scope]].sort());
});

it("counts a bot's changes, and tells the loop guard of the messages that it reads", () => {
  const bot = { accountId: 'a', sessionId: 's', scope: 'manage' } as const;
  const reaches = (check: (chat: Chat, policy: Rules) => void) => (policy: Rules) => {
    const guard = vi.fn();
    if (policy.bots)
      check({ botGuard: { count: guard }, botReads: { note: guard } } as unknown as Chat, policy);
    return guard.mock.calls.length > 0;
  };
  expect(namesOf(reaches((chat, policy) => requireScope(chat, bot, policy)))).toEqual(
    [...countedForBots].sort(),
  );
  expect(namesOf(reaches((chat, policy) => noteReads(chat, bot, policy, {})))).toEqual([...hearing].sort());
});

it('opens only the expected methods to break-glass sessions', () => {
  expect(namesOf(({ breakGlass }) => breakGlass)).toEqual([...breakGlassMethods].sort());
});

it('opens only the expected methods to on-call tokens', () => {
  expect(namesOf(({ onCallTokens }) => onCallTokens)).toEqual([...onCallTokenMethods].sort());
});

it('a break-glass session only reads in the services that hold credentials', () => {
  const allowed = routes.filter(({ policy }) => policy.breakGlass).map(({ method }) => method);
  const sensitive =
    /^(Account|Admin|Bot|BreakGlass|Import|Mail|MailServer|PasswordReset|Security|Session|SignIn)Service$/;
  const changes = allowed.filter(
    ({ parent, name }) => sensitive.test(parent.name) && !/^(Get|List)/.test(name),
  );
  expect(changes.map(({ name }) => name)).toEqual(['Logout']);
  for (const closed of ['CreateInvitation', 'ListInvitations', 'SetRole', 'SetEscalationPolicy'])
    expect(allowed.map(({ name }) => name)).not.toContain(closed);
});
