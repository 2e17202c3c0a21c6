import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { DescFile, DescMethod, DescService } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import type { Route } from '../rpc/route.js';
import { nodeRoutes } from './node/routes.js';
import { operatorRoutes, routes } from './routes.js';

async function exportsOf(path: string): Promise<unknown[]> {
  return Object.values((await import(path)) as Record<string, unknown>);
}

/** Reads the generated code, so that a service without any route is found, too. */
async function readServices(): Promise<DescService[]> {
  const api = join(import.meta.dirname, '../../api/holdfast');
  const names = readdirSync(api, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('_pb.ts'),
  );
  const values = await Promise.all(names.map(async (name) => exportsOf(join(api, name))));
  return values.flat().flatMap((value) => (value as Partial<DescFile>).services ?? []);
}

const services = await readServices();
const folderOf = ({ file }: DescService) => basename(file.name).replaceAll('_', '-');
const nameOf = ({ parent, name }: Pick<DescMethod, 'parent' | 'name'>) => `${parent.name}.${name}`;
const declared = (some: readonly DescService[]) => some.flatMap(({ methods }) => methods.map(nameOf)).sort();
const routed = (list: readonly Route[]) => list.map(({ method }) => nameOf(method)).sort();

it('has exactly one route for each method of every service, but none for joining', () => {
  const served = services.filter(
    ({ name }) =>
      ![
        'AuthorityService',
        'BackupService',
        'CertificateService',
        'JoinService',
        'JoinTokenService',
        'SecretService',
      ].includes(name),
  );
  expect(routed([...routes, ...nodeRoutes])).toEqual(declared(served));
});

it.each(services)('lists the methods of $name, and no others, in its folder', async (service) => {
  const lists = await exportsOf(join(import.meta.dirname, folderOf(service), 'routes.ts'));
  expect((lists as Route[][]).map(routed)).toEqual([declared([service])]);
});

it('offers only administration, teams, imports, the authority, backups, certificates, join tokens, secrets and the status on the operator socket', () => {
  const offered = services.filter(({ name }) =>
    [
      'AdminService',
      'BotAdminService',
      'AuthorityService',
      'BackupService',
      'CertificateService',
      'ImportService',
      'SecretService',
      'TeamService',
      'JoinTokenService',
    ].includes(name),
  );
  const methods = [
    'ClusterService.GetStatus',
    ...['ListBreakGlass', 'SetBreakGlass'].map((name) => `BreakGlassService.${name}`),
    ...['ListDrillResults', 'ListDrills', 'SetDrillSchedule', 'StartDrill'].map(
      (name) => `DrillService.${name}`,
    ),
  ];
  expect(routed(operatorRoutes)).toEqual([...declared(offered), ...methods].sort());
});
