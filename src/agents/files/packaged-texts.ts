/** Tells the agents' scripts and library from a student's edits. */
import { entryOf } from '../../kernel/records';
import { LIBRARY, LIBRARY_TEXTS } from './library';
import { agentScripts } from './scripts';

/** By their paths. */
export const PACKAGED_TEXTS: Readonly<Record<string, string>> = Object.fromEntries([
  ...Object.entries(agentScripts).map(([agent, text]) => [`/usr/lib/ocf/resource.d/${agent}`, text]),
  ...Object.entries(LIBRARY_TEXTS).map(([name, text]) => [`${LIBRARY}/${name}`, text]),
]);

export const isPackagedText = (path: string, text: string): boolean => text === entryOf(PACKAGED_TEXTS, path);
