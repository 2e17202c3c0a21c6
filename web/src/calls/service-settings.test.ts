import { Code, ConnectError } from '@connectrpc/connect';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { CallSignalClient } from '../../../src/client/rpc/call-signal-client.js';
import { ServiceSettings } from './service-settings.js';

function failing(code: Code) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ask = vi.fn<CallSignalClient['settings']>().mockRejectedValue(new ConnectError('no', code));
  const settings = new ServiceSettings({ settings: ask }, () => undefined);
  settings.setOnline(true);
  return { ask, settings };
}

it('asks again with growing pauses, and only while there is a connection', async () => {
  const { ask, settings } = failing(Code.Unavailable);
  await vi.advanceTimersByTimeAsync(6_999);
  expect(ask).toHaveBeenCalledTimes(3);
  settings.setOnline(false);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(ask).toHaveBeenCalledTimes(3);
  ask.mockResolvedValue({ enabled: true, iceServers: [], relayOnly: false });
  settings.setOnline(true);
  await vi.advanceTimersByTimeAsync(0);
  expect(settings.current.enabled).toBe(true);
});
