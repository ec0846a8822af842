import type { LogFacts } from './facts';

export interface LogGap {
  readonly node: string;
  readonly from: number;
  readonly to: number;
}

/** A scheduler numbers its transitions one by one and logs each, so a skipped number shows that lines are missing. */
export function logGaps(facts: LogFacts): LogGap[] {
  const numbered = facts.of('transition').flatMap(({ witness, time, source }) => {
    const number = /Calculated transition (\d+)/i.exec(source.text)?.[1];
    return number === undefined ? [] : [{ witness, time, number: Number(number) }];
  });
  return [...Map.groupBy(numbered, ({ witness }) => witness)].flatMap(([node, transitions]) =>
    transitions.flatMap(({ time, number }, at) => {
      const previous = transitions[at - 1];
      return previous && number > previous.number + 1 ? [{ node, from: previous.time, to: time }] : [];
    }),
  );
}
