import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { connect, join, login, refusalOf } from '../testkit/client/api-client.js';
import { failDisk } from '../testkit/server/failing-disk.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const target = { case: 'username' as const, value: 'ann' };

it('ends with a status and a reason when LMDB cannot go on, and has all that was acknowledged afterwards', async () => {
  const folder = await temporaryFolder();
  const server = await ServerProcess.start(folder);
  const client = connect(server.address);
  const ann = await join(client, 'ann');
  const acknowledged: string[] = [];
  // Each commit ends with a write of LMDB's meta page. After any other write that has failed LMDB goes on.
  await failDisk(server.pid, 'pwrite64', '2+2');
  const ended = server.ended();
  const state = { running: true };
  void ended.then(() => (state.running = false));
  for (let number = 0; state.running; number += 1) {
    const text = String(number);
    const send = client.messages.sendMessage({ target, text, clientMessageId: text }, ann);
    if ((await refusalOf(send)) === 'not refused') acknowledged.push(text);
  }
  expect(await ended).toBe(1);
  expect(server.log).toMatch(/^holdfast: the server can no longer write to .* \(.*Input\/output error/m);
  const again = connect((await ServerProcess.start(folder)).address);
  const request = { target, afterSeq: 0n, pageSize: 200 };
  const { messages } = await again.messages.listMessages(request, await login(again, 'ann'));
  expect(messages.map(({ text }) => text)).toEqual(expect.arrayContaining(acknowledged));
});

it('can end while a thread hangs, which process.exit would wait for', async () => {
  const pipe = joinPath(await temporaryFolder(), 'pipe');
  execFileSync('mkfifo', [pipe]);
  const compiled = new URL('../../dist/process/force-exit.js', import.meta.url).href;
  // Nobody ever writes to it: a thread of the pool waits in open(2).
  const script = `
    import { open, stat } from 'node:fs';
    import { forceExit } from '${compiled}';
    process.on('SIGTERM', () => undefined);
    open('${pipe}', 'r', () => undefined);
    stat('.', () => forceExit('SIGTERM'));
  `;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script]);
  expect(await once(child, 'exit')).toEqual([null, 'SIGTERM']);
});
