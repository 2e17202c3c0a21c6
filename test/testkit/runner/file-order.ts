import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Seconds that files usually take on two cores: the first pattern that matches. */
const usual: readonly (readonly [RegExp, number])[] = [
  [
    /^test\/(cluster-faults\/(killed-nodes|suite)|hosts\/operations-guide|browser\/(calls|urgent|account|administration|encrypted-conversations))\./,
    70,
  ],
  [
    /^test\/(integration\/(authorisation|encryption)|cli\/(json|outbox)|releases\/releases|round-trips\/round-trips|backup-and-export\/faults)\./,
    50,
  ],
  [/^test\/(cluster-faults|etcd-supervisor|cli|hosts)\//, 30],
  [/^test\/(browser|integration|etcd-store|scheduled-backups|terminal|backup-and-export)\//, 15],
  [/^test\//, 4],
  [/./, 1],
];

export type TimedFile = {
  readonly seconds: number;
  /** Keeps a core busy alone: such files run one after the other, beside the others. */
  readonly demanding: boolean;
};

/**
 * Orders files for `workers` processes, each of which takes the next file when it is done with one. One of them is to have
 * the demanding files, the others the rest, and all are to end at the same time: long files come first.
 */
export function inTurn<File extends TimedFile>(files: readonly File[], workers: number): File[] {
  const ends = Array.from({ length: workers }, () => 0);
  const longestFirst = files.toSorted((a, b) => b.seconds - a.seconds);
  const place = (file: File, worker: number) => {
    const start = ends[worker] ?? 0;
    ends[worker] = start + file.seconds;
    return { file, start };
  };
  const placed = [
    ...longestFirst.filter(({ demanding }) => demanding).map((file) => place(file, 0)),
    ...longestFirst
      .filter(({ demanding }) => !demanding)
      .map((file) => place(file, ends.indexOf(Math.min(...ends)))),
  ];
  return placed.sort((a, b) => a.start - b.start).map(({ file }) => file);
}

/** The order in which vitest starts test files. Files that need a process of their own come first. */
export class FileOrder extends BaseSequencer {
  /** Of files that keep a core busy alone. */
  static demanding = /^test\/(cluster-faults\/|hosts\/operations-guide)/;

  override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
    const workers = Math.max(1, ...specifications.map(({ project }) => project.config.maxWorkers));
    const files = specifications.map((specification) => {
      const path = relative(this.ctx.config.root, specification.moduleId);
      return {
        specification,
        alone: specification.project.config.isolate,
        demanding: FileOrder.demanding.test(path),
        seconds: usual.find(([pattern]) => pattern.test(path))?.[1] ?? 1,
      };
    });
    const [alone, together] = [files.filter((file) => file.alone), files.filter((file) => !file.alone)];
    return Promise.resolve(
      [...alone, ...inTurn(together, workers)].map(({ specification }) => specification),
    );
  }
}
