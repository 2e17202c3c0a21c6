import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { routes } from '../../src/server/routes.js';
import { openApi, operationOf, violations } from '../testkit/client/openapi.js';
import { pages } from './project-files.js';

const sections = pages
  .filter((page) => page.startsWith('docs/api/reference/'))
  .flatMap((page) => readFileSync(page, 'utf8').split(/^### /m));
const sectionOf = (title: string) => sections.find((section) => section.startsWith(`${title}\n`));

it('OpenAPI has exactly the public unary routes', () => {
  const unary = routes.filter(({ kind }) => kind === 'unary');
  expect(Object.keys(openApi.paths).sort()).toEqual(
    unary.map(({ method }) => `/${method.parent.typeName}/${method.name}`).sort(),
  );
});

it('the reference has every public method, and names the streams', () => {
  for (const { kind, method } of routes) {
    const title = `${method.parent.name}.${method.name}`;
    expect(sectionOf(title)?.search(/^Request:/m), title).toBeGreaterThan(0);
    expect(/^\*\*\w+ stream/m.test(sectionOf(title) ?? ''), title).toBe(kind !== 'unary');
    if (kind !== 'unary') expect(openApi.info.description).toContain(title);
  }
});

it("both have the protos' comments and the scopes of bots", () => {
  expect(sectionOf('ReminderService.SetReminder')).toContain(
    '`remind_time` (Timestamp): Within the next year',
  );
  expect(operationOf('ReminderService/SetReminder').description).toContain('Sets or moves the reminder');
  expect(sectionOf('MessageService.SendMessage')).toContain('Bot scopes: `write`, `manage`.');
  expect(operationOf('MessageService/SendMessage')['x-bot-scopes']).toEqual(['write', 'manage']);
  expect(operationOf('AdminService/AddAccount')['x-bot-scopes']).toEqual([]);
});

it('schemas follow the JSON mapping of proto3', () => {
  const { requestBody } = operationOf('ReminderService/SetReminder');
  expect(violations(requestBody, { seq: '1', remindTime: '2030-01-01T00:00:00Z' })).toEqual([]);
  for (const wrong of [{ seq: 1 }, { seq: '-1' }, { remindTime: 'soon' }, { unknown: true }])
    expect(violations(requestBody, wrong)).not.toEqual([]);
});
