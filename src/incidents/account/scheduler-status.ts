/** The state that the scheduler logs before each decision. It is no event, so it is read only from excerpts. */

import { componentOf } from '../logs/components';
import type { LogLine } from '../logs/parse';
import { lineMessages } from './line-messages';
import { type Statement, statement } from './statement';

const STATE = String.raw`((?:(?:Started|Stopped|Starting|Stopping|FAILED|Master|Slave|Promoted|Unpromoted) ?){1,2}[\w.-]*(?: \([\w, ]+\))?)`;
const WORDINGS = [
  ['listed', String.raw`([\w.:-]+)\s+\(\w+:\S+\):\s+${STATE}$`],
  ['left', String.raw`Leave\s+([\w.:-]+)\s+\(${STATE}\)`],
  ['listed', String.raw`Node ([\w.-]+) is (online|offline|standby|pending|shutting down)$`],
  ['nowhere', String.raw`(?:Resource )?([\w.:-]+) cannot run anywhere`],
  ['failures', String.raw`([\w.:-]+) has failed (\d+|INFINITY) times? on ([\w.-]+)`],
] as const;
const PATTERNS = WORDINGS.map(
  ([key, source]) => [key, new RegExp(String.raw`^(?:\w+:\s+)?(?:\* )?${source}`)] as const,
);

function statusIn(line: LogLine): Statement[] {
  return PATTERNS.flatMap(([key, pattern]) => {
    const [matched, name = '', state = '', node = ''] = pattern.exec(line.text) ?? [];
    return matched ? statement(({ language }) => lineMessages[language].status[key](name, state, node), [line]) : [];
  });
}

export function schedulerStatus(lines: readonly LogLine[]): Statement[] {
  const told = lines
    .filter(({ daemon }) => componentOf(daemon) === 'scheduler')
    .flatMap((line) => statusIn(line).map((each) => ({ ...each, time: line.time || null })));
  return [...Map.groupBy(told, ({ text }) => text.en).values()].map((same) => ({
    ...same[0],
    sources: same.flatMap(({ sources }) => sources),
  }));
}
