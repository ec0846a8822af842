import { useState } from 'react';
import { useMessages } from '../../messages';
import type { MachineTerminal } from './machine-terminal';

const KEYS: readonly (readonly [label: string, data: string])[] = [
  ['Esc', '\x1b'],
  ['Tab', '\t'],
  ['←', '\x1b[D'],
  ['↑', '\x1b[A'],
  ['↓', '\x1b[B'],
  ['→', '\x1b[C'],
];

/** A toolbar with the keys that on-screen keyboards lack. */
export function TouchKeys({ terminal }: { terminal: Pick<MachineTerminal, 'control' | 'press'> }) {
  const t = useMessages().terminal;
  const [control, setControl] = useState(false);
  terminal.control.onUsed = () => setControl(false);
  return (
    // Taking focus would dismiss the on-screen keyboard.
    <div className="touch-keys" role="toolbar" aria-label={t.keys} onPointerDown={(event) => event.preventDefault()}>
      <button
        type="button"
        aria-pressed={control}
        onClick={() => {
          terminal.control.isHeld = !control;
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
