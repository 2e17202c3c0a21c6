import { expect, it } from 'vitest';
import { pageLinks, withoutLinkLines } from './page-links.js';

it('puts the runbook first, and lists each label once', () => {
  const text = `[Source](https://p.example/1) · [Source](https://p.example/2) https://a.example https://b.example
ann@example.org [Mail](mailto:ann@example.org) [Runbook](https://wiki.example/disk)`;
  expect(pageLinks({ text }).map(({ label, href }) => [label, href])).toEqual([
    ['Runbook', 'https://wiki.example/disk'],
    ['Source', 'https://p.example/1'],
  ]);
});

it('offers no script, no label that names another site, and nothing from a message that may be forged', () => {
  const text = '[Runbook](javascript:alert(1)) [https://bank.example](https://evil.example/)';
  expect(pageLinks({ text })).toEqual([{ href: 'https://evil.example/', host: 'evil.example', label: '' }]);
  expect(pageLinks({ text, encryption: 'untrusted' })).toEqual([]);
});

it('leaves out lines that have only links', () => {
  const text = 'See [this](https://a.example)\n[Runbook](https://a.example) · https://b.example\nDisk 98%';
  expect(withoutLinkLines(text.split('\n'))).toEqual(['See [this](https://a.example)', 'Disk 98%']);
});
