import { open, rm } from 'node:fs/promises';
import { arch, availableParallelism, loadavg, release, totalmem, type } from 'node:os';
import { resolve } from 'node:path';
import { toJson } from '@bufbuild/protobuf';
import { createClient } from '@connectrpc/connect';
import { SupportService, type GetDiagnosticsResponse } from '../../api/holdfast/internal/v1/support_pb.js';
import { GetStatusResponseSchema } from '../../api/holdfast/v1/cluster_pb.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { ConfigFile } from '../../config/config-file.js';
import { localConfigPath, type LocalConfigRequest } from '../../config/local-config.js';
import { ownFolder } from '../../config/own-folder.js';
import { readUsableConfig } from '../doctor/checks/configuration.js';
import { diagnose } from '../doctor/doctor.js';
import { Unavailable, attempt } from '../doctor/probes/attempt.js';
import { ask, readLocalStatus } from '../doctor/probes/local-status.js';
import { StartError } from '../../process/start-error.js';
import { build, version } from '../../process/version.js';
import { reportUpgrade } from '../upgrade/upgrade-report.js';
import { readUpgradeState } from '../upgrade/upgrade-state.js';
import { readJournal } from './read-journal.js';
import { redactLogLine } from './redact-log.js';
import { redactSettings } from './redact-settings.js';
import { Scrubber } from './scrubber.js';

/** Milliseconds for each probe, and for each part that makes several. */
const probeTimeout = 5_000;
const partTimeout = 60_000;

const noConfig = new Unavailable('the configuration is not valid');

/** A part of the bundle that could not be collected. */
export type MissingPart = { readonly part: string; readonly reason: string };

type Bundle = { readonly missing: readonly MissingPart[] } & Readonly<Record<string, unknown>>;

/** Creates a file that only its owner can read. Never replaces one. Throws StartError if it cannot be written. */
export async function writeSupportBundle(
  request: LocalConfigRequest,
  given: string | undefined,
): Promise<{ readonly path: string; readonly missing: readonly MissingPart[] }> {
  const time = new Date().toISOString();
  const path = resolve(given ?? `holdfast-support-${time.slice(0, 19).replaceAll(':', '-')}.json`);
  const unwritable = (cause: unknown): never => {
    const exists = (cause as NodeJS.ErrnoException).code === 'EEXIST';
    const problem = exists
      ? 'already exists. Choose another name.'
      : `cannot be written: ${errorMessage(cause)}`;
    throw new StartError(`${path} ${problem}`, { cause });
  };
  const bundle = { format: 'holdfast-support-bundle', version: 1, time, ...(await collect(request)) };
  const file = await open(path, 'wx', 0o600).catch(unwritable);
  try {
    await file.writeFile(`${JSON.stringify(bundle, undefined, 2)}\n`);
  } catch (cause) {
    await rm(path, { force: true });
    unwritable(cause);
  } finally {
    await file.close();
  }
  return { path, missing: bundle.missing };
}

/** No part depends on another, and none fails the bundle. */
async function collect(request: LocalConfigRequest): Promise<Bundle> {
  const { config } = readUsableConfig(request);
  const folder = config && ownFolder(config);
  const content = readContent(request);
  const { settings, variables, secrets } = redactSettings(
    content instanceof Unavailable ? {} : content,
    request.env,
  );
  const scrubber = new Scrubber(secrets);
  const [status, live, journal, record] = await Promise.all([
    folder === undefined ? noConfig : readLocalStatus(folder, probeTimeout),
    folder === undefined ? noConfig : readDiagnostics(folder),
    readJournal(config?.cluster?.nodeId ?? request.nodeId, request.env.PATH, 2 * probeTimeout),
    folder === undefined ? undefined : NodeFolder.readRecord(folder),
  ]);
  // One after the other, because both open a single server's database.
  const doctor = await attempt(partTimeout, async () => diagnose(request, probeTimeout));
  const upgrade = config
    ? await attempt(partTimeout, async () => reportUpgrade(request, await readUpgradeState(config)))
    : noConfig;
  const statusJson = derive(status, (known) =>
    toJson(GetStatusResponseSchema, known, { useProtoFieldName: true }),
  );
  const parts: Record<string, unknown> = {
    versions: { holdfast: version, build, node: process.version, etcd: record?.etcd ?? null },
    machine: describeMachine(),
    conditions: derive(statusJson, (json) => (json as { readonly conditions?: unknown }).conditions ?? []),
    doctor,
    status: statusJson,
    upgrade,
    settings: derive(content, () => settings),
    environment: variables,
    log: derive(live, ({ logLines }) => logLines.flatMap((line) => redactLogLine(line) ?? [])),
    journal,
    metrics: derive(live, ({ metrics }) => metrics.split('\n').filter((line) => /^\w/.test(line))),
  };
  const missing: MissingPart[] = [];
  const entries = Object.entries(parts).map(([part, value]): [string, unknown] => {
    // The metrics contain no secrets, and their long names would be taken for tokens.
    if (!(value instanceof Unavailable)) return [part, part === 'metrics' ? value : scrubber.value(value)];
    missing.push({ part, reason: scrubber.text(value.reason) });
    return [part, null];
  });
  return { missing, ...Object.fromEntries(entries) };
}

function derive<T>(source: T | Unavailable, convert: (value: T) => unknown): unknown {
  return source instanceof Unavailable ? source : convert(source);
}

/** Returns `Unavailable` unless the file is valid JSON. */
function readContent({ configPath }: LocalConfigRequest): unknown {
  try {
    return ConfigFile.read(localConfigPath(configPath)).content;
  } catch (error) {
    return new Unavailable(errorMessage(error));
  }
}

async function readDiagnostics(folder: string): Promise<GetDiagnosticsResponse | Unavailable> {
  return ask(folder, probeTimeout, async (transport, signal) =>
    createClient(SupportService, transport).getDiagnostics({}, { signal }),
  );
}

function describeMachine(): object {
  return {
    system: `${type()} ${release()} ${arch()}`,
    cores: availableParallelism(),
    memory_bytes: totalmem(),
    load: loadavg(),
  };
}
