import styles from './notebook.module.css';

interface Props<Value extends string> {
  readonly label?: string;
  readonly values: readonly Value[];
  readonly names: Readonly<Record<Value, string>>;
  readonly chosen: Value | undefined;
  readonly choose: (value: Value) => void;
}

/** Buttons rather than radios, whose arrow keys would play every reading that they pass. */
export function Choice<Value extends string>({ label, values, names, chosen, choose }: Props<Value>) {
  return (
    <fieldset className={`segmented ${styles.choice}`} aria-label={label}>
      {values.map((value) => (
        <button type="button" key={value} aria-pressed={value === chosen} onClick={() => choose(value)}>
          {names[value]}
        </button>
      ))}
    </fieldset>
  );
}
