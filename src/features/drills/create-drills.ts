import { Job } from '../../platform/jobs/job.js';
import type { JobOptions, JobResult } from '../../platform/jobs/job.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Pager } from '../notifications/pager.js';
import type { DevicePush } from '../notifications/push/device-push.js';
import type { PushServices } from '../notifications/push/push-service.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { MailOptions } from '../notifications/email/mail-service.js';
import { DrillAnswers } from './drill-answers.js';
import { DrillChannels } from './drill-channels.js';
import { DrillSender } from './drill-sender.js';
import { DrillStore } from './drill-store.js';
import { ExpiryWarnings } from './expiry-warnings.js';

type DrillsDependencies = {
  readonly context: ChatContext;
  readonly service: ServiceStore;
  readonly pager: Pager;
  readonly devicePush: DevicePush;
  readonly services: PushServices | undefined;
  readonly mail: MailOptions | undefined;
  readonly isMyTurn: () => boolean;
};

export type Drills = {
  readonly admin: DrillStore;
  readonly answers: DrillAnswers;
  readonly sender: DrillSender;
  readonly warnings: ExpiryWarnings;
  readonly jobs: readonly Job[];
};

export function createDrills(parts: DrillsDependencies): Drills {
  const { context, service, devicePush, mail, isMyTurn } = parts;
  const answers = new DrillAnswers(context);
  const sender = new DrillSender(context, new DrillChannels({ ...parts, answers }));
  const warnings = new ExpiryWarnings(context, answers, devicePush, mail);
  const jobOf = (name: string, interval: JobOptions['interval'], work: DrillSender | ExpiryWarnings): Job => {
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
  const jobs = [
    jobOf('drills', () => Math.min(5_000, sender.retryDelay), sender),
    jobOf('expiry_warnings', 3_600_000, warnings),
  ];
  return { admin: new DrillStore(context, service), answers, sender, warnings, jobs };
}
