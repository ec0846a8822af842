/** What each command of the course is expected to do, and where that expectation comes from. */
import { parse } from 'yaml';
import writtenOutput from './course-output.yaml?raw';

/** An entry of the course's `commands.yaml`. */
export interface CourseCommand {
  id: string;
  chapter: { slug: string };
  run_on: string[];
  run: string;
  expect: 'ok' | 'error' | 'warning' | 'output-only' | 'interactive';
  /** `ran`: observed with the real tools. `source`: read in their source. `knowledge`: not verified. */
  evidence?: 'ran' | 'source' | 'knowledge';
  message?: string;
  hint?: string;
  edit?: { file: string; replace?: string; by?: string; content?: string; set?: Record<string, string> };
}

const WRITTEN = parse(writtenOutput) as Record<string, string | { status: number; output: string } | undefined>;

export interface Expectation {
  /** The exact exit status, or `failure` for any but 0. */
  readonly status: number | 'failure';
  /** Each must occur in the output. If there is none, the command must print nothing. */
  readonly lines: readonly RegExp[];
}

export function expectationOf({ id, expect, message = '' }: CourseCommand): Expectation {
  const written = WRITTEN[id] ?? '';
  const { status, output } = typeof written === 'string' ? { status: 0, output: written } : written;
  return { status: expect === 'error' ? 'failure' : status, lines: linePatterns(`${message}\n${output}`) };
}

/** A case counts as recorded only if its expected text was copied from a run of the real tools. */
export function originOf({ evidence, message = '' }: CourseCommand): 'recorded' | 'source' | 'knowledge' {
  if (linePatterns(message).length === 0) return 'knowledge';
  return evidence === 'ran' ? 'recorded' : (evidence ?? 'knowledge');
}

/** The lines of a message as patterns: `…` stands for any text and `<word>` for a value. A line in brackets is a remark. */
export function linePatterns(message: string): RegExp[] {
  return message
    .split('\n')
    .map((line) => line.trim().replace(/^\(ends in\) /, ''))
    .filter((line) => line !== '' && line !== '…' && !line.startsWith('(') && !line.startsWith('…('))
    .map((line) => {
      const source = line
        .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
        .replace(/…(\\\(.*\\\))?/g, '.*')
        .replace(/<[^>]+>/g, '(?:\\S+|<[^>]+>)')
        // pcs asks whichever node answers first to reload.
        .replace(/^\S+(?=: Corosync configuration reloaded)/, '\\S+')
        .replace(/\s+/g, '\\s+');
      return new RegExp(source);
    });
}
