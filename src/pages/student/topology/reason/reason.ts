/** Why the headline warns: what was found in this cluster, and what such a warning means in any. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { Language } from '../../../../text/translated';
import { plainId } from '../chips';
import type { StageLevel } from '../stage-level';
import { captionText } from '../statements/captions';
import { detailsOf } from '../statements/details';
import { LATENT } from '../statements/problems';
import { leadOf } from '../statements/sentence';
import { type Headline, isWarning } from '../statements/statement';
import { statementsOf } from '../statements/statements';
import { titleOf } from '../statements/titles';
import { type Meaning, reasonMessages } from './messages';

export interface Reason {
  readonly findings: readonly string[];
  readonly meaning: string;
  /** The resources that it names, each of which has an explanation of its own. */
  readonly resources: readonly string[];
}

const FINDINGS_MAX = 3;
const NOTHING_TOLD = { fencings: [], hasCause: false, hasComplaint: false };

function meaningOf(lead: Headline, language: Language): string {
  const t = reasonMessages[language];
  if (lead.kind === 'issue') return t.issue[lead.issue];
  if (lead.kind === 'violation') return t.violation[lead.violation];

  return Object.hasOwn(t.meaning, lead.kind) ? t.meaning[lead.kind as Meaning] : '';
}

/** The diagnosis explains one thing, which need not be what the headline says. */
function isCauseAbout(lead: Headline, { health, resources }: PublicView): boolean {
  if (lead.kind === 'fenced-mount' || lead.kind === 'local-export') return false;
  if (!health.isCauseLatent) return true;
  if (lead.kind !== 'issue') return false;

  const isOfFencing =
    lead.issue === 'fencing-failure' || lead.subject.some((id) => entryOf(resources, id)?.isFenceDevice);
  return LATENT.includes(lead.issue) || isOfFencing;
}

/** Undefined if the headline doesn't warn. */
export function reasonOf(view: PublicView, language: Language, level: StageLevel = 'overview'): Reason | undefined {
  const lead = level === 'details' ? detailsOf(view).lead : leadOf(view);
  if (!isWarning(lead.tone)) return undefined;

  const title = titleOf(lead, language);
  const remarks = statementsOf(view).flatMap((each) =>
    isWarning(each.tone) && each.kind !== 'cause' ? captionText(each, language, NOTHING_TOLD) : [],
  );
  const texts = [
    ('problem' in lead && lead.problem?.[language]) || '',
    (isCauseAbout(lead, view) && view.health.cause?.[language]) || '',
    ...remarks,
  ];
  const findings = texts.filter(
    (text, at) => text !== '' && text !== `${title}.` && !texts.slice(0, at).some((earlier) => earlier.includes(text)),
  );

  return {
    findings: findings.slice(0, FINDINGS_MAX),
    meaning: meaningOf(lead, language),
    resources: lead.subject.flatMap(
      (name) =>
        (entryOf(view.resources, name) ?? Object.values(view.resources).find(({ id }) => plainId(id) === name))?.id ??
        [],
    ),
  };
}
