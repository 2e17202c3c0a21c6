import type * as Ink from 'ink';

// The bundled program is CommonJS, which cannot require Ink (docs/development/design/dependencies.md#the-bundle).
export let Box: typeof Ink.Box;
export let Text: typeof Ink.Text;
export let render: typeof Ink.render;

/** Has to resolve before anything above is used. */
export async function loadInk(): Promise<void> {
  ({ Box, Text, render } = await import('ink'));
}
