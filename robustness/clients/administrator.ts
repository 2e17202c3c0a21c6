import type { GivenRole } from '../history/admin-record.js';
import type { Random } from '../random.js';
import type { AdminCaller } from './admin-caller.js';
import type { Caller, Login } from './caller.js';
import { HeldStream } from './held-stream.js';
import type { NodeChoice } from './node-choice.js';
import type { Recorder } from './recorder.js';

const weights = { use: 6, manage: 4, role: 4, disable: 3 };

/** Milliseconds for which the sessions of a disabled account are tried on all nodes. */
const probing = 1_600;
/** Milliseconds after which a stream that should have ended is closed. */
const patience = 8_000;

type Identity = { readonly username: string; readonly password: string };

export type AdministratorParts = {
  readonly caller: Caller;
  readonly admin: AdminCaller;
  readonly recorder: Recorder;
  /** An owner of the service. */
  readonly owner: Identity;
  /** The account that is changed. Nobody else disables it or changes its role. */
  readonly subject: Identity;
  readonly nodes: NodeChoice;
  readonly random: Random;
};

/**
 * Plays two people: an owner of the service who disables, enables and changes the role of somebody, and the
 * affected person, who tries to continue.
 */
export class Administrator {
  private owner: Login | undefined;
  private subject: Login | undefined;
  private stream: HeldStream | undefined;
  /** The last role that the subject was given. */
  private role: GivenRole = 'member';
  /**
   * When the subject was disabled, from `performance.now`; undefined if it was enabled since, or never
   * disabled.
   */
  private disabledAt: number | undefined;

  constructor(private readonly parts: AdministratorParts) {}

  async act(): Promise<void> {
    this.owner ??= await this.logIn(this.parts.owner);
    if (!this.owner) return;
    if (this.disabledAt !== undefined) return this.whileDisabled(this.owner, this.disabledAt);
    this.subject ??= await this.logIn(this.parts.subject);
    // The subject may be disabled by a call with an unknown outcome.
    if (!this.subject) return this.enable(this.owner);
    return this.choose(this.owner, this.subject);
  }

  /** Call this before the process ends. */
  async close(): Promise<void> {
    await this.stream?.close();
  }

  private async choose(owner: Login, subject: Login): Promise<void> {
    const { admin, caller, nodes, random, recorder } = this.parts;
    const { username } = this.parts.subject;
    const choice = random.weighted(weights);
    const way = choice === 'disable' ? nodes.mostlyPatient() : nodes.next();
    switch (choice) {
      case 'use':
        if (this.stream?.isOpen !== true)
          this.stream = new HeldStream(recorder, admin.name, way.node, subject);
        // Use the session on several nodes, because nodes trust a session that they have checked recently.
        for (let i = 0; i < 3; i += 1)
          await this.judge(caller.listSessions({ ...way, node: (way.node + i) % nodes.count }, subject));
        return;
      case 'manage':
        return this.judge(admin.manage(way, subject));
      case 'role': {
        const role = this.role === 'member' ? 'administrator' : 'member';
        const { outcome } = await admin.setRole(way, owner, username, role);
        if (outcome === 'ok') this.role = role;
        else nodes.failed();
        await this.judge(admin.manage(way, subject));
        nodes.move();
        return this.judge(admin.manage(nodes.next(), subject));
      }
      case 'disable': {
        const { outcome } = await admin.disable(way, owner, username);
        if (outcome !== 'refused') return this.probe(way.node, subject);
        nodes.failed();
      }
    }
  }

  /**
   * The node that has disabled the account must refuse its sessions at once, and the others after one second.
   */
  private async probe(node: number, subject: Login): Promise<void> {
    const { admin, caller, nodes } = this.parts;
    this.disabledAt = performance.now();
    this.role = 'member';
    const deadline = 2_500;
    await caller.listSessions({ node, deadline }, subject);
    await admin.manage({ node, deadline }, subject);
    while (performance.now() - this.disabledAt < probing) {
      nodes.move();
      await caller.listSessions({ ...nodes.next(), deadline }, subject);
      await new Promise((resolve) => setTimeout(resolve, 150));
    }
  }

  private async whileDisabled(owner: Login, since: number): Promise<void> {
    const { caller, nodes, random, subject } = this.parts;
    const isOver = this.stream?.isOpen !== true;
    if (!isOver && performance.now() - since > patience) await this.stream?.close();
    if (this.subject && random.chance(0.5)) await caller.listSessions(nodes.next(), this.subject);
    if (random.chance(0.4)) await caller.login(nodes.next(), subject.username, subject.password);
    if (isOver && random.chance(0.4)) await this.enable(owner);
  }

  private async enable(owner: Login): Promise<void> {
    const { admin, caller, nodes, subject } = this.parts;
    const { outcome } = await admin.enable(nodes.next(), owner, subject.username);
    if (outcome !== 'ok') return nodes.failed();
    this.disabledAt = undefined;
    // The old session must not work again.
    if (this.subject) await caller.listSessions(nodes.next(), this.subject);
    this.subject = undefined;
  }

  private async logIn({ username, password }: Identity): Promise<Login | undefined> {
    const { caller, nodes } = this.parts;
    const login = await caller.login(nodes.patient(), username, password);
    if (!login) nodes.move();
    return login;
  }

  private async judge(call: Promise<{ readonly outcome: string; readonly reason: string }>): Promise<void> {
    const { outcome, reason } = await call;
    if (outcome !== 'ok' && reason !== 'ADMINISTRATORS_ONLY') this.parts.nodes.failed();
    if (reason === 'SESSION_ENDED') this.subject = undefined;
  }
}
