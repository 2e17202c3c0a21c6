import { setMaxListeners } from 'node:events';
import { createElement } from 'react';
import { printable } from '../client/display-text/printable.js';
import type { Key } from './input/key-parser.js';
import { Keyboard } from './input/keyboard.js';
import { shortcut } from './input/shortcut.js';
import type { Logins } from './login/logins.js';
import { loadInk, render } from './render/ink.js';
import { Screen } from './render/screen.js';
import { Root } from './views/views.js';
import { App, type AppDependencies } from './workspace/app.js';

export type TerminalDependencies = {
  readonly logins: Logins;
  readonly input: NodeJS.ReadStream;
  readonly output: NodeJS.WriteStream;
  readonly errorOutput: NodeJS.WriteStream;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly runnerFor?: AppDependencies['runnerFor'];
};

/** Milliseconds after which a suspended program would have stopped. */
const stopDelay = 200;

const signals = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129 } as const;

/**
 * Runs the full-screen client until the person quits. Returns the exit status. Restores the terminal in any case.
 * Throws StateError, and unexpected errors.
 */
export async function runTerminal({
  logins,
  input,
  output,
  errorOutput,
  env,
  runnerFor,
}: TerminalDependencies): Promise<number> {
  // Each running call listens to the model's signal. Node.js 20 warns of more than ten, across the screen.
  setMaxListeners(0);
  await loadInk();
  let leave: (status: number) => void = () => undefined;
  let fail: (error: unknown) => void = () => undefined;
  const left = new Promise<number>((resolve, reject) => {
    leave = resolve;
    fail = reject;
  });
  // An error can happen before anything waits for this promise.
  left.catch(() => undefined);

  const screen = new Screen(output, errorOutput);
  const app = new App({
    logins,
    runnerFor,
    size: () => screen,
    quit: () => leave(0),
    ring: () => screen.ring(),
  });
  const keyboard = new Keyboard(input, {
    onKey: (key: Key) => {
      const name = shortcut(key);
      if (name === 'ctrl+c') leave(0);
      else if (name === 'ctrl+l') screen.repaint();
      else if (name === 'ctrl+z') suspend();
      else if (name === 'focusI' || name === 'focusO') app.workspace?.onFocus(name === 'focusI');
      else app.onKey(key);
    },
    onGone: () => leave(signals.SIGHUP),
  });

  const resized = () => {
    screen.repaint();
    app.redraw();
  };
  let stopping: NodeJS.Timeout | undefined;
  const suspend = () => {
    keyboard.close();
    screen.leave();
    // The shell waits for all processes that it started, including npx.
    process.kill(0, 'SIGTSTP');
    // Without a shell that could continue the program, the kernel does not stop it, and no SIGCONT follows.
    clearTimeout(stopping);
    stopping = setTimeout(resume, stopDelay);
  };
  const resume = () => {
    clearTimeout(stopping);
    screen.enter();
    keyboard.open();
    resized();
  };

  const handlers = Object.entries(signals).map(([name, status]) => [name, () => leave(status)] as const);
  for (const [name, handler] of handlers) process.on(name, handler);
  process.on('SIGCONT', resume).on('uncaughtException', fail);
  output.on('resize', resized);

  await app.start();
  screen.enter();
  keyboard.open();
  const hasColors = (env.NO_COLOR ?? '') === '';
  const view = createElement(Root, { app, hasColors, placeCursor: (place) => screen.placeCursor(place) });
  // Ink writes complete frames, and the screen finds the changes.
  const options = {
    stdout: screen.frames,
    stdin: input,
    debug: true,
    exitOnCtrlC: false,
    patchConsole: false,
  };
  const ink = render(view, options);
  ink.waitUntilExit().catch(fail);
  let status: number | undefined;
  try {
    status = await left;
    return status;
  } finally {
    clearTimeout(stopping);
    process.off('SIGCONT', resume);
    keyboard.close();
    screen.leave();
    ink.unmount();
    output.off('resize', resized);
    process.off('uncaughtException', fail);
    // From here on, a signal ends the program at once.
    for (const [name, handler] of handlers) process.off(name, handler);
    const { waiting, changes, lostEdits } = await app.close();
    // After a signal, the terminal may be gone.
    if (status === 0) {
      if (waiting > 0) errorOutput.write(`${waitingLine(waiting)}\n`);
      if (changes > 0) errorOutput.write(`${changesLine}\n`);
      for (const text of lostEdits) errorOutput.write(`${lostEditLine}\n${printable(text, true)}\n`);
    }
  }
}

const changesLine =
  'Some edits, deletions or reactions haven\'t been saved yet. Run "holdfast chat" again to save them, or run "holdfast outbox" to see them.';
const lostEditLine = "Your edit couldn't be saved to the outbox. Here is its text:";

function waitingLine(count: number): string {
  const [what, them] = count === 1 ? ['1 message has', 'it'] : [`${count} messages have`, 'them'];
  return `${what} not been sent yet. Run "holdfast chat" again to send ${them}.`;
}
