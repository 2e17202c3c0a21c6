import { expect, it } from 'vitest';
import { fallbackName } from '../../../../src/model/content/fallback.js';
import { legacyFileKind } from '../../../../src/model/content/legacy.js';
import { recordedVoice } from './recorded-voice.js';

it('has the length and the shape of a recording, also in its name', () => {
  const voice = recordedVoice(59.7, [0, 0.5]);
  const waveform = Array.from({ length: 36 }, (_, i) => (i < 18 ? 0 : 255));
  expect(voice).toEqual({ type: 'voice', seconds: 60, waveform });
  expect(fallbackName(voice, 'audio/mp4')).toBe(`Voice message 1m00s ${'▁'.repeat(18)}${'█'.repeat(18)}.m4a`);
});

it.each([
  [0, 'video/webm', 9, true],
  [0, 'application/pdf', 9, false],
  [3, 'audio/webm', 5e6, false],
  [59_000, 'audio/webm', 1e8, false],
  [900, 'audio/webm', 15e6, true],
])('%i seconds of %s in %i bytes are recognised by their name: %s', (seconds, type, size, isVoice) => {
  const voice = recordedVoice(seconds, []);
  expect(voice.seconds).toBeGreaterThan(0);
  expect(legacyFileKind({ name: fallbackName(voice, type), type, size })).toEqual(
    isVoice ? voice : undefined,
  );
});
