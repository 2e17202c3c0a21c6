// Replaces the outdated pods of a StatefulSet, each only while all others are ready. The StatefulSet's own rolling
// update would also stop a healthy pod while others are down, which can cost the majority.
// Pods are evicted, not deleted, so the disruption budget refuses if a drain or a failure has come in between.
import { readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

const interval = 2_000;
const timeout = 10_000;

export const upToDate = 'all pods are up to date and ready';

/**
 * Evicts at most one pod, and returns a line for the log.
 * @param {(path: string, body?: object) => Promise<any>} request Throws unless the API server reports success.
 * @param {string} namespace
 * @param {string} name Of the StatefulSet.
 * @param {number} now
 */
export async function step(request, namespace, name, now) {
  const { metadata, spec, status } = await request(
    `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`,
  );
  if (status.observedGeneration !== metadata.generation) return 'waiting for the StatefulSet controller';
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const labels = Object.entries(spec.selector.matchLabels).map(([key, value]) => `${key}=${value}`);
  const { items } = await request(`${path}?labelSelector=${encodeURIComponent(labels.join(','))}`);
  const pods = Array.from({ length: spec.replicas }, (_, index) => {
    const pod = items.find((one) => one.metadata.name === `${name}-${index}`);
    const isLive = pod !== undefined && !pod.metadata.deletionTimestamp;
    const ready = pod?.status.conditions?.find((one) => one.type === 'Ready' && one.status === 'True');
    return {
      name: `${name}-${index}`,
      uid: pod?.metadata.uid,
      isOutdated: isLive && pod.metadata.labels['controller-revision-hash'] !== status.updateRevision,
      isUp: isLive && now - Date.parse(ready?.lastTransitionTime) >= (spec.minReadySeconds ?? 0) * 1_000,
    };
  });
  const down = pods.filter(({ isUp }) => !isUp);
  // The only pod that is down goes first, so that a rollback replaces a broken one.
  const next = pods.findLast((pod) => pod.isOutdated && down.every((other) => other === pod));
  if (!next) return down.length === 0 ? upToDate : `waiting for ${down.map((pod) => pod.name).join(', ')}`;
  await request(`${path}/${next.name}/eviction`, {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name: next.name, namespace },
    deleteOptions: { preconditions: { uid: next.uid } },
  });
  return `replacing ${next.name}`;
}

/** `readyFile` exists while there is nothing to do, for the readiness probe. */
async function run([server, tokenFile, readyFile, namespace, name]) {
  const request = async (path, body) => {
    // Kubernetes rotates the token.
    const token = (await readFile(tokenFile, 'utf8')).trim();
    const response = await fetch(server + path, {
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      signal: AbortSignal.timeout(timeout),
    });
    const reply = await response.json();
    if (!response.ok) throw new Error(`${path}: ${reply.message}`);
    return reply;
  };
  for (let previous; ; await sleep(interval)) {
    const line = await step(request, namespace, name, Date.now()).catch(
      (error) => `the update failed and will be retried: ${error.cause?.message ?? error.message}`,
    );
    await (line === upToDate ? writeFile(readyFile, '') : rm(readyFile, { force: true }));
    if (line !== previous) process.stdout.write(`${line}\n`);
    previous = line;
  }
}

// A ConfigMap's files are symbolic links, which Node.js resolves in `import.meta.url`.
if (import.meta.url === pathToFileURL(await realpath(process.argv[1])).href) await run(process.argv.slice(2));
