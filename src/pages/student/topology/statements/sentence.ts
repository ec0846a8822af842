/** The one sentence of the overview, and the danger banner. */
import type { PublicView } from '../../../../engine/view';
import type { Language } from '../../../../text/translated';
import type { Headline, Tone } from './statement';
import { statementsOf } from './statements';
import { isHeadline, titleOf } from './titles';
import { verdict } from './verdict';

export const leadOf = (view: PublicView): Headline => statementsOf(view).find(isHeadline) ?? verdict(view);

export function sentenceOf(view: PublicView, language: Language): { tone: Tone; title: string } {
  const lead = leadOf(view);
  return { tone: lead.tone, title: titleOf(lead, language) };
}

/** The sentence, if it is about danger or harm to data. */
export function dataWarningOf(view: PublicView, language: Language): string | undefined {
  const lead = leadOf(view);
  return lead.tone === 'danger' || lead.kind === 'harm' ? titleOf(lead, language) : undefined;
}
