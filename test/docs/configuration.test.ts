import { readFileSync, readdirSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { render, sections } from '../../scripts/docs/tables/configuration.js';

it('the manual has one table for each section of the configuration', () => {
  const manual = readdirSync('docs/admin')
    .map((name) => readFileSync(`docs/admin/${name}`, 'utf8'))
    .join('\n');
  const shown = [...manual.matchAll(/<!-- generated: configuration (?:(\S+) )?-->/g)].map(
    ([, path = '']) => path,
  );
  expect(shown.sort()).toEqual([...sections.keys()].sort());
});

it('refuses a key without a description', () => {
  sections.set('new', { token_file: z.string() });
  onTestFinished(() => void sections.delete('new'));
  expect(() => render('new')).toThrow('the key new.token_file has no description');
});
