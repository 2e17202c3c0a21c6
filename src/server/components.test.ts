import { expect, it } from 'vitest';
import { Components, together } from './components.js';

function recorded(steps: string[], name: string) {
  const step = (verb: string) => () => void steps.push(`${verb} ${name}`);
  return { open: step('open'), start: step('start'), close: step('close') };
}

it('opens and starts in order, and closes once in reverse', async () => {
  const steps: string[] = [];
  const components = new Components([recorded(steps, 'store'), recorded(steps, 'ports')]);
  await components.open();
  await components.start();
  await Promise.all([components.close(), components.close()]);
  expect(steps.join(', ')).toBe('open store, open ports, start store, start ports, close ports, close store');
});

it('closes during a start, which ends before the close does', async () => {
  const steps: string[] = [];
  let fail: (error: Error) => void = () => undefined;
  const waiting = new Promise<void>((_, reject) => (fail = reject));
  const store = { start: async () => waiting, close: () => fail(new Error('closed')) };
  const components = new Components([store, recorded(steps, 'chat')]);
  const started = components.start().catch(() => steps.push('start failed'));
  await components.close();
  await started;
  expect(steps).toEqual(['close chat', 'start failed']);
});

it('closes components together that wait for each other', async () => {
  const steps: string[] = [];
  let endStreams: () => void = () => undefined;
  const streams = new Promise<void>((resolve) => (endStreams = resolve));
  const ports = { close: async () => streams.then(() => void steps.push('close ports')) };
  await new Components([recorded(steps, 'store'), together(ports, { close: endStreams })]).close();
  expect(steps).toEqual(['close ports', 'close store']);
});

it('starts nothing that it has closed, and closes the rest after a failure', async () => {
  const steps: string[] = [];
  let finish: () => void = () => undefined;
  const slow = {
    start: async () => new Promise<void>((resolve) => (finish = resolve)),
    close: () => finish(),
  };
  const broken = { close: async () => Promise.reject(new Error('stuck')) };
  const components = new Components([slow, recorded(steps, 'chat'), broken]);
  const started = components.start();
  await expect(components.close()).rejects.toThrow('stuck');
  await started;
  expect(steps).toEqual(['close chat']);
});
