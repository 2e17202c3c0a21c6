import { Component, Suspense, type ReactNode } from 'react';
import { backOffDelay } from '../../../../src/platform/retry/back-off.js';
import { Button } from '../controls/button.js';
import { ChunkLoadError } from './lazy-component.js';
import { Notice } from '../feedback/notice.js';
import { t } from '../../i18n/translate.js';
import styles from './lazy-boundary.module.css';

type LazyBoundaryProps = {
  readonly children: ReactNode;
  /** Shown while the part is loading. */
  readonly waiting?: ReactNode;
  /** Shown if the part can't be loaded. `retry`: undefined if it was loaded but is broken. */
  readonly failed?: (retry: (() => void) | undefined) => ReactNode;
  /** Only retry if the user asks for it. */
  readonly onlyWhenAsked?: boolean;
};

/** Milliseconds between attempts. A part that has failed before is tried at once. */
const pauses = [0, 1_000, 2_000, 4_000, 8_000, 16_000] as const;

type State = { readonly error?: unknown };

/** A part of the page that loads later. If it fails, the rest of the page continues to work. */
export class LazyBoundary extends Component<LazyBoundaryProps, State> {
  override state: State = {};
  private failures = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  static getDerivedStateFromError(error: unknown): State {
    return { error };
  }

  override componentDidCatch(error: unknown) {
    if (!(error instanceof ChunkLoadError) || this.props.onlyWhenAsked === true) return;
    this.timer = setTimeout(this.retry, backOffDelay(this.failures, pauses));
    this.failures += 1;
  }

  override componentWillUnmount() {
    clearTimeout(this.timer);
  }

  private readonly retry = () => {
    const { error } = this.state;
    clearTimeout(this.timer);
    if (error instanceof ChunkLoadError) error.retry();
    this.setState({ error: undefined });
  };

  override render() {
    const { children, waiting, failed } = this.props;
    const { error } = this.state;
    if (error === undefined) return <Suspense fallback={waiting}>{children}</Suspense>;
    return failed?.(error instanceof ChunkLoadError ? this.retry : undefined);
  }
}

/** Shown in place of a part that could not be loaded. */
export function NotLoaded({ retry }: { readonly retry: (() => void) | undefined }) {
  return (
    <div className={styles.missing}>
      <Notice look="bad">{retry ? t('app.retried') : t('app.broken')}</Notice>
      {retry && <Button onClick={retry}>{t('app.tryNow')}</Button>}
      <Button onClick={() => location.reload()}>{t('app.loadAgain')}</Button>
    </div>
  );
}
