import * as z from 'zod/mini';
import { entryOf } from '../../kernel/records';
import { LIMITS } from '../../lab/format/limits';
import { FILES } from '../../lab/format/mistakes';
import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import { type Path, Source } from '../../lab/format/reading/source';
import { expandRanges, parseScript, ScriptError } from '../../simulation/scripts/script';
import type { Mistake } from '../../text/mistake';
import { BoundedRegExp } from '../../text/regex/bounded-regexp';
import { PatternLimitError } from '../../text/regex/limit';
import { asTranslated, type Translated } from '../../text/translated';
import { type Erratum, type Line, normalize, PLACEHOLDER } from './erratum';
import { ERRATA } from './messages';

const text = z.union([z.string(), z.strictObject({ ko: z.string(), en: z.string() })]);

const entrySchema = z.strictObject({
  id: z.string(),
  printed: z.string(),
  command: z.optional(z.string()),
  output: z._default(z.string(), ''),
  status: z.optional(z.int()),
  late: z._default(z.boolean(), false),
  if: z._default(z.string(), ''),
  why: text,
  fix: z._default(z.string(), ''),
});

const fileSchema = z.array(z.strictObject({ slide: text, errata: z.array(entrySchema) }));

type Entry = z.infer<typeof entrySchema>;
type Report = (path: Path, mistake: Mistake) => void;

const CONTROL = /[^\P{Cc}\n\t]/u;

/** Reads a file of errata that adds to `known`, and returns the new ones. Throws LabError with all of its problems. */
export function readErrata(file: string, content: string, known: readonly Erratum[] = []): Erratum[] {
  if (content.length > LIMITS.text) throw new LabError([problemIn(file, FILES.tooLong(LIMITS.text))]);
  const problems: Problem[] = [];
  let errata: Erratum[] = [];
  try {
    const source = new Source(content.replaceAll('\r\n', '\n'));
    errata = errataOf(source, known, (path, mistake) => problems.push(source.problem(path, mistake)));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    problems.push(...error.problems);
  }
  if (problems.length > 0) throw new LabError(problems.map((problem) => ({ ...problem, file })));
  return errata;
}

function errataOf(source: Source, known: readonly Erratum[], report: Report): Erratum[] {
  const parsed = fileSchema.safeParse(
    source.mapTexts((value, path) => {
      if (CONTROL.test(value)) report(path, ERRATA.control());
      return value;
    }),
  );
  for (const issue of parsed.error?.issues ?? []) {
    const { path } = issue;
    if (issue.code === 'unrecognized_keys')
      for (const key of issue.keys) report([...path, key], ERRATA.unknownField(key));
    else if (source.valueAt(path) === undefined) report(path, ERRATA.missing());
    else report(path, ERRATA.wrongType(issue.code === 'invalid_type' ? issue.expected : 'string | {ko: …, en: …}'));
  }
  const ids = new Set(known.map(({ id }) => id));
  return (parsed.data ?? []).flatMap(({ slide, errata }, section) =>
    errata.flatMap((entry, at) => {
      const reportHere: Report = (path, mistake) => report([section, 'errata', at, ...path], mistake);
      if (ids.has(entry.id)) reportHere(['id'], ERRATA.duplicate(entry.id));
      ids.add(entry.id);
      return compile(entry, asTranslated(slide), reportHere) ?? [];
    }),
  );
}

const exactly = (command: string) => `^${RegExp.escape(normalize(command))}$`;

function compile(entry: Entry, slide: Translated, report: Report): Erratum | undefined {
  const script = (field: 'printed' | 'if' | 'fix'): Line[] | undefined => {
    try {
      return expandRanges(parseScript(entry[field])).map(({ machine, command }) => ({ machine, command }));
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      return void report([field], error.mistake);
    }
  };
  const pattern = (field: 'command' | 'output', source: string, sample: string): RegExp | undefined => {
    try {
      const compiled = new BoundedRegExp(source, 'm');
      compiled.test(sample);
      return compiled;
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof PatternLimitError)) throw error;
      return void report([field], ERRATA.pattern(error.message.replace(/^.*: /s, '')));
    }
  };
  const [lines, conditions, fix] = [script('printed'), script('if'), script('fix')];
  const printed = lines?.length === 1 ? lines[0] : undefined;
  if (lines && !printed) report(['printed'], ERRATA.oneLine());
  const command = printed && pattern('command', entry.command ?? exactly(printed.command), normalize(printed.command));
  const output = pattern('output', entry.output, '');
  if (output?.test('') && entry.status === undefined) report(['output'], ERRATA.anyFailure());
  if (!printed || !command || !output || !conditions || !fix) return undefined;
  const match = command.exec(normalize(printed.command));
  if (!match && !entry.late) report(['command'], ERRATA.notPrinted());
  for (const field of ['if', 'fix'] as const)
    for (const [, name = ''] of entry[field].matchAll(PLACEHOLDER))
      if (entryOf(match?.groups, name) === undefined) report([field], ERRATA.placeholder(name));
  const { id, status, late, why } = entry;
  return { id, slide, printed, why: asTranslated(why), fix, command, output, status, isLate: late, conditions };
}
