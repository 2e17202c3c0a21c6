import { Job } from '../../platform/jobs/job.js';
import type { JobResult } from '../../platform/jobs/job.js';
import type { ChatContext } from '../context/chat-context.js';
import type { MailOptions } from '../notifications/create-notifications.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import type { ServiceStore } from '../service/service-store.js';
import { CheckPush } from './check-push.js';
import { DrillAnswers } from './drill-answers.js';
import { DrillSender } from './drill-sender.js';
import { DrillStore } from './drill-store.js';
import { ExpiryWarnings } from './expiry-warnings.js';

type DrillsDependencies = {
  readonly context: ChatContext;
  readonly service: ServiceStore;
  readonly isMyTurn: () => boolean;
};

export type Drills = {
  readonly admin: DrillStore;
  readonly answers: DrillAnswers;
  readonly sender: DrillSender;
  readonly warnings: ExpiryWarnings;
  readonly jobs: readonly Job[];
};

export function createDrills(
  { context, service, isMyTurn }: DrillsDependencies,
  devicePush: DevicePush,
  mail: MailOptions | undefined,
): Drills {
  const answers = new DrillAnswers(context);
  const push = new CheckPush(context, answers, devicePush);
  const sender = new DrillSender(context, push);
  const warnings = new ExpiryWarnings(context, push, mail);
  const jobOf = (name: string, interval: number, work: DrillSender | ExpiryWarnings): Job => {
    const job: Job = new Job({
      name,
      interval,
      observer: context.jobObserver,
      run: async (): Promise<JobResult> => {
        if (!isMyTurn()) return 'skipped';
        await work.round(() => !job.closed && isMyTurn());
      },
      // The job's metrics count failures, and the next round tries again.
      onError: () => undefined,
    });
    return job;
  };
  const jobs = [jobOf('drills', 5_000, sender), jobOf('expiry_warnings', 3_600_000, warnings)];
  return { admin: new DrillStore(context, service), answers, sender, warnings, jobs };
}
