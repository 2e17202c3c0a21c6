// The app's icons, named by meaning. Icons are only decoration: the element around them has the text.
import * as lucide from 'lucide-react';
import type { LucideIcon, LucideProps } from 'lucide-react';

type IconProps = { readonly size?: number };

/** Points sideways, so it is mirrored in languages that are written from right to left. */
const pointing: LucideProps = { className: 'points' };
/** A filled shape looks larger than an outline. */
const filled: LucideProps = { fill: 'currentColor', style: { scale: '0.8' } };

function icon(Shape: LucideIcon, look?: LucideProps) {
  return ({ size = 20 }: IconProps) => <Shape size={size} {...look} />;
}

// Directions
export const BackIcon = icon(lucide.ChevronLeft, pointing);
export const NextIcon = icon(lucide.ChevronRight, pointing);
export const ChevronUpIcon = icon(lucide.ChevronUp);
export const ChevronDownIcon = icon(lucide.ChevronDown);
export const DownIcon = icon(lucide.ArrowDown);

// Actions
export const SearchIcon = icon(lucide.Search);
export const CloseIcon = icon(lucide.X);
export const PlusIcon = icon(lucide.Plus);
export const MoreIcon = icon(lucide.Ellipsis);
export const EditIcon = icon(lucide.Pencil);
export const CopyIcon = icon(lucide.Copy);
export const LinkIcon = icon(lucide.Link2);
export const TrashIcon = icon(lucide.Trash);
export const SelectIcon = icon(lucide.SquareCheck);
export const BlockIcon = icon(lucide.Ban);
export const LogOutIcon = icon(lucide.LogOut, pointing);
export const SettingsIcon = icon(lucide.Settings2);
export const KeyboardIcon = icon(lucide.Keyboard);
export const QuickIcon = icon(lucide.Zap);
export const SunIcon = icon(lucide.Sun);
export const DeviceIcon = icon(lucide.Monitor);
export const LayoutIcon = icon(lucide.LayoutList);
export const InfoIcon = icon(lucide.Info);

// States
export const CheckIcon = icon(lucide.Check);
export const DoubleCheckIcon = icon(lucide.CheckCheck);
export const ClockIcon = icon(lucide.Clock);
export const AlertIcon = icon(lucide.CircleExclamationPoint);
export const WarningIcon = icon(lucide.TriangleAlert);
export const AdviceIcon = icon(lucide.Lightbulb);
export const EyeIcon = icon(lucide.Eye);
export const UnreadIcon = icon(lucide.MessageSquareDot, { className: 'filled-dot' });
export const BellIcon = icon(lucide.Bell);
export const MutedIcon = icon(lucide.BellOff);
export const MoonIcon = icon(lucide.Moon);

// The sidebar
export const HashIcon = icon(lucide.Hash);
export const LockIcon = icon(lucide.Lock);
export const EncryptedIcon = icon(lucide.ShieldLock);
export const PersonIcon = icon(lucide.User);
export const AddPersonIcon = icon(lucide.UserPlus);
export const PeopleIcon = icon(lucide.Users);
export const BotIcon = icon(lucide.Bot);
export const InboxIcon = icon(lucide.Inbox);
export const ActivityIcon = icon(lucide.AtSign);
export const InviteIcon = icon(lucide.UserPlus);
export const NewMessageIcon = icon(lucide.SquarePen);
export const CompassIcon = icon(lucide.Compass);
export const StarIcon = icon(lucide.Star);
export const FolderIcon = icon(lucide.Folder);
export const ArchiveIcon = icon(lucide.Archive);
export const UnarchiveIcon = icon(lucide.ArchiveArrowUp);
export const ClusterIcon = icon(lucide.Network);
export const IntegrationIcon = icon(lucide.Plug);
export const HeartbeatIcon = icon(lucide.HeartPulse);

// Messages
export const MessageIcon = icon(lucide.MessageSquare);
export const SendIcon = icon(lucide.ArrowUp);
export const ReplyIcon = icon(lucide.Reply, pointing);
export const ForwardIcon = icon(lucide.Forward, pointing);
export const ThreadIcon = icon(lucide.MessagesSquare, pointing);
export const MoveIcon = icon(lucide.CornerDownRight, pointing);
export const MentionIcon = icon(lucide.AtSign);
export const SmileIcon = icon(lucide.FaceSlightlySmiling);
export const AddReactionIcon = icon(lucide.FaceSlightlySmilingPlus);
export const PinIcon = icon(lucide.Pin);
export const HelpIcon = icon(lucide.CircleHelp);
export const OnCallIcon = icon(lucide.Siren);
export const EscalateIcon = icon(lucide.ChevronsUp);
export const HandOverIcon = icon(lucide.ArrowRightLeft);
export const BookmarkIcon = icon(lucide.Bookmark);
export const PollIcon = icon(lucide.ChartNoAxesColumn);

// Incidents
export const IncidentIcon = icon(lucide.Flame);
export const UpdateIcon = icon(lucide.Megaphone, pointing);
export const TimelineIcon = icon(lucide.ListClock);
export const FollowUpIcon = icon(lucide.Flag);
export const DetachIcon = icon(lucide.Unlink);

// Formatting
export const FormatIcon = icon(lucide.CaseSensitive);
export const BoldIcon = icon(lucide.Bold, { strokeWidth: 2.5 });
export const ItalicIcon = icon(lucide.Italic);
export const StrikeIcon = icon(lucide.Strikethrough);
export const CodeIcon = icon(lucide.Code);
export const CodeBlockIcon = icon(lucide.SquareCode);
export const QuoteIcon = icon(lucide.TextQuote, pointing);
export const ListIcon = icon(lucide.List, pointing);
export const NumberedListIcon = icon(lucide.ListOrdered);
export const WrapIcon = icon(lucide.TextWrap);

// Files
export const AttachIcon = icon(lucide.Paperclip);
export const DownloadIcon = icon(lucide.Download);
export const FileIcon = icon(lucide.File);
export const PicturesIcon = icon(lucide.Image);
export const CropIcon = icon(lucide.Crop);
export const RotateIcon = icon(lucide.RotateCwSquare);
export const PlayIcon = icon(lucide.Play, filled);
export const PauseIcon = icon(lucide.Pause, filled);
export const StopIcon = icon(lucide.Square, filled);

// Calls
export const PhoneIcon = icon(lucide.Phone);
export const HangUpIcon = icon(lucide.Phone, { ...filled, style: { ...filled.style, rotate: '135deg' } });
export const MicrophoneIcon = icon(lucide.Mic);
export const MicrophoneOffIcon = icon(lucide.MicOff);
export const CameraIcon = icon(lucide.Video);
export const CameraOffIcon = icon(lucide.VideoOff);
export const ScreenIcon = icon(lucide.MonitorUp);
export const FullScreenIcon = icon(lucide.Maximize);
