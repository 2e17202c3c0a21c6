// Apply reads the workspace, plans all changes, and only then makes them one by one. It remembers nothing between runs.
import { ClientError } from '../../../client/client-error.js';
import { AdminClient } from '../../../client/rpc/admin-client.js';
import type { EscalationPolicy, EscalationRules } from '../../../model/content/urgent.js';
import { amount } from '../../../platform/text/amount.js';
import { CliError } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { onCallText } from '../on-call/schedule-output.js';
import { ZonedTimes } from '../on-call/zoned-time.js';
import { Names, folded } from './names.js';
import { planChannels } from './plan-channels.js';
import { namesIn, planPolicies } from './plan-policies.js';
import { planSchedules } from './plan-schedules.js';
import { planTeams } from './plan-teams.js';
import { Plan, type ApplyOptions, type Change, type Progress } from './plan.js';
import type { SourceFile } from './source-file.js';
import type { Workspace } from './workspace.js';

/** Changes nothing. Throws InvalidFile with all problems, CliError or ClientError. */
export async function planFile(workspace: Workspace, file: SourceFile, options: ApplyOptions): Promise<Plan> {
  if (options.from !== undefined && options.from !== 'handoff')
    new ZonedTimes('UTC', Date.now()).instant(options.from);
  const setup = await workspace.read();
  const names = await Names.read(workspace, setup, file.data);
  const { role } = await workspace.ask(async () => AdminClient.of(workspace.client).standing());
  const plan = new Plan(workspace, setup, file, names, role === 'owner' || role === 'administrator', options);
  plan.requireDistinct(
    (['teams', 'schedules'] as const).flatMap((key) =>
      (file.data[key] ?? []).map(({ name }, i) => [[key, i], name] as const),
    ),
  );
  planTeams(plan);
  await planSchedules(plan);
  const shared = planPolicies(plan);
  planDeletions(plan, shared, await planChannels(plan, shared));
  file.requireValid();
  return plan;
}

/** Stops at the first failure, with a CliError that names the line. */
export async function runPlan({ changes, file }: Plan, progress: Progress): Promise<void> {
  for (const [done, change] of changes.entries()) {
    try {
      await change.run(progress);
    } catch (cause) {
      const known = asCliError(cause);
      if (!known) throw cause;
      const line = file.lineOf(change.at);
      const message = `${file.name}:${line}: Can't ${change.action} the ${change.kind} ${change.name}. ${known.message}`;
      const hint = `${done} of ${amount(changes.length, 'change')} ${done === 1 ? 'was' : 'were'} made. Run the command again to continue.${urlAdvice(change, cause)}`;
      const details = { ...known.details, file: file.name, line, applied: done };
      throw new CliError(known.status, message, { cause, reason: known.reason, hint, details });
    }
  }
}

function urlAdvice({ action, kind }: Change, cause: unknown): string {
  const mayExist =
    action === 'create' && !(cause instanceof ClientError && (cause.final || cause.nothingDone));
  if (!mayExist || (kind !== 'integration' && kind !== 'monitor')) return '';
  return ` If this ${kind} exists without a known URL, get one with "${kind === 'monitor' ? 'heartbeat' : kind} replace-url".`;
}

/** Policies and schedules that aren't in the file stay while anything uses them. */
function planDeletions(
  plan: Plan,
  shared: ReadonlyMap<string, EscalationRules>,
  channels: readonly (readonly [string, EscalationPolicy])[],
): void {
  const { workspace, setup, file } = plan;
  const unlisted = <T extends { readonly name: string }>(
    saved: readonly T[],
    listed: readonly { readonly name: string }[] | undefined,
  ): T[] => saved.filter(({ name }) => listed?.every((entry) => folded(entry.name) !== name));
  const notYours = 'Only admins and its owners can delete it.';
  const remaining = new Map(shared);
  for (const policy of unlisted(setup.policies, file.data.policies)) {
    const { name } = policy;
    const subject = { kind: 'policy', name } as const;
    const [user] = channels.find(([, one]) => one.shared === name) ?? [];
    const obstacle = user ? `${user} uses it.` : policy.mayEdit ? undefined : notYours;
    if (!obstacle) remaining.delete(name);
    const run = async (progress: Progress): Promise<void> => {
      try {
        await workspace.ask(async () => workspace.policies.deleteSharedPolicy(name));
      } catch (error) {
        if (!(error instanceof ClientError) || error.reason !== 'SHARED_POLICY_IN_USE') throw error;
        remaining.set(name, policy);
        progress.onKept(subject, "A channel that you aren't in uses it.");
      }
    };
    plan.prune({ ...subject, at: ['policies'], details: [], run }, obstacle);
  }
  for (const schedule of unlisted(setup.schedules, file.data.schedules)) {
    const subject = { kind: 'schedule', name: `@${schedule.name}` } as const;
    const useOf = (): string | undefined => {
      const users = [
        ...[...remaining].map(([name, rules]) => [`The policy ${name}`, rules] as const),
        ...channels.filter(([, one]) => !one.shared),
      ];
      const [user] = users.find(([, rules]) => namesIn(rules).includes(schedule.name)) ?? [];
      return user && `${user} pages it.`;
    };
    const run = async (progress: Progress): Promise<void> => {
      const use = useOf();
      if (use) progress.onKept(subject, use);
      else await workspace.ask(async () => workspace.schedules.delete(schedule.name));
    };
    const details = [
      `On call now: ${onCallText(schedule)} → nobody`,
      "Channels that you aren't in may still page it.",
    ];
    plan.prune(
      { ...subject, at: ['schedules'], details, run },
      useOf() ?? (schedule.mayEdit ? undefined : notYours),
    );
  }
}
