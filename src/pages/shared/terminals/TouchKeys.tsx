import { useState } from 'react';
import { useMessages } from '../../messages';
import { terminalOf } from './pool';

const KEYS: readonly (readonly [label: string, data: string])[] = [
  ['Esc', '\x1b'],
  ['Tab', '\t'],
  ['←', '\x1b[D'],
  ['↑', '\x1b[A'],
  ['↓', '\x1b[B'],
  ['→', '\x1b[C'],
];

/** Keys that a phone's keyboard doesn't have, above it. */
export function TouchKeys({ machine }: { machine: string }) {
  const words = useMessages().terminal;
  const [control, setControl] = useState(false);
  const terminal = terminalOf(machine);
  terminal.onControlUsed = () => setControl(false);
  return (
    // Taking the focus would put the keyboard away.
    <div
      className="touch-keys"
      role="toolbar"
      aria-label={words.keys}
      onPointerDown={(event) => event.preventDefault()}
    >
      <button
        type="button"
        aria-pressed={control}
        onClick={() => {
          terminal.holdControl(!control);
          setControl(!control);
        }}
      >
        Ctrl
      </button>
      {KEYS.map(([label, data]) => (
        <button key={label} type="button" onClick={() => terminal.press(data)}>
          {label}
        </button>
      ))}
    </div>
  );
}
