/** What a draft stores of the six steps. */
import { newScenario, practiceCluster } from '../../../authoring/scenario/edit';
import type { Comparison, Scenario } from '../../../authoring/scenario/model';
import type { Fault } from '../../../faults/fault';
import type { LabFiles } from '../../../lab/format/files';
import type { Language } from '../../../text/translated';
import type { Recordings } from '../sandbox/scenario-replay';

export const STEP_NAMES = ['cluster', 'damage', 'repair', 'test', 'ticket', 'handOut'] as const;

export type StepName = (typeof STEP_NAMES)[number];

export interface ScenarioSteps {
  readonly step: StepName;
  /** The furthest step that was opened. */
  readonly reached: StepName;
  /** Its scripts and faults follow from `recordings` and `addedFaults`. */
  readonly scenario: Scenario;
  /** Everything that was typed or injected, so that it can be judged again after an earlier step has changed. */
  readonly recordings: Recordings;
  /** The faults to test that no recording has, as those of a zip. */
  readonly addedFaults: readonly Fault[];
  readonly compared?: { readonly key: string; readonly comparison: Comparison };
  /** The files as the steps last wrote them, from which edits by hand differ. */
  readonly written: LabFiles;
}

export const newSteps = (id: string): ScenarioSteps => ({
  step: 'cluster',
  reached: 'cluster',
  scenario: newScenario(id, practiceCluster('pair')),
  recordings: { damage: [], repair: [] },
  addedFaults: [],
  written: {},
});

export const isBefore = (one: StepName, other: StepName): boolean =>
  STEP_NAMES.indexOf(one) < STEP_NAMES.indexOf(other);

/** Empty until a ticket has a title. */
export function titleOf({ scenario: { tickets } }: ScenarioSteps, language: Language): string {
  const titles = [tickets[language], ...Object.values(tickets)].map((ticket) => ticket?.title.trim());
  return titles.find(Boolean) ?? '';
}
