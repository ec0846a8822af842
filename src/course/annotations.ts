import { BoundedRegExp } from '../text/regex/bounded-regexp';
import type { Note } from './schema';

export interface AnnotatedLine {
  readonly text: string;
  readonly note: Note | undefined;
}

/** Attaches each note to the first line that its pattern matches. Throws PatternLimitError. */
export function annotate(output: string, notes: readonly Note[]): AnnotatedLine[] {
  const lines = output.split('\n');
  const lineOf = ({ at }: Note) => {
    const pattern = new BoundedRegExp(at);
    return lines.findIndex((line) => pattern.test(line));
  };
  const noteByLine = new Map(notes.map((note) => [lineOf(note), note]));
  return lines.map((text, index) => ({ text, note: noteByLine.get(index) }));
}
