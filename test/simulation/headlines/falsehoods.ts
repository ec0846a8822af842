import type { PublicView } from '../../../src/engine/view';
import { clientsOf } from '../../../src/pages/student/topology/scene/clients';
import { detailsOf } from '../../../src/pages/student/topology/statements/details';
import { leadOf } from '../../../src/pages/student/topology/statements/sentence';
import type { Headline, HeadlineKind } from '../../../src/pages/student/topology/statements/statement';
import { titleOf } from '../../../src/pages/student/topology/statements/titles';
import { isTrue } from './checks';
import type { Moment } from './run';

/** A command takes at least this long to look. */
const GLANCE_MS = 100;
/** Slower commands wait on purpose, and are about the moment at which they were typed. */
const LOOK_MS_MAX = 1500;

const ALL_CLEAR: readonly HeadlineKind[] = ['healthy', 'serving', 'serves', 'answers', 'online'];
const SERVED: readonly HeadlineKind[] = ['healthy', 'serving', 'serves', 'answers', 'took-over', 'came-back'];
const UNSERVED: readonly HeadlineKind[] = ['outage', 'unusable', 'storage-lost', 'awaits-locks'];

const PREDICTION = /\b(will|about to|going to)\b/;

const headlinesOf = (view: PublicView): Headline[] => [...new Set([leadOf(view), detailsOf(view).lead])];

const claimsService = (headline: Headline) =>
  SERVED.includes(headline.kind) || (headline.kind === 'issue' && headline.isServing);

const deniesService = ({ kind, tone }: Headline) =>
  UNSERVED.includes(kind) || (kind === 'unanswered' && tone !== 'plain');

function contradicts(one: Headline, other: Headline): boolean {
  if (ALL_CLEAR.includes(one.kind) && other.tone !== 'good' && other.tone !== 'plain') return true;
  return (claimsService(one) && deniesService(other)) || (one.tone === 'danger' && other.tone !== 'danger');
}

/** Whether the terminal bears a headline out. One that is gone by the time that a command has answered can't be judged. */
async function refutation(headline: Headline, moment: Moment): Promise<string | undefined> {
  const terminal = moment.terminal();
  if (await isTrue(headline, terminal, moment.view)) return undefined;

  const title = titleOf(headline, 'en');
  const later = await moment.after(Math.min(Math.max(terminal.elapsedMs, GLANCE_MS), LOOK_MS_MAX));
  const lasts = headlinesOf(later).some((each) => titleOf(each, 'en') === title);
  return lasts ? `False: ${title}\n${terminal.transcript.join('\n')}` : undefined;
}

async function falseGreenClient({ view, terminal, after }: Moment): Promise<string | undefined> {
  const greenIn = (shown: PublicView) =>
    clientsOf(shown, []).filter(({ isServed, isDoubtful, isOnlyPinged }) => isServed && !isDoubtful && !isOnlyPinged);
  const own = terminal();
  const endpoint = own.scene.endpoints.find((each) => greenIn(view).some(({ key }) => each.startsWith(key)));
  if (!endpoint || (await own.reply(endpoint)) === 'right') return undefined;

  const lasts = greenIn(await after(Math.max(own.elapsedMs, GLANCE_MS))).length > 0;
  return lasts ? `False: a green client\n${own.transcript.join('\n')}` : undefined;
}

/** What the page says at a moment, and shouldn't. `seen` collects the kinds that were checked. */
export async function falsehoodsAt(moment: Moment, seen: Set<string>): Promise<string[]> {
  const headlines = headlinesOf(moment.view);
  const titles = headlines.map((each) => titleOf(each, 'en'));
  const found = [await falseGreenClient(moment)];

  for (const headline of headlines) {
    seen.add(headline.kind === 'issue' ? `issue ${headline.issue}` : headline.kind);
    found.push(await refutation(headline, moment));
  }
  if (titles.some((title) => PREDICTION.test(title))) found.push(`A prediction: ${titles.join(' | ')}`);
  if (headlines.some((one) => headlines.some((other) => contradicts(one, other))))
    found.push(`A contradiction: ${titles.join(' | ')}`);

  return found.flatMap((text) => (text ? `${moment.story}\n${text}` : []));
}
