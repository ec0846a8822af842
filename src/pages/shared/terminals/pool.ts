import type { IBuffer } from '@xterm/xterm';
import { FIRST_TERMINAL } from '../state/engine';
import { afterFirstPrompt } from '../state/first-prompt';
import { useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { MachineTerminal } from './machine-terminal';

/** The engine takes longer than this to its first word. */
const FACE_PATIENCE_MS = 100;

const terminals = new Map<string, MachineTerminal>();

/** The terminal of a machine; made when first asked for. */
export function terminalOf(machine: string): MachineTerminal {
  let terminal = terminals.get(machine);
  if (!terminal) {
    const id = machine === FIRST_TERMINAL.machine ? FIRST_TERMINAL.id : terminals.size + 2;
    terminal = new MachineTerminal(id, machine);
    terminals.set(machine, terminal);
  }
  return terminal;
}

/** What a machine's terminal shows, scrollback included, as text: the canvas has none for tests and scripts to read. */
export function screenText(machine: string): string {
  const buffer = terminals.get(machine)?.xterm.buffer.active;
  return buffer ? bufferText(buffer) : '';
}

export function bufferText(buffer: IBuffer): string {
  const lines: string[] = [];
  for (let row = 0; row < buffer.length; row++) {
    const line = buffer.getLine(row);
    const text = line?.translateToString(true) ?? '';
    if (line?.isWrapped && lines.length > 0) lines[lines.length - 1] += text;
    else lines.push(text);
  }
  return lines.join('\n').trimEnd();
}

/** Keeps all terminals in step with the settings, and with the power of their machines. */
export function tendTerminals(): void {
  useSettings.subscribe((now, before) => {
    for (const terminal of terminals.values()) {
      if (now.fontSize !== before.fontSize) terminal.setFontSize(now.fontSize);
      if (now.screenReader !== before.screenReader) terminal.setScreenReader(now.screenReader);
    }
  });
  useSession.subscribe((now, before) => {
    if (now.view.machines === before.view.machines) return;
    for (const terminal of terminals.values()) terminal.connect();
  });
  // It shows what its shell says while the page that is to hold it is still being drawn.
  terminalOf(FIRST_TERMINAL.machine);
  // A Hangul face is sixteen times as big.
  afterFirstPrompt(() => void loadFace('가').then(remeasure));
}

/** The terminal's face for characters like those of `text`; where it can't be loaded, the next best one stays. */
async function loadFace(text: string): Promise<void> {
  await document.fonts.load('14px "Quorate Mono"', text).catch(() => []);
}

function remeasure(): void {
  for (const terminal of terminals.values()) terminal.remeasure();
}

/**
 * Waits for the face that cells are measured with: a terminal that is put on the page before it is measured and painted
 * twice. It is on its way with the code; where it is late, the terminal doesn't wait for it.
 */
export async function latinFace(): Promise<void> {
  let late = false;
  const face = loadFace('A').then(() => {
    if (late) remeasure();
  });
  const patience = new Promise<void>((resolve) => setTimeout(resolve, FACE_PATIENCE_MS));
  await Promise.race([face, patience]);
  late = true;
}
