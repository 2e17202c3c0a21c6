import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ClusterNode, type NodeSetup } from '../../harness/cluster-node.js';
import { eventually } from '../../harness/deadline.js';
import { stateOf } from '../../harness/process-tree.js';
import { Program } from '../../harness/program.js';

const preload = fileURLToPath(new URL('clock-preload.js', import.meta.url));
/**
 * Makes password hashing cheap, because it would take much CPU time and is not tested here. The path is
 * relative to the compiled file.
 */
const cheapPasswords = fileURLToPath(
  new URL('../../../../../test/testkit/server/cheap-passwords.js', import.meta.url),
);

/** Number of repairs after which a node waits for its operator. */
const automaticRepairs = 3;

/** A node with a log file and a wall clock that can be changed. */
export class NodeProcess extends ClusterNode {
  /** How often the suite has damaged the node's folder. */
  damages = 0;
  readonly logPath: string;
  private readonly clockPath: string;

  constructor(setup: NodeSetup) {
    const logPath = join(setup.folder, 'log.jsonl');
    const clockPath = join(setup.folder, 'clock');
    super({
      ...setup,
      flags: [
        ...(setup.flags ?? []),
        ...(setup.host ? [] : ['--import', preload]),
        '--import',
        cheapPasswords,
      ],
      env: { ...setup.env, ROBUSTNESS_CLOCK: clockPath },
      onLog: (text) => appendFileSync(logPath, text),
      patience: 90_000,
    });
    this.logPath = logPath;
    this.clockPath = clockPath;
  }

  override async launch(): Promise<void> {
    this.setClock(0);
    await super.launch();
  }

  get isServing(): boolean {
    return this.pid !== 0 && this.output.includes('Ctrl-C');
  }

  /** Whether the node has logged this health condition since its start. */
  hasCondition(id: string): boolean {
    return this.log.includes(`"condition":"${id}"`);
  }

  /** Like `serving`, for a node that may have to be repaired first, also by its operator. `timeout`: in milliseconds. */
  async servingAfterRepair(timeout: number): Promise<void> {
    const isOver = () => this.pid === 0 || this.isServing;
    const needsOperator = () => this.damages > automaticRepairs && this.hasCondition('DISK_FAILING');
    await eventually(`${this.id} serves`, () => isOver() || needsOperator(), timeout);
    // The command refuses while other faults take the majority away.
    const request = async () =>
      this.command(['node', 'repair', this.configPath, '--node-id', this.id]).then(
        () => true,
        () => false,
      );
    await eventually(`${this.id} accepts "node repair"`, async () => isOver() || request(), timeout, 1_000);
    await eventually(`${this.id} serves`, isOver, timeout);
    await this.serving();
  }

  /** Like `pause`, and resolves once the processes have stopped. */
  async freeze(): Promise<number[]> {
    const pids = this.pause();
    await eventually(`${this.id} stands still`, () => pids.every((pid) => stateOf(pid) === 'T'));
    return pids;
  }

  /** Sets the difference between the node's wall clock and the right time, in milliseconds. On the test bed, use `host`. */
  setClock(offset: number): void {
    writeFileSync(this.clockPath, String(offset));
  }

  /** Replaces this node with a new one. Runs the command for operators on another node. */
  async replaceFrom(operator: NodeProcess): Promise<void> {
    await operator.command(['node', 'replace', operator.configPath, '--node-id', operator.id, this.id]);
  }

  /** Runs a command of the program on this node's machine. Throws if it fails. */
  async command(args: readonly string[]): Promise<void> {
    const { program, folder, wrapper = [] } = this.node;
    const env = { PATH: process.env.PATH, HOLDFAST_HOME: join(folder, 'home') };
    const command = new Program({
      name: args.join(' '),
      command: [...wrapper, process.execPath, program, ...args],
      env,
    });
    await command.launch();
    const status = await command.ended();
    if (status !== 0)
      throw new Error(`holdfast ${args.join(' ')} ended with ${status}: ${command.output}${command.log}`);
  }
}
