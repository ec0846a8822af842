const NAMED = new Map(
  Object.entries({
    Enter: '\r',
    Escape: '\x1b',
    Tab: '\t',
    Space: ' ',
    BSpace: '\x7f',
    Up: '\x1b[A',
    Down: '\x1b[B',
    Right: '\x1b[C',
    Left: '\x1b[D',
    PPage: '\x1b[5~',
    NPage: '\x1b[6~',
    'C-Up': '\x1b[1;5A',
    'C-Down': '\x1b[1;5B',
    'C-Right': '\x1b[1;5C',
    'C-Left': '\x1b[1;5D',
  }),
);

/** What a terminal sends for a key of that name; any other word is its letters. */
export function keyOf(name: string): string {
  return NAMED.get(name) ?? (/^C-[a-z]$/i.test(name) ? String.fromCharCode(name.charCodeAt(2) & 31) : name);
}

/** Commands by the key that follows the prefix. */
export const BINDINGS: Readonly<Record<string, string>> = {
  '"': 'split-window',
  '%': 'split-window -h',
  c: 'new-window',
  d: 'detach-client',
  n: 'next-window',
  p: 'previous-window',
  l: 'last-window',
  o: 'select-pane -t :.+',
  z: 'resize-pane -Z',
  x: 'kill-pane',
  '&': 'kill-window',
  ',': 'rename-window',
  $: 'rename-session',
  '[': 'copy-mode',
  Space: 'next-layout',
  ...Object.fromEntries([...'0123456789'].map((digit) => [digit, `select-window -t :${digit}`])),
  ...Object.fromEntries(
    ['Up', 'Down', 'Left', 'Right'].flatMap((arrow) => [
      [arrow, `select-pane -${arrow[0]}`],
      [`C-${arrow}`, `resize-pane -${arrow[0]}`],
    ]),
  ),
};
