import type { Terminal } from '@xterm/xterm';

/** Anything but Latin, punctuation, arrows, box drawing and Hangul, whose widths xterm's own table has right. */
const NEEDS_TABLE = /[^\0-\u024f\u2010-\u2199\u2500-\u25f7\u3131-\u318e\uac00-\ud7a3]/;

/** An operating system command of our own. xterm writes nothing further until its handler has finished. */
const LOAD_TABLE = 7701;

const loading = new WeakSet<Terminal>();

/** Call it before writing `text`. If that needs the Unicode 11 width table, the terminal loads the table first. */
export function awaitWidths(xterm: Terminal, text: string): void {
  if (loading.has(xterm) || !NEEDS_TABLE.test(text)) return;
  loading.add(xterm);
  const handler = xterm.parser.registerOscHandler(LOAD_TABLE, async () => {
    const { Unicode11Addon } = await import('@xterm/addon-unicode11');
    xterm.loadAddon(new Unicode11Addon());
    xterm.unicode.activeVersion = '11';
    return true;
  });
  xterm.write(`\x1b]${LOAD_TABLE}\x07`, () => handler.dispose());
}
