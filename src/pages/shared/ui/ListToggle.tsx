import { ListIcon } from './icons';

interface ListToggleProps {
  readonly label: string;
  readonly asList: boolean;
  readonly onChange: (asList: boolean) => void;
}

/** Switches a panel between its drawing and a list of the same information. */
export function ListToggle({ label, asList, onChange }: ListToggleProps) {
  return (
    <button
      type="button"
      className="bar-button list-toggle"
      aria-pressed={asList}
      aria-label={label}
      title={label}
      onClick={() => onChange(!asList)}
    >
      <ListIcon />
    </button>
  );
}
