import { Icon } from '../../ui/icons/icons.js';

/** A # for an open group, and a lock for a private one. */
export function GroupIcon({ open }: { readonly open: boolean }) {
  return (
    <Icon>
      <path
        d={open ? 'M8 3 6 17M14 3l-2 14M3.5 7.5H17M3 12.5h13.5' : 'M4.5 9h11v8h-11ZM7 9V6a3 3 0 0 1 6 0v3'}
      />
    </Icon>
  );
}
