import type { Notice } from '../../model/notice.js';
import { printable } from './printable.js';

/** A notice in one line for a terminal. */
export function noticeText({ summary, title, step, message }: Notice): string {
  const place = [title, step && `step ${step}`].filter(Boolean).join(', ');
  const said = message && `${message.senderDeleted ? '(deleted account)' : message.sender}: ${message.text}`;
  return printable(`${summary}${place && ` (${place})`}.${said ? ` ${said.replace(/\s+/g, ' ')}` : ''}`);
}
