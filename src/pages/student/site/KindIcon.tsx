import { BookIcon, SearchIcon, TypeIcon } from '../../shared/ui/icons';
import { ClockIcon, FlagIcon, PencilIcon } from './icons';

const ICONS = {
  chapter: BookIcon,
  lab: TypeIcon,
  shop: TypeIcon,
  challenge: FlagIcon,
  task: PencilIcon,
  drill: SearchIcon,
  exam: ClockIcon,
};

/** A kind of activity has the same icon on every page. */
export function KindIcon({ kind }: { kind: keyof typeof ICONS }) {
  const Icon = ICONS[kind];
  return <Icon />;
}
