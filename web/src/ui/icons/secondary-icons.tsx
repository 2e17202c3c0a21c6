import { Icon } from './icons.js';

// Icons that are only used by parts that load later.

type IconProps = { readonly size?: number };

export function LogOutIcon(props: IconProps) {
  return (
    <Icon {...props} points>
      <path d="M8 4H5.500A1.5 1.5 0 0 0 4 5.500v9A1.5 1.5 0 0 0 5.5 16H8M12.5 13.5 16 10l-3.5-3.500M16 10H8" />
    </Icon>
  );
}

export function CopyIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <rect x="7" y="7" width="9" height="9" rx="2" />
      <path d="M13 7V5.500A1.5 1.5 0 0 0 11.5 4h-6A1.5 1.5 0 0 0 4 5.500v6A1.5 1.5 0 0 0 5.5 13H7" />
    </Icon>
  );
}

export function WrapIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M3 5h14M3 10h11.500a2.500 2.500 0 0 1 0 5H10m2-2-2 2 2 2M3 15h4" />
    </Icon>
  );
}

export function TrashIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M4 5.800h12M8 5.800V4h4v1.800M5.5 5.800l.7 10.200h7.600l.7-10.200M8.4 8.800v4.400M11.6 8.800v4.4" />
    </Icon>
  );
}

export function CompassIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <circle cx="10" cy="10" r="7" />
      <path d="m12.800 7.200-1.700 3.900-3.900 1.700 1.700-3.900Z" />
    </Icon>
  );
}

export function KeyboardIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <rect x="2.5" y="5" width="15" height="10" rx="2" />
      <path d="M5.8 8.300h.01M8.6 8.300h.01M11.4 8.300h.01M14.2 8.300h.01M7 11.800h6" />
    </Icon>
  );
}

export function LinkIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="m8.300 11.700 3.400-3.400M9 6.500l1.700-1.700a3.200 3.200 0 0 1 4.500 4.500L13.500 11M6.500 9l-1.700 1.700a3.200 3.200 0 0 0 4.500 4.500L11 13.500" />
    </Icon>
  );
}

export function PeopleIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <circle cx="7.6" cy="7" r="2.700" />
      <path d="M2.800 15.500c.3-2.800 2.200-4.300 4.800-4.300s4.500 1.500 4.800 4.300M13 4.600a2.600 2.600 0 0 1 0 4.900M14.300 11.500c1.700.5 2.700 1.900 2.900 4" />
    </Icon>
  );
}

export function SelectIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <rect x="3.8" y="3.8" width="12.4" height="12.4" rx="3.5" />
      <path d="m7 10.2 2.2 2.2 4-4.6" />
    </Icon>
  );
}

export function PersonIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <circle cx="10" cy="7" r="3" />
      <path d="M4.500 16c.4-3.100 2.600-4.700 5.500-4.700s5.100 1.600 5.500 4.700" />
    </Icon>
  );
}

export function SettingsIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M3.5 6h7M14.5 6h2M3.5 14h2M9.5 14h7" />
      <circle cx="12.5" cy="6" r="2" />
      <circle cx="7.5" cy="14" r="2" />
    </Icon>
  );
}

export function BlockIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <circle cx="10" cy="10" r="6.500" />
      <path d="m5.500 5.500 9 9" />
    </Icon>
  );
}

export function UnreadIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M11 4.500H5.500A1.500 1.500 0 0 0 4 6v10l3-2.500h7.500A1.500 1.500 0 0 0 16 12V9" />
      <circle cx="15" cy="5" r="1.600" fill="currentColor" />
    </Icon>
  );
}

export function ClusterIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M10 4 16 8.5 13.7 15.500H6.300L4 8.500Z" opacity=".45" />
      <circle cx="10" cy="4" r="1.9" fill="currentColor" />
      <circle cx="16" cy="8.5" r="1.9" fill="currentColor" />
      <circle cx="13.7" cy="15.5" r="1.9" fill="currentColor" />
      <circle cx="6.3" cy="15.5" r="1.9" fill="currentColor" />
      <circle cx="4" cy="8.5" r="1.9" fill="currentColor" />
    </Icon>
  );
}

export function BellIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M10 3.500a4.5 4.5 0 0 0-4.5 4.500c0 4-1.5 5-1.5 5h12s-1.5-1-1.5-5A4.5 4.5 0 0 0 10 3.500ZM8.5 15.500a1.6 1.6 0 0 0 3 0" />
    </Icon>
  );
}

export function MoonIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path d="M16 11.800A6.5 6.5 0 0 1 8.200 4a6.5 6.5 0 1 0 7.800 7.800Z" />
    </Icon>
  );
}

export function MoreIcon(props: IconProps) {
  return (
    <Icon {...props}>
      <path strokeWidth="2.6" d="M4.5 10h.01M10 10h.01M15.5 10h.01" />
    </Icon>
  );
}

export function MicrophoneIcon({ off = false, ...props }: IconProps & { readonly off?: boolean }) {
  return (
    <Icon {...props}>
      <rect x="7.4" y="2.4" width="5.2" height="9.4" rx="2.6" />
      <path d="M4.6 9.4a5.4 5.4 0 0 0 10.8 0M10 14.8v2.8" />
      {off && <path d="m3 3 14 14" />}
    </Icon>
  );
}
