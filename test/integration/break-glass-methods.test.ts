import { expect, it } from 'vitest';
import { breakGlassMethods } from '../../src/server/auth/break-glass-methods.js';
import { routes } from '../../src/server/routes/routes.js';

const allowed = routes.map(({ method }) => method).filter(({ name }) => breakGlassMethods.has(name));

it('each name that a break-glass session may call means exactly one method', () => {
  expect(allowed.map(({ name }) => name).sort()).toEqual([...breakGlassMethods].sort());
});

it('a break-glass session only reads in the services that hold credentials', () => {
  const sensitive = /^(Account|Admin|Bot|BreakGlass|Import|Mail|Security|Session|SignIn)Service$/;
  const changes = allowed.filter(
    ({ parent, name }) => sensitive.test(parent.name) && !/^(Get|List)/.test(name),
  );
  expect(changes.map(({ name }) => name)).toEqual(['Logout']);
  for (const name of ['CreateInvitation', 'ListInvitations', 'SetRole', 'SetEscalationPolicy'])
    expect(breakGlassMethods).not.toContain(name);
});
