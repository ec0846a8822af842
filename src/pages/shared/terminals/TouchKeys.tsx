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

/** A toolbar with the keys that on-screen keyboards lack. */
export function TouchKeys({ machine }: { machine: string }) {
  const t = useMessages().terminal;
  const [control, setControl] = useState(false);
  const terminal = terminalOf(machine);
  terminal.onControlUsed = () => setControl(false);
  return (
    // Taking focus would dismiss the on-screen keyboard.
    <div className="touch-keys" role="toolbar" aria-label={t.keys} onPointerDown={(event) => event.preventDefault()}>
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
