import { expect, it } from 'vitest';
import { legacyFileKind } from './legacy.js';
import { soleKind } from './sole-kind.js';

const file = { name: 'Sticker 3fa9c1d2.webp', type: 'image/webp', size: 9_000, width: 512, height: 300 };
const kindOf = (...files: (typeof file)[]) =>
  soleKind({ withoutText: true, files: files.map((one) => ({ kind: legacyFileKind(one) })) });

it('takes only a small picture with the name of a sticker, alone in its message, for a sticker', () => {
  expect(kindOf(file)).toEqual({ type: 'sticker', id: '3fa9c1d2' });
  const others = [{ name: 'Sticker.webp' }, { type: 'image/svg+xml' }, { height: 513 }, { size: 5_000_000 }];
  expect(others.filter((other) => kindOf({ ...file, ...other }))).toEqual([]);
  expect(kindOf(file, file) ?? kindOf() ?? soleKind({ files: [{ kind: kindOf(file) }] })).toBeUndefined();
});
