import type { Language } from '../../../../text/translated';
import type { TerminalName } from '../../../shared/terminals/terminal-name';
import { useNarrow } from '../../../shared/ui/use-narrow';
import {
  closeTerminal,
  isSplitOff,
  moveBack,
  moveBelow,
  moveRight,
  openBelow,
  openBeside,
  sharesPane,
  toggleFullTerminal,
} from './actions';
import { activeTerminal } from './focus';
import { terminalsMessages } from './messages';
import { toggleSeveral } from './toggle-several';

interface TerminalCommand {
  readonly keys: string;
  /** The key that is pressed with Alt, as `KeyboardEvent.code` names it. */
  readonly code: string;
  readonly run: (name: TerminalName) => void;
  readonly appliesTo?: (name: TerminalName) => boolean;
  /** A narrow window shows one terminal at a time. */
  readonly needsPanes?: true;
}

/** The menu, the keys, their list and the search all offer these. */
export const COMMANDS = {
  add: { keys: 'Alt+N', code: 'KeyN', run: openBeside },
  addBelow: { keys: 'Alt+Shift+N', code: 'KeyN', run: openBelow, needsPanes: true },
  moveBelow: { keys: 'Alt+Shift+↓', code: 'ArrowDown', run: moveBelow, appliesTo: sharesPane, needsPanes: true },
  moveRight: { keys: 'Alt+Shift+→', code: 'ArrowRight', run: moveRight, appliesTo: sharesPane, needsPanes: true },
  moveBack: { keys: 'Alt+Shift+↑', code: 'ArrowUp', run: moveBack, appliesTo: isSplitOff, needsPanes: true },
  close: { keys: 'Alt+Shift+X', code: 'KeyX', run: closeTerminal, appliesTo: ({ number }) => number > 1 },
  maximize: { keys: 'Alt+Enter', code: 'Enter', run: toggleFullTerminal, needsPanes: true },
  several: { keys: 'Alt+S', code: 'KeyS', run: toggleSeveral },
} satisfies Record<string, TerminalCommand>;

export type CommandName = keyof typeof COMMANDS;

const NAMES = Object.keys(COMMANDS) as CommandName[];

export function applies(command: CommandName, terminal: TerminalName, hasPanes: boolean): boolean {
  const { appliesTo, needsPanes }: TerminalCommand = COMMANDS[command];
  return (hasPanes || !needsPanes) && (appliesTo?.(terminal) ?? true);
}

function runOnActive(command: CommandName): void {
  const terminal = activeTerminal();
  if (applies(command, terminal, !useNarrow.getState())) COMMANDS[command].run(terminal);
}

/** Each acts on the terminal that was used last. */
export const terminalCommands = (language: Language) =>
  NAMES.map((name) => ({
    label: terminalsMessages[language][name],
    keys: COMMANDS[name].keys,
    run: () => runOnActive(name),
  }));

/** What a key that is pressed with Alt does. */
export function commandForKey({ code, shiftKey }: KeyboardEvent): (() => void) | undefined {
  const found = NAMES.find(
    (name) => COMMANDS[name].code === code && COMMANDS[name].keys.includes('Shift') === shiftKey,
  );
  return found && (() => runOnActive(found));
}
