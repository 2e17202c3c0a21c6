import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

it('provisions over HTTP with the token of "admin scim-token", and shows what has failed', async () => {
  const home = await temporaryFolder();
  const settings = { server_data: join(home, 'data') };
  const { address } = await startServer(settings);
  const config = join(home, 'config.json');
  await writeFile(config, JSON.stringify(settings));
  const shell = new CommandLine(home, address);
  const admin = async (...args: string[]) => shell.run(['admin', ...args, '--config', config]);
  const { token, url } = JSON.parse((await admin('scim-token', '--json')).out) as {
    token: string;
    url: string;
  };
  const post = async (body: string, bearer = token) => {
    const headers = {
      authorization: `Bearer ${bearer}`,
      'content-type': 'application/scim+json; charset=utf-8',
    };
    const response = await fetch(`${url}/Users`, { method: 'POST', headers, body });
    return {
      status: response.status,
      headers: response.headers,
      body: (await response.json()) as { id: string },
    };
  };
  const ann = JSON.stringify({ userName: 'ann@example.org' });

  expect((await post(ann, 'a guess')).status).toBe(401);
  expect((await admin('scim')).out).toMatch(/Last request +never\nLast error +none/);
  const created = await post(ann);
  expect([created.status, created.headers.get('location')]).toEqual([201, `${url}/Users/${created.body.id}`]);
  expect(created.headers.get('content-type')).toContain('application/scim+json');
  expect((await post(' '.repeat(1_048_577))).status).toBe(413);
  expect((await post('{')).body).toMatchObject({ status: '400', scimType: 'invalidSyntax' });
  expect((await admin('scim')).out).toContain('POST /Users: 400 The body must be a JSON object.');
  expect((await admin('scim-match', 'ben@example.org', 'benjamin')).out).toContain('a new account benjamin');

  // Only a change to the same person makes up for a failed one.
  const troubles = async () =>
    (JSON.parse((await admin('scim', '--json')).out) as { troubles: string[] }).troubles;
  const setActive = async (value: unknown) => {
    const body = JSON.stringify({ Operations: [{ op: 'replace', path: 'active', value }] });
    const headers = { authorization: `Bearer ${token}` };
    return (await fetch(`${url}/Users/${created.body.id}`, { method: 'PATCH', headers, body })).status;
  };
  const add = async (userName: string, active: unknown = true) =>
    (await post(JSON.stringify({ userName, active }))).status;
  expect([await setActive('no'), await add('cy@example.org'), await troubles()]).toEqual([
    400,
    201,
    ['failing'],
  ]);
  expect([await add('di@example.org', 'no'), await setActive(true), await troubles()]).toEqual([
    400,
    200,
    ['failing'],
  ]);
  expect([await add('di@example.org'), await troubles()]).toEqual([201, []]);

  expect((await admin('scim-token')).status).toBe(1);
  const next = (await admin('scim-token', '--replace')).out.trim();
  expect([(await post(ann)).status, (await post(ann, next)).status]).toEqual([401, 409]);
  await admin('scim-token', '--revoke');
  expect((await post(ann, next)).status).toBe(401);
  expect((await admin('scim')).out).toContain('replaced or revoked');
  expect((await admin('accounts')).out).toContain('ann');
  expect((await admin('audit')).out).toContain('scim.token-revoke');
});
