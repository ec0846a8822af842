/** The steps by which the model brings about the facts that the student lacks. */
import type { Model } from '../model/model';
import type { Line } from '../work/line';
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
