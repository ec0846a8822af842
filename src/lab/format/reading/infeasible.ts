/** Finds checks that ask for what can't be tried. Labs with them exist and have results, so they still open. */
import { FIELDS } from '../mistakes';
import type { Check, Lab } from '../model';
import type { Problem } from '../problem';

function problemsIn({ path, behaviour, after }: Check, source: Lab['source']): Problem[] {
  if (after) return problemsIn(after.check, source);

  const { servedAt, withstands } = behaviour ?? {};
  if (servedAt?.shows !== undefined && !/^https?:\/\//.test(servedAt.address))
    return [source.problem([...path, 'servedAt', 'shows'], FIELDS.showsWithoutUrl())];

  return withstands?.[0] === 'fence-outage' ? [source.problem([...path, 'withstands'], FIELDS.outageFirst())] : [];
}

export function infeasibleChecks({ goals, exam, source }: Lab): Problem[] {
  const checks = [
    ...goals.flatMap((goal) => goal.checks),
    ...exam.flatMap(({ expect }) => expect.map(({ check }) => check)),
  ];

  // The checks that one entry with `each` stands for share their place.
  const byEntry = new Map(checks.map((check) => [check.path.join(), check]));
  return [...byEntry.values()].flatMap((check) => problemsIn(check, source));
}
