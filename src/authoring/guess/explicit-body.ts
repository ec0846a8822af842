/** Rewrites the parts of a text that don't state their steps, and leaves all other lines as they are. */

import type { Part } from '../build/command';
import { fencedAt, withMargin } from '../explicit/fences';
import { withoutMarks } from '../explicit/marks';
import type { StepContent } from '../explicit/model';
import { printSteps } from '../explicit/print';
import { readWords } from '../explicit/words';
import { type Entry, OUTPUT } from './entries';
import { markedProse } from './marked-prose';
import { omissionsIn } from './omissions';
import type { Document, Staging } from './reading';
import { StatedSteps } from './stated';
import { StepGuesser } from './steps';
import { strayLines } from './stray-lines';

export interface Line {
  readonly text: string;
  /** The line of the author's text that it comes from. */
  readonly origin: number;
}

function traced(lines: readonly string[], part: Part): Line[] {
  const squeezed = (line: string) => withoutMarks(line).replace(/\s/g, '');
  const sources = part.lines.map(squeezed);
  let next = 0;

  return lines.map((text) => {
    const wanted = squeezed(text);
    const found = wanted === '' ? -1 : sources.findIndex((source, at) => at >= next && source.endsWith(wanted));
    if (found >= 0) next = found + 1;

    const at = found >= 0 || part.kind === 'prose' ? next - 1 : next;
    return { text, origin: part.line + Math.max(0, Math.min(at, sources.length - 1)) };
  });
}

/** What a fence hides from students stays hidden, however its block is divided. */
function withVisibilityOf({ info }: Part, step: StepContent): StepContent {
  const { isTask = info === 'task', isHidden = step.reading.isHidden } = readWords(info).stated;
  return { ...step, reading: { ...step.reading, isTask, isHidden } };
}

export function explicitBody(document: Document, { passages, cast }: Staging, asides: readonly Entry[]): Line[] {
  const { text } = document.source;
  const isFirstReading = !document.matter.settings.version;
  const lines = text.split('\n');
  const stated = new StatedSteps(text);
  const strays = isFirstReading ? strayLines(passages, asides, document.isCommand) : [];
  const omissions = omissionsIn(passages, []);
  const guesser = new StepGuesser(
    passages,
    cast,
    strays.map(({ line }) => line),
  );

  const body: Line[] = [];
  let done = 0;
  const copyUpTo = (end: number) => {
    for (; done < Math.min(end, lines.length); done++) body.push({ text: lines[done] as string, origin: done + 1 });
  };

  for (const [at, passage] of passages.entries()) {
    const { part, commands } = passage;
    const isInside = ({ line }: { line: number }) => line >= part.line && line < part.line + part.lines.length;
    const block = part.kind === 'code' && part.line - 2 >= done ? fencedAt(lines, part.line - 2) : undefined;
    const end = block?.end ?? part.line - 1 + part.lines.length;
    copyUpTo(block?.at ?? part.line - 1);

    // Once a text is explicit, a line outside its fences is code only behind a machine's prompt.
    const isCode = block || isFirstReading || commands.some(({ hosts }) => hosts.length > 0);
    if (part.kind === 'prose') {
      const omitted = omissions.filter(isInside).map(({ line }) => line);
      const findings = { asides: asides.filter(isInside), strays: strays.filter(isInside), omitted, isFirstReading };
      for (const line of traced(markedProse(passage, lines.slice(done, end), findings, guesser), part)) body.push(line);
    } else if (isCode && !stated.covers(part) && !OUTPUT.test(part.info)) {
      const before = passages[at - 1]?.part;
      const lead = before?.kind === 'prose' ? (before.lines.join('\n').trim().split('\n\n').at(-1) ?? '') : '';
      const found = guesser.block(passage, asides.filter(isInside), lead);
      const printed = printSteps(found.map((step) => withVisibilityOf(part, step)));
      const indented = withMargin(block?.margin ?? '', printed);
      for (const [index, line] of traced(printed, part).entries()) body.push({ ...line, text: indented[index] ?? '' });
    } else copyUpTo(end);

    done = end;
  }

  copyUpTo(lines.length);
  return body;
}
