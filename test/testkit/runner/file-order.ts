import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Slowest first. The first pattern that matches counts. */
const bySlowness = [
  /^test\/(browser\/(urgent|writing|reading|groups|phone)|integration\/(authorisation|encryption)|cli\/outbox)\./,
  /^(simulation\/seeds|test\/(releases\/releases|round-trips\/round-trips|backup-and-export\/faults))\./,
  /^test\/(browser|cli)\//,
  /^test\/(integration|scheduled-backups|terminal|backup-and-export)\//,
  /^test\//,
  /./,
];

/** Starts slow test files first, so that all workers end together. Files that need a process of their own precede them. */
export class FileOrder extends BaseSequencer {
  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project, moduleId }: TestSpecification): number =>
      project.config.isolate
        ? -1
        : bySlowness.findIndex((pattern) => pattern.test(relative(this.ctx.config.root, moduleId)));
    return Promise.resolve(specifications.toSorted((a, b) => rank(a) - rank(b)));
  }
}
