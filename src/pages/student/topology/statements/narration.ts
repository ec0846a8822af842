/** What the cluster is doing and waiting for, in sentences. The one that matters most comes first. */
import type { PublicView } from '../../../../engine/view';
import type { Language } from '../../../../text/translated';
import { captionText, type Told } from './captions';
import { detailsOf } from './details';
import type { IssueWording, Kind, Statement, Tone } from './statement';
import { statementsOf } from './statements';

export interface Line {
  readonly tone: Tone;
  readonly text: string;
}

const NOTHING_TOLD: Told = { fencings: [], hasCause: false, hasComplaint: false };

const OF_FENCING: readonly IssueWording[] = ['fencing', 'fencing-pending', 'refencing', 'unclean', 'fenced'];

/** The stage shows one line, so how a fault ended shares it with what the fault left behind and what it cost. */
const AFTERMATH: readonly Kind[] = ['returned', 'barred', 'not-replicating', 'not-streaming'];

function linesOf(statements: readonly Statement[], language: Language, told: Told): Line[] {
  const worded = statements
    .map((statement) => ({ ...statement, text: captionText(statement, language, told) }))
    .filter(({ text }) => text !== '');
  const first = worded.find(({ tone }) => tone === 'plain');
  const isAftermath = ({ kind }: Statement) => AFTERMATH.includes(kind);
  const ending = worded.filter(
    (each) => first && each !== first && (each.kind === 'cost' || (isAftermath(first) && isAftermath(each))),
  );

  return worded
    .filter((each) => !ending.includes(each))
    .map((each) => ({
      tone: each.tone,
      text: [each, ...(each === first ? ending : [])].map(({ text }) => text).join(' '),
    }));
}

/** `hasCause`: the panel shows why something has failed. */
export function narrate(view: PublicView, language: Language, hasCause = false): Line[] {
  return linesOf(statementsOf(view), language, { ...NOTHING_TOLD, hasCause });
}

/** The narration without what the headline of *Details* says. */
export function captionOf(view: PublicView, language: Language, hasCause = false): Line[] {
  const { lead, others } = detailsOf(view);
  const fencings = [lead, ...others].flatMap((each) =>
    each.kind === 'issue' && OF_FENCING.includes(each.issue) ? each.nodes : [],
  );
  const hasComplaint = 'problem' in lead && lead.problem !== undefined;
  const statements = statementsOf(view).filter((each) => each !== lead || each.kind === 'stalled');

  return linesOf(statements, language, { fencings, hasCause, hasComplaint });
}
