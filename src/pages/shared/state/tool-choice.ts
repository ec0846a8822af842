import { toolSetNamed } from '../../../kernel/tool-set';
import type { ToolSetName } from '../../../world/tool-set';
import { browserStorage } from './browser-storage';

const KEY = 'quorate.tools';

let chosen = toolSetNamed(browserStorage.read(KEY));

export const choiceListeners = new Set<() => void>();

/** The tool set that labs, drills and practice clusters begin with. Undefined until the user or a link has chosen one. */
export const chosenTools = (): ToolSetName | undefined => chosen;

/** Remembers a choice. Anything but the name of a tool set is ignored, since it may come from a link. */
export function chooseTools(name: string | null): void {
  const tools = toolSetNamed(name);
  if (tools === undefined) return;
  chosen = tools;
  browserStorage.write(KEY, tools);
  for (const listener of choiceListeners) listener();
}
