import { urgentLimits } from '../../../model/content/urgent.js';
import type { PolicyEntry, StepEntry } from '../on-call-file/file-schema.js';
import { lengthText } from '../on-call-file/file-texts.js';
import { quoted } from './omissions.js';
import type { Party, SourcePolicy } from './source-setup.js';

const { maxSteps, maxStepSeconds, maxNames, maxPolicyRepeats, minRepeatAfterSeconds, maxRepeatAfterSeconds } =
  urgentLimits;

/** Undefined if no step is left. `nameOf`: undefined for a party that isn't imported. */
export function convertPolicy(
  {
    steps: given,
    repeats,
    repeatAfterSeconds,
  }: Pick<SourcePolicy, 'steps' | 'repeats' | 'repeatAfterSeconds'>,
  nameOf: (party: Party) => string | undefined,
  note: (text: string) => void,
): PolicyEntry | undefined {
  const byTime = new Map<number, { readonly notify: Set<string>; readonly next: Set<string> }>();
  const sorted = given.toSorted((a, b) => a.afterSeconds - b.afterSeconds);
  for (const { afterSeconds, party, isNext } of sorted) {
    const leaveOut = (why: string): void =>
      note(
        `It doesn't page ${party.kind === 'other' ? party.name : quoted(party.name)} after ${lengthText(afterSeconds)}, because ${why}.`,
      );
    const name = nameOf(party);
    const step = byTime.get(afterSeconds) ?? { notify: new Set<string>(), next: new Set<string>() };
    if (name === undefined)
      leaveOut(party.kind === 'person' ? 'the person has no account' : "that isn't imported");
    else if (afterSeconds > maxStepSeconds) leaveOut('the last step must be within a day');
    else if (!byTime.has(afterSeconds) && byTime.size === maxSteps)
      leaveOut(`a policy can have ${maxSteps} steps`);
    else if (step.notify.size + step.next.size === maxNames) leaveOut(`a step can have ${maxNames} names`);
    else {
      (isNext ? step.next : step.notify).add(name);
      byTime.set(afterSeconds, step);
    }
  }
  if (byTime.size === 0) return undefined;
  // Otherwise, an alert would page nobody while it waits for a step that is gone.
  const gap = Math.min(...byTime.keys()) - (sorted[0]?.afterSeconds ?? 0);
  if (gap > 0) note(`Its steps start ${lengthText(gap)} earlier, because its first step isn't imported.`);
  const steps = [...byTime].map(([seconds, { notify, next }]): StepEntry => ({
    after: lengthText(seconds - gap),
    ...(notify.size > 0 && { notify: [...notify] }),
    ...(next.size > 0 && { next_in: [...next] }),
  }));
  if (repeats === 0) return { steps };
  if (repeats > maxPolicyRepeats) note(`It repeats ${maxPolicyRepeats} times instead of ${repeats}.`);
  const wait = within(repeatAfterSeconds, minRepeatAfterSeconds, maxRepeatAfterSeconds, 'It repeats', note);
  return { steps, repeats: Math.min(repeats, maxPolicyRepeats), repeat_after: wait };
}

/** The nearest allowed duration, as the file writes it. `what`: the start of the note about a change. */
export function within(
  seconds: number,
  min: number,
  max: number,
  what: string,
  note: (text: string) => void,
): string {
  const text = lengthText(Math.min(Math.max(seconds, min), max));
  if (seconds < min || seconds > max) note(`${what} after ${text} instead of ${lengthText(seconds)}.`);
  return text;
}
