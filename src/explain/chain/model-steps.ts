/** The steps by which the model brings about the facts that the student lacks. */
import { remainingSteps } from '../edits/from-solution';
import { isSamePlace } from '../edits/likeness';
import { verbOf } from '../edits/tokens';
import { fileWrittenBy } from '../line-names';
import type { Model } from '../model/model';
import type { Line } from '../work/line';
import { isWait } from '../work/line';
import { historyOf } from './history';
import type { Link } from './links';

export function modelStepsFor({ replay, nearest }: Model, { wanted, step }: Link): Line[] {
  const { now, boot, was } = wanted;
  const changes = (replay ? historyOf(replay).changesOf(wanted) : []).filter(
    ({ effect }) =>
      (now !== was.now && effect.now === now && effect.was.now !== now) ||
      (boot !== was.boot && effect.boot === boot && effect.was.boot !== boot),
  );

  const lines = [step, ...changes.map(({ played }) => played.line)];
  return nearest.steps.filter((each) =>
    lines.some(({ machine, command }) => machine === each.machine && command === each.command),
  );
}

/** Those that no line of the student's stands for. */
export const skippedSteps = (model: Model, links: readonly Link[]): Line[] =>
  [...new Set(links.flatMap((link) => modelStepsFor(model, link)))].filter((step) =>
    model.nearest.missing.includes(step),
  );

/** A step of the cure that the student has passed over, and never tried there. It need not change a known fact. */
export function untriedStep({ attempts, nearest }: Model, cure: readonly Line[]): Line | undefined {
  const remaining = remainingSteps(attempts, nearest);
  const gaps = nearest.missing.filter(
    (step) => !remaining.includes(step) && !isWait(step) && !fileWrittenBy(step.command),
  );
  const wasTried = (step: Line) =>
    attempts.some(({ line }) => isSamePlace(line, step) && verbOf(line.command) === verbOf(step.command));

  return gaps.find(
    (step) =>
      cure.some((line) => !line.completes && line.machine === step.machine && line.command === step.command) &&
      !wasTried(step),
  );
}
