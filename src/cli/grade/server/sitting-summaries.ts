import type { Entries } from '../../../classroom/gradebook/entries';
import { labOf } from '../../../classroom/gradebook/kept-labs';
import { type SittingSummary, summariesIn, summaryEntry } from '../../../classroom/grades/sitting-results';
import type { SittingWork } from '../../../classroom/sittings/protocol';
import { resultDigest } from '../../../engine/class/digest';
import { sittingResult } from '../../../engine/sittings/result';
import type { Catalogue } from '../../../lab/catalogue';
import type { ClassSource } from './class-source';

/** The entries for the sittings that have begun, ended, been reopened or been given other input. */
export async function changedSummaries(source: ClassSource, entries: Entries): Promise<[string, string][]> {
  const known = new Map(summariesIn(entries).map((summary) => [summary.id, summary]));
  return (await source.sittings()).flatMap((sitting) => {
    const before = known.get(sitting.id);
    if (!before || before.input !== sitting.input)
      return [summaryEntry({ ...sitting, results: before?.results ?? [] })];

    const isSame = before.endedAt === sitting.endedAt && before.number === sitting.number;
    return isSame ? [] : [summaryEntry({ ...before, ...sitting })];
  });
}

/** Makes a result of an ended sitting's input, which is then graded like any other. Without `text`, the summary says why not. */
export async function resultOfSitting(
  summary: SittingSummary,
  { paper, seed, release, entries }: SittingWork,
  catalogue: Catalogue,
): Promise<{ entry: [string, string]; text?: string }> {
  const { id, name, student, endedAt = 0 } = summary;
  try {
    const lab = await labOf(paper.id, paper);
    const files = typeof lab === 'string' ? await catalogue.files(lab) : lab;
    const result = await sittingResult({ id, seed, release, tools: paper.tools, entries, endedAt }, files, {
      name,
      sender: student,
    });

    const text = JSON.stringify(result);
    const counted = resultDigest(text);
    return {
      text,
      entry: summaryEntry({ ...summary, counted, refused: undefined, results: [...summary.results, counted] }),
    };
  } catch (error) {
    // Whatever one student's input causes, the others' sittings must be graded.
    if (!(error instanceof Error)) throw error;
    return { entry: summaryEntry({ ...summary, refused: { reason: 'crash', about: error.message } }) };
  }
}
