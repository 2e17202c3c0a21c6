import { useCallback, useEffect, useMemo, useState } from 'react';
import { fileTitle } from '../../../../src/client/display-text/files-text.js';
import { fileTitles, t } from '../../i18n/translate.js';
import { ClientError } from '../../../../src/client/client-error.js';
import { fileSize } from '../../../../src/client/files/file-name.js';
import type { Message, SentFiles } from '../../../../src/client/types.js';
import { FileRow } from '../../files/viewer/file-row.js';
import { isSeen } from '../../files/file-types/file-kind.js';
import { FileIcon, PicturesIcon, PlayIcon } from '../../ui/icons/icons.js';
import { Picture } from '../../files/pictures/picture.js';
import { useFileClient } from '../../files/transfer/use-file-client.js';
import { Viewer, type ViewedFile } from '../../files/viewer/viewer.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Notice } from '../../ui/feedback/notice.js';
import { localFormat, shortDate } from '../../ui/time/times.js';
import styles from './file-list.module.css';
import { LinkList } from './link-list.js';
import { LoadMore } from './load-more.js';
import { EmptyState } from '../../ui/layout/empty-state.js';

type FileListProps = {
  readonly conversationId: string;
  /** The loaded messages of the conversation. New files and deleted ones are noticed by them. */
  readonly messages: readonly Message[];
};

const month = localFormat({ month: 'long', year: 'numeric' });

type Kind = 'seen' | 'other' | 'links';

/** All pictures, other files or links of a conversation, the latest first. */
export function FileList(props: FileListProps) {
  const [kind, setKind] = useState<Kind>('seen');
  const kinds = [
    ['seen', t('details.pictures')],
    ['other', t('details.files')],
    ['links', t('search.links')],
  ] as const;
  return (
    <div className={styles.list}>
      <RadioGroup label={t('details.show')} value={kind} options={kinds} onValue={setKind} />
      {kind === 'links' ? (
        <LinkList conversationId={props.conversationId} />
      ) : (
        <Files {...props} kind={kind} />
      )}
    </div>
  );
}

function Files({ conversationId, messages, kind }: FileListProps & { readonly kind: Kind }) {
  const [viewed, setViewed] = useState<ViewedFile>();
  const current = messages.flatMap(({ seq, files, deleted }) => (files && !deleted ? [seq] : []));
  const { sent, hasMore, problem, loadMore } = useSentFiles(conversationId, current.join(' '));
  const files = useViewed(conversationId, sent).filter(
    ({ file }) => file.kind?.type !== 'sticker' && isSeen(file) === (kind === 'seen'),
  );
  const months = byMonth(files);
  return (
    <>
      {[...months].map(([name, all]) => (
        <section key={name} aria-label={name}>
          <h3 className={styles.month}>{name}</h3>
          <ul className={kind === 'seen' ? styles.pictures : styles.files}>
            {all.map((one) => (
              <li key={`${one.seq} ${one.file.id}`}>
                {kind === 'seen' ? (
                  <button
                    type="button"
                    className={styles.picture}
                    aria-label={t('details.pictureFrom', {
                      file: fileTitle(one.file, fileTitles()) ?? one.file.name,
                      sender: one.sender,
                      day: shortDate(one.createTime),
                    })}
                    onClick={() => setViewed(one)}
                  >
                    <Picture picture={one} width={120} />
                    {one.file.type.startsWith('video/') && (
                      <span className={styles.play}>
                        <PlayIcon />
                      </span>
                    )}
                  </button>
                ) : (
                  <FileRow
                    row={one}
                    isTabStop
                    note={`${fileSize(one.file.size)} · ${one.sender}, ${shortDate(one.createTime)}`}
                    onOpen={() => setViewed(one)}
                  />
                )}
              </li>
            ))}
          </ul>
        </section>
      ))}
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      {files.length === 0 && !hasMore && problem === '' && (
        <EmptyState
          icon={kind === 'seen' ? <PicturesIcon size={24} /> : <FileIcon size={24} />}
          title={kind === 'seen' ? t('details.noPictures') : t('details.noFiles')}
          text={t('empty.filesText')}
        />
      )}
      {hasMore && <LoadMore key={sent.length} onNear={loadMore} />}
      {viewed && (
        <Viewer
          files={files}
          first={{ seq: viewed.seq, fileId: viewed.file.id }}
          onClose={() => setViewed(undefined)}
        />
      )}
    </>
  );
}

function byMonth(files: readonly ViewedFile[]): ReadonlyMap<string, readonly ViewedFile[]> {
  const months = new Map<string, ViewedFile[]>();
  for (const file of files) {
    const name = month.format(file.createTime);
    months.set(name, [...(months.get(name) ?? []), file]);
  }
  return months;
}

/** Loads page by page. `version`: a new one begins again, and the old files stay until then. */
function useSentFiles(conversationId: string, version: string) {
  const calls = useFileClient();
  const [sent, setSent] = useState<readonly SentFiles[]>([]);
  /** Undefined: there are no more. */
  const [token, setToken] = useState<string | undefined>('');
  const [problem, setProblem] = useState('');
  const load = useCallback(
    async (pageToken: string, signal?: AbortSignal) => {
      try {
        const page = await calls.list({ conversationId, pageToken, pageSize: 100 }, { signal });
        if (signal?.aborted) return;
        setSent((before) => (pageToken === '' ? page.items : [...before, ...page.items]));
        setToken(page.nextPageToken || undefined);
        setProblem('');
      } catch (error) {
        if (signal?.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        setToken(undefined);
        setProblem(error.message);
      }
    },
    [calls, conversationId],
  );
  useEffect(() => {
    const stop = new AbortController();
    void load('', stop.signal);
    return () => stop.abort();
  }, [load, version]);
  const loadMore = useCallback(() => {
    if (token) void load(token);
  }, [load, token]);
  return { sent, hasMore: token !== undefined, problem, loadMore };
}

function useViewed(conversationId: string, sent: readonly SentFiles[]): readonly ViewedFile[] {
  const { username: own } = useSession().saved;
  const people = usePeople();
  return useMemo(
    () =>
      sent.flatMap(({ seq, sender: username, createTime, files }) => {
        const name = username === '' ? t('common.deletedAccount') : people.nameOf(username);
        const sender = username === own ? t('common.you') : name;
        return files.map((file) => ({ file, conversationId, seq, sender, createTime }));
      }),
    [sent, conversationId, people, own],
  );
}
