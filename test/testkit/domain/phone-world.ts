import { expect } from 'vitest';
import type { Caller } from '../../../src/chat/context/types.js';
import { operator } from './admin.js';
import { FakeProviders } from './fake-providers.js';
import { startPaging } from './paging-world.js';

/** The channel of `startPaging`, in which Cat and Dan get texts. So does Eve, who isn't a member. */
export async function startPhones(
  options: Omit<NonNullable<Parameters<typeof startPaging>[0]>, 'paging'> = {},
) {
  const providers = new FakeProviders();
  const all = await startPaging({ ...options, paging: providers });
  const { chat, clock, cat, dan } = all;
  const eve = await all.join('eve');
  await chat.pagingAdmin.update(operator, { withText: true });
  const phones = new Map<string, string>();
  for (const [name, person] of Object.entries<Caller>({ cat, dan, eve })) {
    const address = `+1555010012${phones.size}`;
    phones.set(address, name);
    const id = await chat.contactMethods.add(person, { kind: 'sms', address, delaySeconds: 0 });
    await chat.contactMethods.verify(person, id, providers.lastCode);
  }
  /** The people who have got a text, in order. */
  const texted = () => providers.pages.map(({ address }) => phones.get(address)).join();
  /** Creates the schedule `primary` with hourly turns. The first one begins now. */
  const rotate = async (...people: string[]) => {
    clock.now = Math.ceil(clock.now / 3_600_000) * 3_600_000;
    const layer = {
      people,
      start: new Date(clock.now).toISOString().slice(0, 16),
      turnHours: 1,
      restrictions: [],
    };
    await chat.onCall.schedules.create(operator, {
      name: 'primary',
      timeZone: 'UTC',
      layers: [layer],
      owners: [],
    });
  };
  /** Moves the clock, and waits for the texts. */
  const expectTexts = async (seconds: number, names: string) => {
    await all.settle(seconds);
    await expect.poll(texted).toBe(names);
  };
  return { ...all, providers, eve, texted, rotate, expectTexts };
}
