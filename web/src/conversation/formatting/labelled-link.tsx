import { useEffect, useId, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { shownText, type LabelledLink as Link } from '../../../../src/client/markup/markup-node.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { AlertIcon, PicturesIcon } from '../../ui/icons/icons.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import choice from '../../ui/styles/choice.module.css';
import { classes } from '../../ui/styles/classes.js';
import textStyles from './formatted-text.module.css';
import styles from './labelled-link.module.css';

const Dialog = lazy(async () => (await import('../../ui/layout/dialog.js')).Dialog);

/** Web pages open in a new tab. Mail addresses open the mail program. */
export function linkAttributes(href: string) {
  return { href, ...(href.startsWith('http') && { target: '_blank', rel: 'noopener noreferrer nofollow' }) };
}

type LinkProps = { readonly link: Link; readonly onOpen?: (() => void) | undefined };

/** Pointing at the link or focusing it shows its address. A finger cannot point, so a tap shows the address first. */
export function LabelledLink({ link, onOpen, children }: LinkProps & { readonly children: ReactNode }) {
  const { href, isImage, misleading, parts } = link;
  const [anchor, setAnchor] = useState<Element>();
  const [isAsking, setAsking] = useState(false);
  const isTouched = useRef(false);
  const id = useId();
  const label = (
    <>
      {isImage && (
        <span className={styles.icon}>
          <PicturesIcon size={16} />
        </span>
      )}
      {children}
      {shownText(parts).trim() === '' && <span data-tool>{isImage ? t('files.picture') : hostOf(href)}</span>}
    </>
  );
  return (
    <>
      {misleading ? (
        // A button, because a middle click or the browser's menu would open a link without the question.
        <button
          type="button"
          className={classes(textStyles.link, styles.misleading)}
          data-marked
          onClick={() => setAsking(true)}
        >
          {label}
          <span className={styles.warning} data-tool>
            <span className={styles.icon}>
              <AlertIcon size={16} />
            </span>
            {t('messages.link.leadsTo', { host: hostOf(href) })}
          </span>
        </button>
      ) : (
        <a
          {...linkAttributes(href)}
          className={textStyles.link}
          data-marked
          aria-describedby={anchor && id}
          onPointerEnter={({ pointerType, currentTarget }) =>
            setAnchor(pointerType === 'touch' ? undefined : currentTarget)
          }
          onPointerLeave={() => setAnchor(undefined)}
          onFocus={({ currentTarget }) =>
            setAnchor(currentTarget.matches(':focus-visible') ? currentTarget : undefined)
          }
          onBlur={() => setAnchor(undefined)}
          onPointerDown={({ pointerType }) => {
            isTouched.current = pointerType === 'touch';
          }}
          onClick={(event) => {
            if (!isTouched.current) {
              onOpen?.();
              return;
            }
            event.preventDefault();
            setAsking(true);
          }}
        >
          {label}
        </a>
      )}
      {anchor && <AddressTip id={id} link={link} anchor={anchor} />}
      {isAsking && (
        <LazyBoundary>
          <OpenDialog link={link} onOpen={onOpen} onClose={() => setAsking(false)} />
        </LazyBoundary>
      )}
    </>
  );
}

/** In ASCII, so that similar letters of other scripts stand out. */
function hostOf(href: string): string {
  if (!URL.canParse(href)) return href;
  const { host, pathname } = new URL(href);
  return host || pathname;
}

function Address({ link: { href, title } }: { readonly link: Link }) {
  return (
    <div className={styles.address} dir="ltr">
      <strong>{hostOf(href)}</strong>
      <p>{href}</p>
      {title !== '' && <p dir="auto">{title}</p>}
    </div>
  );
}

/** Outside of the bubble, which clips its content. */
function AddressTip({
  id,
  link,
  anchor,
}: {
  readonly id: string;
  readonly link: Link;
  readonly anchor: Element;
}) {
  const [box, setBox] = useState<DOMRect | undefined>(() => anchor.getBoundingClientRect());
  useEffect(() => {
    const stop = new AbortController();
    const options = { signal: stop.signal, capture: true };
    const dismiss = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      stop.abort();
      setBox(undefined);
    };
    addEventListener('scroll', () => setBox(anchor.getBoundingClientRect()), options);
    addEventListener('keydown', dismiss, options);
    return () => stop.abort();
  }, [anchor]);
  if (!box) return undefined;
  const place = {
    ...(box.left < innerWidth / 2 ? { left: box.left } : { right: innerWidth - box.right }),
    ...(box.top < innerHeight / 2 ? { top: box.bottom } : { bottom: innerHeight - box.top }),
  };
  return createPortal(
    <div id={id} role="tooltip" className={styles.tip} style={place}>
      <Address link={link} />
    </div>,
    document.body,
  );
}

function OpenDialog({ link, onOpen, onClose }: LinkProps & { readonly onClose: () => void }) {
  const open = () => {
    window.open(link.href, '_blank', 'noopener,noreferrer');
    onOpen?.();
    onClose();
  };
  return (
    <Dialog title={t('messages.link.question')} onClose={onClose}>
      {link.misleading && <Notice look="bad">{t('messages.link.misleading')}</Notice>}
      <Address link={link} />
      <div className={choice.choice}>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button look={link.misleading ? 'danger' : 'main'} onClick={open}>
          {t('messages.link.open')}
        </Button>
      </div>
    </Dialog>
  );
}
