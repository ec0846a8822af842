import { changeMessages, leadOf } from '../explain/changes/messages';
import type { ChangeReport, Remark } from '../explain/changes/report';
import { reportChanges } from '../explain/changes/report-changes';
import type { Language } from '../text/translated';
import { reportOnAttempt } from './lab-attempt';

function linesOf(report: ChangeReport, language: Language): string[] {
  const t = changeMessages[language];
  const listed = (remarks: readonly Remark[], noCommand?: string) =>
    remarks.flatMap(({ command, text }) => [...((command ?? noCommand)?.split('\n') ?? []), `  ${text[language]}`]);
  const section = (title: string, remarks: readonly Remark[]) =>
    remarks.length > 0 ? ['', title, ...listed(remarks)] : [];

  return [
    t[leadOf(report)],
    ...listed(report.changes, t.noCommand),
    ...section(t.cautions, report.cautions),
    ...section(t.solutionCautions, report.solutionCautions),
  ];
}

/** `quorate lab changes`. A change is no failure, so it exits with 0. */
export const listChanges = (args: readonly string[]): Promise<number> =>
  reportOnAttempt('changes', args, async ({ lab, work, present }, language) => {
    const report = await reportChanges(lab, work, { present });
    return { json: report, lines: linesOf(report, language), status: 0 };
  });
