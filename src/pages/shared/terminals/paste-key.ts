import type { Terminal } from '@xterm/xterm';

/** Whether the browser should paste. In a full-screen program, such as vi or nano, a plain Ctrl+V is that program's key. */
export function isPasteKey({ key, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent, xterm: Terminal): boolean {
  if (key === 'Insert') return shiftKey;
  if (!ctrlKey || altKey || metaKey || key.toLowerCase() !== 'v') return false;

  return shiftKey || xterm.buffer.active.type === 'normal';
}
