import { Icon } from '../../ui/icons/icons.js';

export function PollIcon({ size }: { readonly size: number }) {
  return (
    <Icon size={size}>
      <rect x="3" y="3" width="14" height="14" rx="3" />
      <path d="M6.8 13.5v-4M10 13.5v-7M13.2 13.5v-2.4" />
    </Icon>
  );
}
