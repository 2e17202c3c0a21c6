import { isGreen, uncertainAlert, type Reading, type ToolRequest } from './tool-request.js';

/** Healthchecks links each card to its check. It sends no reminders, so "down" after "down" means that "up" was lost. */
export function healthchecksAlert({ card }: ToolRequest): Reading {
  const [, check] = /\/cloaked\/([\da-f]{40})\/$/.exec(card.text('title_link')) ?? [];
  if (check === undefined) return undefined;
  return uncertainAlert(`healthchecks ${check}`, isGreen(card));
}
