import { afterEach, expect, it, vi } from 'vitest';
import { setRinging, withMicrophone } from './audio-session.js';

afterEach(() => void vi.unstubAllGlobals());

it('rings through the silent switch, except while a microphone opens or is open', async () => {
  const audioSession = { type: 'auto' };
  vi.stubGlobal('navigator', { audioSession });
  setRinging(true);
  expect(audioSession.type).toBe('playback');

  await expect(withMicrophone(async () => Promise.reject(new Error('refused')))).rejects.toThrow('refused');
  expect(audioSession.type).toBe('playback');

  const track = { readyState: 'live' };
  const opening = withMicrophone(async () => {
    expect(audioSession.type).toBe('auto');
    return Promise.resolve({ getTracks: () => [track] } as unknown as MediaStream);
  });
  await opening;
  setRinging(true);
  expect(audioSession.type).toBe('auto');

  track.readyState = 'ended';
  setRinging(true);
  expect(audioSession.type).toBe('playback');
  setRinging(false);
  expect(audioSession.type).toBe('auto');
});
