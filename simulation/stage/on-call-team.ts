// Uses public routes only, so that it doesn't depend on how alerts are stored.
import { ContactKind, ContactService } from '../../src/api/holdfast/v1/contact_pb.js';
import { UrgentState, type Urgent } from '../../src/api/holdfast/v1/content_pb.js';
import { AlertSourceKind, MonitorService } from '../../src/api/holdfast/v1/monitor_pb.js';
import { UrgentSenders, UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { stormLimits } from '../../src/model/bots.js';
import type { Person } from './person.js';
import type { Problem, Stage } from './stage.js';

/** `url`: of a heartbeat monitor. `isUnsure`: a request that the tool has given up may have overtaken a later one. */
export type Alert = { readonly key: string; readonly url?: string; fires: boolean; isUnsure?: boolean };

type Page = { readonly seq: bigint; readonly text: string; readonly urgent: Urgent };

const repeatSeconds = 60;

/** A channel with a monitoring tool. Ben is paged first, and Ann after him. */
export class OnCallTeam {
  private readonly alerts: Alert[] = [];
  /** The pages that somebody has tried to acknowledge. */
  private readonly taken = new Set<bigint>();
  private readonly windows: string[] = [];

  private constructor(
    private readonly stage: Stage,
    private readonly ann: Person,
    private readonly ben: Person,
    private readonly conversationId: string,
    private readonly token: string,
  ) {}

  static async create(stage: Stage): Promise<OnCallTeam> {
    await stage.start();
    const [ann, ben] = await Promise.all([stage.person('ann'), stage.person('ben')]);
    const [conversationId] = await Promise.all([
      stage.channel(ann, ben),
      stage.enablePush(ann),
      stage.enablePush(ben),
    ]);
    const steps = [{ people: ['ben'] }, { afterSeconds: 30, people: ['ann'] }];
    await ann.call(UrgentService.method.setEscalationPolicy, {
      conversationId,
      policy: { senders: UrgentSenders.MEMBERS, repeatSeconds, steps },
    });
    return new OnCallTeam(
      stage,
      ann,
      ben,
      conversationId,
      (await stage.bot(ann, conversationId, 'tool')).token,
    );
  }

  async addPushover(): Promise<void> {
    const { addContactMethod, verifyContactMethod } = ContactService.method;
    const { id } = await this.ben.call(addContactMethod, {
      kind: ContactKind.PUSHOVER,
      address: 'ben'.repeat(10),
    });
    const code = this.stage.providers.pages.at(-1)?.text.replaceAll(/\D/g, '').slice(0, 6) ?? '';
    await this.ben.call(verifyContactMethod, { id, code });
  }

  async addAlert(kind: 'alert' | 'monitor'): Promise<Alert> {
    const key = `${kind}${this.alerts.length}x`;
    const request = {
      conversationId: this.conversationId,
      name: key,
      periodSeconds: 86_400,
      graceSeconds: 300,
    };
    const [url] =
      kind === 'monitor'
        ? (await this.ann.call(MonitorService.method.createHeartbeatMonitor, request)).urls
        : [];
    const alert = { key, fires: false, ...(url !== undefined && { url }) };
    this.alerts.push(alert);
    return alert;
  }

  /** From now on, the tool's alerts share a page. */
  async beginStorm(): Promise<void> {
    for (let i = 0; i < stormLimits.ownPages.most; i += 1)
      for (const fires of [true, false]) await this.tell({ key: `earlier${i}`, fires }, fires);
  }

  async tell(alert: Alert, fires: boolean): Promise<void> {
    const { key, url } = alert;
    const payload = { summary: key, source: 'db', severity: 'critical' };
    const body = {
      event_action: fires ? 'trigger' : 'resolve',
      dedup_key: key,
      routing_key: this.token,
      payload,
    };
    const response = await this.stage.web(
      url === undefined ? { url: '/v2/enqueue', body } : { url: fires ? `${url}/fail` : url },
    );
    if (response.status >= 300) this.stage.report("G16: a tool's request is refused", response.body);
    alert.isUnsure ||= response.retries > 0;
    alert.fires = fires;
  }

  /** Ben works on the latest page, if there is one. */
  async work(action: 'acknowledge' | 'snooze' | 'escalate' | 'handOver'): Promise<void> {
    const { ben, conversationId } = this;
    const seq = (await this.pages()).at(-1)?.seq;
    if (seq === undefined) return;
    const { acknowledgeMessage, snoozeUrgent, escalateUrgent, handOverUrgent } = UrgentService.method;
    const request = { conversationId, seq, clientRequestId: crypto.randomUUID() };
    if (action === 'snooze') await ben.attempt(snoozeUrgent, { ...request, seconds: 60 });
    else if (action === 'escalate') await ben.attempt(escalateUrgent, request);
    else if (action === 'handOver') await ben.attempt(handOverUrgent, { ...request, to: 'ann' });
    else {
      this.taken.add(seq);
      await ben.attempt(acknowledgeMessage, { conversationId, seq });
    }
  }

  async startWindow(durationSeconds = 7_200): Promise<void> {
    const { ann, conversationId, windows } = this;
    const id = `window-number-${windows.length}`;
    windows.push(id);
    await ann.attempt(MonitorService.method.startMaintenanceWindow, {
      conversationId,
      id,
      source: { kind: AlertSourceKind.CHANNEL },
      durationSeconds,
    });
  }

  async endWindows(): Promise<void> {
    const { ann, conversationId } = this;
    for (const id of this.windows)
      await ann.attempt(MonitorService.method.endMaintenanceWindow, { conversationId, id });
  }

  /** After the faults: a firing alert rings, and a recovered one doesn't. Then all recover, and all is quiet. */
  async check(): Promise<void> {
    const { stage, alerts } = this;
    await this.endWindows();
    for (const alert of alerts) if (alert.isUnsure) await this.tell(alert, alert.fires);
    // A snooze ends, and a storm's next page is due.
    stage.skip(stormLimits.pageInterval);
    await stage.wait(3_000);
    await stage.settle(async () => this.problems());
    for (const alert of alerts) if (alert.fires) await this.tell(alert, false);
    await stage.settle(async () => this.problems());
  }

  private async pages(): Promise<Page[]> {
    return (await this.ben.messages(this.conversationId)).flatMap(({ seq, text, content }) =>
      content?.type.case === 'urgent' ? { seq, text, urgent: content.type.value } : [],
    );
  }

  private async problems(): Promise<Problem[]> {
    const pages = await this.pages();
    const { pushes, repeating } = this.stage.providers;
    const storms = pages.filter(({ text }) => text.includes('Alert storm'));
    const stands = (page: Page): boolean =>
      isOpen(page) || (this.taken.has(page.seq) && page.urgent.state === UrgentState.ACKNOWLEDGED);
    const kinds: string[] = [];
    for (const { key, url, fires } of this.alerts) {
      const own = pages.filter(({ text }) => text.includes(key));
      const name = url === undefined ? 'alert' : 'monitor';
      if (fires && ![...own, ...(url === undefined ? storms : [])].some(stands))
        kinds.push(`G16: a firing ${name} has no page`);
      if (own.filter(isLive).length > Number(fires))
        kinds.push(fires ? `one ${name} has two pages` : `a recovered ${name} still pages`);
    }
    if (storms.some(isLive) && !this.alerts.some(({ fires }) => fires))
      kinds.push("a storm's page outlives its alerts");
    const recent = pushes.filter(
      ({ time, payload }) => payload.seq > 0 && Date.now() - time < (repeatSeconds + 10) * 1_000,
    );
    if (
      pages.some(
        (page) => isOpen(page) && !recent.some(({ payload }) => payload.urgent?.seq === Number(page.seq)),
      )
    )
      kinds.push("G14: an open page doesn't ring");
    if (repeating.size > 0 && !pages.some(isOpen)) kinds.push('Pushover rings although no page is open');
    const details = pages
      .slice(-5)
      .map(
        ({ seq, text, urgent }) => `${seq} ${UrgentState[urgent.state]} ${JSON.stringify(text.slice(0, 40))}`,
      );
    return kinds.map((kind) => [kind, details.join('; ')]);
  }
}

function isOpen({ urgent }: Page): boolean {
  return urgent.state === UrgentState.OPEN;
}

/** It rings, or will ring again. */
function isLive(page: Page): boolean {
  return isOpen(page) || page.urgent.reopenTime !== undefined;
}
