import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

type Failure = { readonly message: string; readonly stack?: string | undefined };

/** Adds a few lines for each failure to a file, so that the end of a long log names what failed in an earlier run. */
export class FailureList implements Reporter {
  constructor(private readonly path: string) {}

  onTestModuleEnd(module: TestModule): void {
    const file = relative('', module.moduleId);
    for (const suite of [module, ...module.children.allSuites()]) this.add(file, suite.errors());
    for (const test of module.children.allTests('failed'))
      this.add(`${file} > ${test.fullName}`, test.result().errors ?? []);
  }

  onTestRunEnd(_modules: readonly TestModule[], unhandled: readonly Failure[]): void {
    this.add('outside the tests', unhandled);
  }

  /** A later failure, such as one of the cleanup, can be the one that names the cause. */
  private add(where: string, failures: readonly Failure[]): void {
    const lines = failures.slice(0, 3).map(({ message, stack = '' }) => {
      const place = /\S+\.test\.ts:\d+/.exec(stack)?.[0] ?? '';
      return `  ${message.slice(0, 400)} ${place}\n`;
    });
    if (lines.length > 0) appendFileSync(this.path, `FAILED ${where}\n${lines.join('')}`);
  }
}
