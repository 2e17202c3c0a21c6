import { isGreen, uncertainAlert, startOf, type Reading, type ToolRequest } from './tool-request.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';

const colors = ['#DD0000', '#36A64F'];

/** Gatus puts `short`, which belongs to fields, on the card itself. Its title is the same for all endpoints. */
export function gatusAlert({ card }: ToolRequest): Reading {
  if (!card.has('short') || !colors.includes(card.text('color'))) return undefined;
  const resolved = isGreen(card);
  // The first line has the endpoint in bold. The alert's description follows.
  const [first = '', ...description] = startOf(card, 'text').split('\n');
  const endpoint = first.slice(first.indexOf('*') + 1, Math.max(0, first.lastIndexOf('*')));
  if (endpoint === '') return resolved ? { event: singleAlert(`gatus ${first}`, true) } : {};
  return uncertainAlert(`gatus ${endpoint}\n${description.join('\n')}`, resolved);
}
