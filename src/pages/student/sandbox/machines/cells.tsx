import { PREPARATIONS } from '../../../../lab/format/site/schema';
import { useMessages } from '../../../messages';
import type { Change, Fields } from './description';
import { machineMessages } from './messages';

export interface TableProps {
  readonly fields: Fields;
  readonly change: (...changes: Change[]) => void;
}

interface CellProps {
  readonly label: string;
  readonly value: string | undefined;
  readonly placeholder?: string;
  readonly onChange: (value: string) => void;
}

export function TextCell({ label, value = '', placeholder, onChange }: CellProps) {
  return (
    <input
      aria-label={label}
      value={value}
      placeholder={placeholder}
      spellCheck={false}
      autoCapitalize="none"
      autoComplete="off"
      onChange={({ target }) => onChange(target.value.trim())}
    />
  );
}

/** Without a value, the machines differ. */
export function PreparationCell({ label, value = '', onChange }: CellProps) {
  const t = useMessages(machineMessages);
  return (
    <select aria-label={label} value={value} onChange={({ target }) => onChange(target.value)}>
      {value === '' && <option value="">{t.mixed}</option>}
      {PREPARATIONS.map((stage) => (
        <option key={stage} value={stage}>
          {t.preparations[stage]}
        </option>
      ))}
    </select>
  );
}

export function SignButton({ sign, label, onClick }: { sign: '+' | '−' | '×'; label: string; onClick: () => void }) {
  return (
    <button type="button" className="quiet-button" aria-label={label} title={label} onClick={onClick}>
      {sign}
    </button>
  );
}
