/** Python's tracebacks, in which the exception tells what went wrong and the rows above it only where. */

import type { LogLine } from './parse';

const RELAYED = /(?:stderr:?|error output) \[(.*)\]$/;
const HEADING = /^(?:Traceback \(most recent|During handling of the above|The above exception was|[~^]*$)/;
const FRAME = /^File "[^"]+", line \d/;
const EXCEPTION = /^(?:[\w.]*(?:[Ee]rror|Exception)|\w+(?:\.\w+)+): /;

const rowOf = ({ text }: LogLine) => (RELAYED.exec(text)?.[1] ?? text).trim();

/** Headings, frames and their code. If the excerpt ends before the exception, they are all that is known, and none is returned. */
export function framesIn(lines: readonly LogLine[]): Set<LogLine> {
  const frames = new Set<LogLine>();
  let hasException = false;
  for (const [at, line] of lines.entries()) {
    const [row, above] = [rowOf(line), lines[at - 1]];
    const isCode = above?.node === line.node && above.daemon === line.daemon && FRAME.test(rowOf(above));
    if (EXCEPTION.test(row)) hasException ||= frames.size > 0;
    else if (isCode || FRAME.test(row) || HEADING.test(row)) frames.add(line);
  }
  return hasException ? frames : new Set();
}
