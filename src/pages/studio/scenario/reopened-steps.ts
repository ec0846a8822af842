/** The steps of a scenario that comes back as a zip, a folder or a link. */
import { filesOf, scenarioOf } from '../../../authoring/scenario/files';
import { stepsOf } from '../../../authoring/script-text';
import { withFormatOf } from '../../../authoring/stated-format';
import { recover } from '../../../kernel/expected-errors';
import type { LabFiles } from '../../../lab/format/files';
import { readDirective } from '../../../simulation/scripts/directive';
import { isDirective, ScriptError } from '../../../simulation/scripts/script';
import type { RecordedStep } from '../sandbox/recorder';
import type { ScenarioSteps } from './steps';

function recordingOf(script: string): RecordedStep[] {
  const recording: RecordedStep[] = [];
  let pause = 0;

  for (const step of stepsOf(script)) {
    const { machine, user, command } = step;
    const directive = isDirective(step) ? readDirective(step) : undefined;

    if (directive && !('fault' in directive)) pause += directive.wait * 1000;
    else {
      recording.push({ machine, user, command, pause, status: 0, fault: directive?.fault, isTest: false });
      pause = 0;
    }
  }
  return recording;
}

/** Undefined for any other lab. */
export function reopenedSteps(files: LabFiles): ScenarioSteps | undefined {
  const scenario = scenarioOf(files);
  if (!scenario) return undefined;

  // After an edit of lab.yaml, each file that differs from what the steps go on to write counts as edited by hand.
  const written = withFormatOf(files, filesOf(scenario));
  const isUnedited = written['lab.yaml'] === files['lab.yaml'];

  return recover(ScriptError, undefined, () => ({
    step: 'test',
    reached: 'handOut',
    scenario,
    recordings: { damage: recordingOf(scenario.damage), repair: recordingOf(scenario.repair) },
    addedFaults: scenario.faults,
    written: isUnedited ? written : {},
  }));
}
