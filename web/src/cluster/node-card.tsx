import { fileSize } from '../../../src/client/files/file-name.js';
import type { ClusterNode, ClusterStatus } from '../../../src/client/types.js';
import { faultText } from '../../../src/client/display-text/node-fault.js';
import { nodeWarnings } from '../../../src/client/display-text/node-warnings.js';
import { versionMark, versionText } from '../../../src/client/display-text/version-text.js';
import { manualOrigin } from '../session/service-addresses.js';
import { useSession } from '../session/session-context.js';
import { classes } from '../ui/styles/classes.js';
import { ManualText } from '../ui/text/manual-text.js';
import { wordFor } from './cluster-diagram.js';
import { conditionsAbout } from './cluster-summary.js';
import { numberText } from '../i18n/language.js';
import { t } from '../i18n/translate.js';
import styles from './node-card.module.css';

/** The figures of a node. */
export function NodeCard({ node, status }: { readonly node: ClusterNode; readonly status: ClusterStatus }) {
  const { id, health, appliedRevision, serverAddress, webAddress } = node;
  const up = health !== 'unreachable';
  const newest = Math.max(...status.nodes.map((one) => one.appliedRevision));
  const mark = versionMark(node, status);
  const behind = newest - appliedRevision;
  const fault = faultText(node);
  const origin = manualOrigin(useSession().session.client);
  return (
    <li
      className={classes(
        styles.card,
        !up && styles.down,
        (health === 'no-quorum' || node.unfit) && styles.cutOff,
      )}
    >
      <div className={styles.head}>
        <h3 className={styles.name}>{id}</h3>
        <span className={styles.word}>{wordFor(node)}</span>
      </div>
      {fault !== undefined && (
        <p className={styles.fault}>
          <ManualText text={fault} origin={origin} />
        </p>
      )}
      {nodeWarnings({ ...node, conditions: conditionsAbout(node, status) }).map((text) => (
        <p key={text} className={styles.fault}>
          <ManualText text={text} origin={origin} />
        </p>
      ))}
      {up ? (
        <dl className={styles.facts}>
          <Fact name={t('cluster.revision')}>
            {numberText(appliedRevision)}
            {behind > 0 && (
              <span className={styles.behind}> ({t('cluster.behind', { count: numberText(behind) })})</span>
            )}
          </Fact>
          <Database node={node} quota={status.quotaBytes} />
          <Fact name={t('cluster.version')}>
            {versionText(node)}
            {mark !== undefined && <span className={styles.behind}> ({t(`cluster.marks.${mark}`)})</span>}
          </Fact>
          {serverAddress !== '' && <Fact name="gRPC">{serverAddress}</Fact>}
          {webAddress !== '' && <Fact name={t('cluster.web')}>{webAddress}</Fact>}
        </dl>
      ) : (
        <p className={styles.silent}>{t('cluster.silent')}</p>
      )}
    </li>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: React.ReactNode }) {
  return (
    <div className={styles.fact}>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

function Database({ node, quota }: { readonly node: ClusterNode; readonly quota: number }) {
  const { databaseBytes, databaseBytesInUse, diskFreeBytes = 0, space } = node;
  const { missingFileBytes = 0, unindexedMessages = 0 } = node;
  const size = fileSize(databaseBytes);
  return (
    <>
      <Fact name={t('cluster.database')}>
        {quota > 0 ? t('cluster.sizeOf', { size, quota: fileSize(quota) }) : size}
        {(space === 'low' || space === 'full') && t(`cluster.space.${space}`)}
      </Fact>
      {diskFreeBytes > 0 && <Fact name={t('cluster.free')}>{fileSize(diskFreeBytes)}</Fact>}
      {missingFileBytes > 0 && <Fact name={t('cluster.filesToCopy')}>{fileSize(missingFileBytes)}</Fact>}
      {unindexedMessages > 0 && <Fact name={t('cluster.toIndex')}>{numberText(unindexedMessages)}</Fact>}
      {quota > 0 && (
        <div className={styles.fact}>
          <dt className="hidden-but-read">{t('cluster.share')}</dt>
          <dd className={styles.share}>
            <span className="hidden-but-read">{share(databaseBytes, quota).toFixed(0)} %</span>
            <svg
              className={classes(styles.bar, styles[space ?? 'ok'])}
              viewBox="0 0 100 4"
              preserveAspectRatio="none"
              aria-hidden="true"
            >
              <rect width="100" height="4" className={styles.room} />
              <rect width={share(databaseBytes, quota)} height="4" className={styles.taken} />
              <rect width={share(databaseBytesInUse, quota)} height="4" className={styles.used} />
            </svg>
          </dd>
        </div>
      )}
    </>
  );
}

/** In percent, and at least large enough to be visible. */
function share(bytes: number, quota: number): number {
  return Math.min(100, Math.max(1, (bytes / quota) * 100));
}
