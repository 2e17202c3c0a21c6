import { maxLevel, type Voice } from '../../../../src/model/content/file-kind.js';

const barCount = 36;

/** The length and the waveform of a recording. `levels`: any number of measurements from 0 to 1. */
export function recordedVoice(seconds: number, levels: readonly number[]): Voice {
  const means = Array.from({ length: barCount }, (_, i) => {
    const from = Math.floor((i * levels.length) / barCount);
    const part = levels.slice(from, Math.max(from + 1, Math.floor(((i + 1) * levels.length) / barCount)));
    return part.reduce((sum, level) => sum + level, 0) / Math.max(1, part.length);
  });
  // Quiet speakers fill the height as well, but noise in a silent room does not.
  const loudest = Math.max(0.2, ...means);
  const waveform = means.map((mean) => Math.round((mean / loudest) * maxLevel));
  return { type: 'voice', seconds: Math.max(1, Math.round(seconds)), waveform };
}
