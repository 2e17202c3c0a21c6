import { useState, type ComponentProps, type ReactElement, type ReactNode } from 'react';
import { lazy } from '../lazy/lazy-component.js';
import { LazyBoundary } from '../lazy/lazy-boundary.js';
import type { MenuItem } from './menu.js';

const Menu = lazy(async () => (await import('./menu.js')).Menu);

type AskedMenuProps = ComponentProps<'button'> & {
  readonly label: string;
  /** Renders the menu, which is open at once and loads later. */
  readonly menu: (trigger: ReactElement) => ReactNode;
};

type MenuButtonProps = Omit<AskedMenuProps, 'menu'> & { readonly items: () => readonly MenuItem[] };

export function MenuButton({ items, ...rest }: MenuButtonProps) {
  return <AskedMenu {...rest} menu={(trigger) => <Menu trigger={trigger} items={items()} defaultOpen />} />;
}

/**
 * A button with a menu. The menu is only created when somebody opens it, because there can be hundreds of
 * such buttons.
 */
export function AskedMenu({ label, menu, ...rest }: AskedMenuProps) {
  const [asked, setAsked] = useState(false);
  const button = <button type="button" {...rest} aria-label={label} aria-haspopup="menu" />;
  if (!asked) return <span onClickCapture={() => setAsked(true)}>{button}</span>;
  return (
    <LazyBoundary
      waiting={button}
      failed={(retry) => <span onClickCapture={retry}>{button}</span>}
      onlyWhenAsked
    >
      {menu(button)}
    </LazyBoundary>
  );
}
