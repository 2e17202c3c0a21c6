import { expect, it } from 'vitest';
import type { FileInfo } from '../../../chat/context/types.js';
import { fileHeaders } from './file-headers.js';

const headersOf = (type: string, save = false) =>
  fileHeaders({ id: 'a', name: 'report.pdf', type, size: 1 } as FileInfo, save);

it('shows a PDF without a sandbox, and still without scripts, forms or a guessed type', () => {
  expect(headersOf('application/pdf')).toMatchObject({
    'content-type': 'application/pdf',
    'x-content-type-options': 'nosniff',
    'content-security-policy':
      "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'",
  });
});

it.each([
  ['application/pdf', true],
  ['text/html', false],
  ['image/svg+xml', false],
  ['text/plain', false],
])('keeps %s in a sandbox (saved: %s)', (type, save) => {
  expect(headersOf(type, save)['content-security-policy']).toBe("default-src 'none'; sandbox");
});
