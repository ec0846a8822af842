/** The headline of *Details*: how the cluster stands, with particulars. What it is doing is left to the narration. */
import type { PublicView } from '../../../../engine/view';
import type { Language } from '../../../../text/translated';
import { siteName } from '../../../shared/state/cluster';
import { summarizeResources } from '../../../shared/state/resource-summary';
import { accountMessages } from '../../timeline/account-messages';
import { harmText } from '../../timeline/account-text';
import { standingFailovers } from '../aftermath';
import { type HealthMessages, healthMessages } from '../health-messages';
import { topologyMessages } from '../messages';
import { issueStatements } from './issues';
import { leadOf } from './sentence';
import type { Headline, HeadlineKind, Statement, Tone } from './statement';
import { statementsOf } from './statements';
import { clauseOf, isHeadline, titleOf } from './titles';
import { isFencingBesideThePoint, isServing, nodeCounts } from './verdict';

export interface HeadlineText {
  readonly tone: Tone;
  readonly title: string;
  readonly detail: string;
}

/** What the narration, a notice or the drawing tells in *Details*. */
const TOLD_BELOW: readonly HeadlineKind[] = [
  'misfire',
  'token',
  'consensus',
  'qdevice',
  'race',
  'watchdog',
  'fencing',
  'unnoticed',
  'step',
  'all-stopped',
  'needs-fence-device',
  'took-over',
  'came-back',
  'formed',
  'locks-held',
  'writes-refused',
  'fenced-mount',
  'awaits-grace',
  'path-lost',
  'owns-group',
  'storage-step',
];

const OUTAGES: readonly HeadlineKind[] = [
  'outage',
  'unusable',
  'storage-lost',
  'awaits-locks',
  'unanswered',
  'wrong-answer',
];

const line = (...parts: readonly (string | undefined | false)[]) => parts.filter(Boolean).join(' · ');

/** The statement of the title, and those of the line below it. */
export function detailsOf(view: PublicView): { lead: Headline; others: Headline[] } {
  const [lead = leadOf(view), ...rest] = statementsOf(view)
    .filter(isHeadline)
    .filter(({ kind }) => !TOLD_BELOW.includes(kind));
  const outages = rest.filter(({ kind, tone }) => OUTAGES.includes(kind) && tone !== 'plain');
  const issues = rest.filter((each) => each.kind === 'issue');

  if (OUTAGES.includes(lead.kind) && view.health.down.length > 0) {
    const reasons = issues.slice(0, 1).filter(({ issue }) => issue === 'disabled' || issue === 'maintenance-mode');
    return { lead, others: [...outages, ...reasons] };
  }
  if (lead.kind === 'withheld') return { lead, others: [] };
  if (outages.length > 0 || lead.kind === 'violation' || lead.kind === 'two-quorums') return { lead, others: outages };

  // What a broken device means for fencing matters more than the device's other issues.
  const isUnfenceable = ({ issue }: Statement<'issue'>) => Number(issue === 'unfenceable');
  const isOnlyState = lead.kind === 'issue';
  return {
    lead,
    others: isOnlyState ? issues.sort((a, b) => isUnfenceable(b) - isUnfenceable(a)) : issues.slice(0, 1),
  };
}

export function headlineOf(view: PublicView, language: Language): HeadlineText {
  const t = healthMessages[language];
  const { lead, others } = detailsOf(view);
  const { tone } = lead;
  const title = titleOf(lead, language);
  const more = line(...others.map((each) => (each.kind === 'issue' ? clauseOf(each, t) : titleOf(each, language))));
  const counts = countsOf(view, language);
  const [failover] = standingFailovers(view);
  const move = failover && t.failedOver(failover.service, failover.to);

  switch (lead.kind) {
    case 'violation': {
      const detail = line(more, t.violation[lead.violation](lead.subject, lead.machines));
      return { tone, title: lead.isSplitBrain ? t.splitBrain : t.danger, detail };
    }
    case 'two-quorums':
      return { tone, title, detail: line(more, t.fencingDecides) };
    case 'orders-lost':
      return { tone, title: t.dataLost, detail: line(more, counts) };
    case 'files-lost':
      return { tone, title, detail: line(more, view.services.find(({ loss }) => loss)?.loss?.[language]) };
    case 'harm': {
      const advice = isServing(view) ? t.servingBut(accountMessages[language].checkData) : title;
      return { tone, title: advice, detail: line(more, harmText(lead.account, language)) };
    }
    case 'issue': {
      if (view.health.down.length > 0) return { tone, title, detail: more || counts };

      const rest = line(isFencingUnproven(view) && t.fencingUnproven, more);
      return { tone, title, detail: t.notes[lead.issue] ?? line(move, rest || counts) };
    }
    default: {
      const problem = 'problem' in lead && lead.problem?.[language];
      if (!isFencingBesideThePoint(view)) return { tone, title, detail: line(more, problem || counts) };

      const isOff = view.health.issues.some(({ kind }) => kind === 'fencing-off');
      return { tone, title, detail: line(move, counts, isOff && t.noFencingHere) };
    }
  }
}

/** A clause for each issue, for the list that stands in for the drawing. */
export const issueTexts = (view: PublicView, t: HealthMessages): string[] =>
  issueStatements(view).map((issue) => clauseOf(issue, t));

/** Fencing is tried only in an idle cluster, so it is unknown while a failed device restarts. */
function isFencingUnproven({ health: { issues }, resources }: PublicView): boolean {
  if (issues.some(({ kind }) => kind === 'fencing-off' || kind === 'unfenceable')) return false;

  return Object.values(resources).some(
    ({ id, isFenceDevice, places }) =>
      isFenceDevice &&
      issues.some(({ kind, subject }) => subject === id && ['failed', 'failure', 'barred'].includes(kind)) &&
      places.some(({ state }) => state === 'starting' || state === 'stopping'),
  );
}

function countsOf(view: PublicView, language: Language): string {
  const t = healthMessages[language];
  if (view.sites.length === 0) return '';

  const nodes = nodeCounts(view);
  const { total, instances } = summarizeResources(view);
  return line(
    ...view.sites.flatMap(({ site, tickets }) =>
      tickets.flatMap(({ name, isGranted }) => (isGranted ? t.holder(siteName(site), name) : [])),
    ),
    nodes.online > 0 && t.online(nodes.online, nodes.total),
    // The line is short, and the drawing lists disabled resources.
    total > 0 && topologyMessages[language].resource.running({ ...instances, disabled: 0 }),
  );
}
