import { useMessages } from '../../messages';
import { SearchIcon } from '../../shared/ui/icons';

export function SearchButton({ open }: { open: () => void }) {
  const t = useMessages().palette;
  return (
    <button
      type="button"
      className="bar-button palette-button"
      aria-label={t.open}
      aria-keyshortcuts="Control+K"
      title={`${t.open} (Ctrl+K)`}
      onClick={open}
    >
      <SearchIcon />
    </button>
  );
}
