import { rosterMessages } from '../../classroom/roster/messages';
import { modeText, notesOf, type Row, toolsText } from '../../classroom/roster/roster';
import type { ExamFault } from '../../engine/ports';
import { entryOf } from '../../kernel/records';
import { toolSetOf } from '../../kernel/tool-set';
import { evidenceMessages } from '../../lab/grading/evidence-messages';
import { failureReport } from '../../lab/grading/failure-report';
import type { Language } from '../../text/translated';
import { evidenceLines } from '../evidence-lines';

/** A name or a file is a student's text, and must not reach the terminal as control characters. */
export const printable = (text: string): string => text.replace(/[\x00-\x1f\x7f-\x9f]/g, ' ');

/** The failed trials in full, and the others as a number. Nothing if all were passed. */
function examLines(trials: readonly ExamFault[], language: Language): string[] {
  const failed = trials.filter(({ verdict }) => verdict === 'failed');
  if (failed.length === 0) return [];

  const unneeded = trials.filter(({ isUnneeded }) => isUnneeded).length;
  const passed = trials.length - failed.length - unneeded;
  return [
    ...failed.flatMap((trial) => {
      const { headline, rest, test } = failureReport(trial, language);
      const lines = [rest, test].filter(Boolean).concat(evidenceLines(trial.evidence, language));
      return [`  ✗ ${headline}`, ...lines.map((line) => `    ${line}`)];
    }),
    ...(passed > 0 ? [`  ✓ ${evidenceMessages[language].passed(passed)}`] : []),
    ...(unneeded > 0 ? [`    ${evidenceMessages[language].unneeded(unneeded)}`] : []),
  ];
}

export function textLine(row: Row, language: Language, hasModes = false, hasTools = false): string {
  const words = rosterMessages[language];
  const { verified, recorded, source } = row.submission;
  const parts = [
    words.standings[row.standing],
    verified && `${verified.score.points} / ${verified.score.of}`,
    verified?.exam && `${words.columns.exam}: ${words.exam(verified.exam.passed)}`,
    hasModes && verified && `${words.columns.mode}: ${modeText(row, language)}`,
    hasTools && toolsText(row),
  ];
  const who = row.name === '' ? source : `${row.name} (${source})`;
  const lines = [
    `${who}: ${parts.filter(Boolean).join(', ')}. ${notesOf(row, language)}`,
    ...(verified?.topics ?? []).map(({ title, points, of }) => `  ${title[language]}: ${points} / ${of}`),
    ...examLines((verified ?? recorded?.replayed)?.exam?.faults ?? [], language),
  ];
  return lines.map((line) => `${printable(line).trimEnd()}\n`).join('');
}

export function jsonLine(row: Row, language: Language, hasModes = false): string {
  const { name, standing, superseded, copies, submission } = row;
  const { source, label, verified, refused } = submission;
  const topics = verified?.topics?.map(({ id, points, of }) => ({ id, points, of })) ?? [];
  const line = {
    name,
    source,
    standing,
    counts: verified !== undefined && !superseded,
    points: verified?.score.points ?? null,
    of: verified?.score.of ?? null,
    passed: standing === 'passed',
    goals:
      verified?.verdicts.map(({ goal, verdict }) => ({ id: goal, verdict, points: entryOf(verified.points, goal) })) ??
      [],
    ...(topics.length > 0 && { topics }),
    exam:
      verified?.exam?.faults.map(({ id, verdict, isUnneeded }) => ({
        id,
        verdict: isUnneeded ? 'unneeded' : verdict,
      })) ?? null,
    ...(hasModes && { mode: label?.mode ?? null }),
    tools: label ? toolSetOf(label) : null,
    date: label?.date ?? null,
    release: label?.release ?? null,
    refused: refused ?? null,
    copies,
    notes: notesOf(row, language),
  };
  return `${JSON.stringify(line)}\n`;
}
