/** The summary as a short report to pass on. What it quotes is masked more strictly than in the summary. */

import { inBoth, type Translated } from '../../text/translated';
import type { Notice } from '../problems';
import { type CitedSection, referencesOf } from './citations';
import { accountMessages } from './messages';

export interface ReportHead {
  readonly cluster: string | null;
  /** The nodes, the release and the date. */
  readonly facts: readonly string[];
  readonly zone: string;
  readonly notices: readonly Notice[];
}

/** Names and an agent's words come from the files, and must not become markup. */
const escaped = (text: string) => text.replace(/[\\`*[\]<>|~&]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])/g, '\\$&');

export function markdownOf(
  head: ReportHead,
  sections: readonly CitedSection[],
  clock: (time: number) => string,
): Translated {
  return inBoth((language) => {
    const t = accountMessages[language];
    const body = sections.flatMap(({ title, episode, statements }, at) => [
      ...(episode && episode.en !== sections[at - 1]?.episode?.en ? [`## ${episode[language]}`, ''] : []),
      `${episode ? '###' : '##'} ${title[language]}`,
      '',
      ...statements.map(({ time, text, evidence }) => {
        const references = referencesOf(evidence);
        return `- ${time === null ? '' : `**${clock(time)}** `}${escaped(text[language])}${references && ` (${escaped(references)})`}`;
      }),
      '',
    ]);
    const coverage = head.notices.filter(({ kind }) => kind === 'coverage');
    const notes = head.notices
      .filter((each) => !coverage.includes(each))
      .map(({ text }) => `- ${escaped(text[language])}`);
    return [
      `# ${escaped(t.title(head.cluster ?? ''))}`,
      '',
      escaped([...head.facts, t.timesIn(head.zone)].join(' · ')),
      '',
      `> ${t.commonWords}`,
      '',
      ...coverage.flatMap(({ text }) => [escaped(text[language]), '']),
      ...body,
      ...(notes.length > 0 ? [`## ${t.notes}`, '', ...notes, ''] : []),
      `${t.withheld}\n`,
    ].join('\n');
  });
}
