import { useState } from 'react';
import { comparedKey } from '../../../authoring/scenario/edit';
import { filesOf } from '../../../authoring/scenario/files';
import { entryOf } from '../../../kernel/records';
import type { ScenarioSteps } from './steps';

/** False for a draft that was closed between a change and the writing of its files. */
const isWritten = ({ scenario, compared, written }: ScenarioSteps) =>
  compared?.key === comparedKey(scenario) &&
  'lab.yaml' in written &&
  Object.entries(filesOf(scenario)).every(([name, text]) => !name.endsWith('.md') || entryOf(written, name) === text);

/** Until the author changes something, a scenario keeps its scripts and files, although this release may write others. */
export function useIsAsOpened(steps: ScenarioSteps): boolean {
  const [opened] = useState(() => (isWritten(steps) ? steps : null));

  return (['scenario', 'recordings', 'addedFaults'] as const).every((part) => steps[part] === opened?.[part]);
}
