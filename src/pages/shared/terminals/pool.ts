import type { IBuffer } from '@xterm/xterm';
import { EMPTY_VIEW, type PublicView } from '../../../engine/view';
import { provideTerminals } from '../state/actions';
import { FIRST_TERMINAL } from '../state/engine';
import { isCarriedOn } from '../state/entry';
import { useSession } from '../state/session';
import { useSettings } from '../state/settings';
import { guardControlW } from './close-guard';
import { usedNumber } from './last-used';
import { MachineTerminal } from './machine-terminal';
import { screenOwner, screens } from './screens';
import { terminalKey } from './terminal-name';

/** The faces of the first screen, which index.html preloads. Each that arrives later has the whole page laid out again. */
const LATIN_FONTS = ['14px "Quorate Mono"', 'bold 14px "Quorate Mono"', '14px "Quorate Sans"'];
/** How long to wait for them. The engine needs longer than this for its first output anyway. */
const FONT_TIMEOUT_MS = 100;

const terminals = new Map<string, MachineTerminal>();
let lastId: number = FIRST_TERMINAL.id;
let fontSizeOverride: number | null = null;
let areScreensStale = false;

/** Returns a terminal of a machine, by default the one that was used last. It is created on first use. */
export function terminalOf(machine: string, number = usedNumber(machine)): MachineTerminal {
  const key = terminalKey({ machine, number });
  let terminal = terminals.get(key);
  if (!terminal) {
    const id = key === FIRST_TERMINAL.machine ? FIRST_TERMINAL.id : ++lastId;
    terminal = new MachineTerminal(id, { machine, number });
    if (fontSizeOverride !== null) terminal.setFontSize(fontSizeOverride);
    terminals.set(key, terminal);
  }
  return terminal;
}

provideTerminals(terminalOf);

export const existingTerminal = (machine: string, number = usedNumber(machine)): MachineTerminal | undefined =>
  terminals.get(terminalKey({ machine, number }));

/** Gives all terminals this font size instead of the setting's. Null returns to the setting. */
export function overrideFontSize(size: number | null): void {
  fontSizeOverride = size;
  for (const terminal of terminals.values()) terminal.setFontSize(size ?? useSettings.getState().fontSize);
}

/**
 * Returns a terminal's text including scrollback. Tests and scripts need this because the WebGL canvas has no DOM text.
 */
export function screenText(machine: string, number = 1): string {
  const buffer = existingTerminal(machine, number)?.xterm.buffer.active;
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

/** Applies setting changes to all terminals, and reconnects them when their machines power on. */
export function syncTerminals(): void {
  useSettings.subscribe((now, before) => {
    for (const terminal of terminals.values()) {
      if (now.fontSize !== before.fontSize) terminal.setFontSize(now.fontSize);
      if (now.screenReader !== before.screenReader) terminal.setScreenReader(now.screenReader);
    }
  });
  useSession.subscribe((now, before) => {
    // A command that is still waiting was meant for the world that is being left.
    if (now.entering && !before.entering) for (const terminal of terminals.values()) terminal.cancelTyping();
    if (now.entering) return;
    if (before.entering) prepareScreens(now.view, before.view);
    else if (now.view.machines === before.view.machines) return;
    for (const terminal of terminals.values()) terminal.connect();
  });
  guardControlW();
  // Create the first terminal now, so that it receives its shell's output while the page is still rendering.
  terminalOf(FIRST_TERMINAL.machine, 1);
  // The browser loads a Hangul face only when one of its characters is first drawn.
  document.fonts.addEventListener('loadingdone', ({ fontfaces }) => {
    if (fontfaces.some(({ family, unicodeRange }) => family.includes('Quorate Mono') && /U\+AC/i.test(unicodeRange)))
      remeasure();
  });
}

/** Called during an entry: its lab's screens show the commands of another learner or of replaced work, and must not be seen. */
export function forgetScreens(): void {
  areScreensStale = true;
}

/** Stores the screens as they are now, for a backup. */
export function saveScreens(): void {
  for (const terminal of terminals.values()) terminal.saveScreen();
}

/** Deletes the screens of these labs now, also in the terminals, which would otherwise save them again. */
export function wipeScreens(isWiped: (lab: string | null) => boolean): void {
  for (const terminal of terminals.values()) terminal.discardScreen(isWiped);
  for (const lab of new Set(screens.labs())) if (isWiped(lab)) screens.clear(lab);
}

function copyScreens(from: string | null, to: string | null): void {
  screens.clear(to);
  for (const [terminal, screen] of Object.entries(screens.allOf(from ?? ''))) screens.save(to, terminal, screen);
}

function prepareScreens(view: PublicView, left: PublicView): void {
  const owner = screenOwner(view);
  if (left === EMPTY_VIEW) screens.adopt(owner, Object.keys(view.machines));
  if (areScreensStale) screens.clear(owner);
  // For the terminals that haven't been shown since the page was loaded.
  if (isCarriedOn() && owner !== screenOwner(left)) copyScreens(screenOwner(left), owner);
  for (const terminal of terminals.values()) {
    if (areScreensStale) terminal.discardScreen((lab) => lab === owner);
    if (owner !== screenOwner(left)) terminal.hasUserInput = false;
  }
  areScreensStale = false;
}

/** Focuses the terminal that was used last if it is on screen, and otherwise the first one that is. */
export function focusVisibleTerminal(): void {
  const used = existingTerminal(useSession.getState().activeMachine);
  [used, ...terminals.values()].find((terminal) => terminal?.element.offsetParent)?.focus();
}

function remeasure(): void {
  for (const terminal of terminals.values()) terminal.remeasure();
}

/**
 * Waits briefly for the Latin fonts, because a terminal attached before they load is measured and painted twice. If they
 * are late, terminals are measured again when they arrive.
 */
export async function waitForLatinFonts(): Promise<void> {
  let late = false;
  // On failure the fallback font stays in use.
  const fonts = Promise.allSettled(LATIN_FONTS.map((font) => document.fonts.load(font, 'A '))).then(() => {
    if (late) remeasure();
  });
  const timeout = new Promise<void>((resolve) => setTimeout(resolve, FONT_TIMEOUT_MS));
  await Promise.race([fonts, timeout]);
  late = true;
}
