import { assert, expect } from 'vitest';
import { connect, refusalOf } from '../client/api-client.js';
import { joinSurely } from '../client/patient-client.js';
import { untilAvailable } from '../client/until-available.js';

type Node = { readonly address: string; kill(): Promise<unknown>; start(): Promise<unknown> };
type Item = { readonly id: string; readonly names: readonly string[] };

/** What `admin rotate-secrets --json` prints. */
export type RotationJson = Readonly<Record<'replaced' | 'remaining', readonly Item[]>>;

/**
 * Runs `rotate` while the last of three nodes is down, and starts that node again. Checks that each node refuses what the
 * old link secret has signed, and accepts what the new one signs.
 */
export async function rotateWithoutLastNode(
  nodes: readonly Node[],
  rotate: () => Promise<string>,
): Promise<RotationJson> {
  const clients = nodes.map(({ address }) => connect(address));
  const [[first], last] = [clients, nodes.at(-1)];
  assert(first && last);
  const person = await joinSurely(first, 'rotator');
  const sign = async () => (await untilAvailable(async () => first.security.startCodes({}, person))).setup;
  // Only with a right signature is the code looked at.
  const verdicts = async (signed: Awaited<ReturnType<typeof sign>>, at = clients) =>
    Promise.all(
      at.map(async ({ security }) => {
        const request = { setup: signed?.setup ?? '', code: '' };
        const refusal = await refusalOf(untilAvailable(async () => security.confirmCodes(request, person)));
        return refusal.split(' ').at(-1);
      }),
    );
  const old = await sign();
  expect(await verdicts(old)).toEqual(Array(3).fill('CODE_WRONG'));

  await last.kill();
  await sign();
  const report = JSON.parse(await rotate()) as RotationJson;
  expect(report.replaced.map(({ id }) => id).slice(0, 2)).toEqual(['node_secrets', 'link_secret']);
  expect(await verdicts(old, clients.slice(0, 2))).toEqual(Array(2).fill('SETUP_TOO_OLD'));

  await last.start();
  expect(await verdicts(old)).toEqual(Array(3).fill('SETUP_TOO_OLD'));
  expect(await verdicts(await sign())).toEqual(Array(3).fill('CODE_WRONG'));
  return report;
}
