import { ENTRIES, TOPICS } from '../../../course/contents';
import { GLOSSARY } from '../../../course/glossary';
import type { LabSummary } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { CHAPTERS } from '../../../lab/worlds/chapters';
import { readReference } from '../../../simulation/support/reference';
import reference from '../../../simulation/support/reference.json';
import type { Translated } from '../../../text/translated';
import { ACTIVITIES } from '../practice/activities';
import { CLUSTER_IDS, CLUSTERS } from '../practice/clusters';
import type { SearchItem } from './search';

const GROUPS = {
  term: { en: 'Glossary', ko: '용어집' },
  chapter: { en: 'Chapter', ko: '과정' },
  lab: { en: 'Lab', ko: '실습' },
  practice: { en: 'Practice', ko: '연습' },
  command: { en: 'Type in the terminal', ko: '터미널에 입력' },
} satisfies Record<string, Translated>;

/** The course, its glossary, the labs and the Practice page. `open` follows a URL fragment. */
export function contentItems(labs: readonly LabSummary[], open: (fragment: string) => void): SearchItem[] {
  const link = (fragment: string) => () => open(fragment);
  const chapters = ENTRIES.map(({ id, title, topic, keywords }) => ({
    title,
    group: GROUPS.chapter,
    keywords: [...keywords, ...Object.values(entryOf(TOPICS, topic) ?? {})],
    run: link(`#course=${id}`),
  }));
  const terms = GLOSSARY.map(({ id, name, also, avoid, definition }) => ({
    title: name,
    group: GROUPS.term,
    // The variants that the texts avoid are just what a newcomer may type.
    keywords: [...also, ...avoid],
    detail: definition,
    run: link(`#course=glossary/${id}`),
  }));
  const labItems = labs.map(({ id, title }) => ({
    title,
    group: GROUPS.lab,
    // A lab is found by its chapter's keywords, but as one text, so that the chapter itself ranks higher.
    keywords: [id, ENTRIES.flatMap((entry) => (entry.labs.includes(id) ? entry.keywords : [])).join(',')],
    run: link(`#lab=${encodeURIComponent(id)}`),
  }));
  const practice = [...CLUSTER_IDS.map((id) => ({ ...CLUSTERS[id], href: `#cluster=${id}` })), ...ACTIVITIES].map(
    ({ title, text, href }) => ({ title, group: GROUPS.practice, keywords: [text.en, text.ko], run: link(href) }),
  );
  const checkpoints = Object.entries(CHAPTERS).map(([id, { en, ko }]) => ({
    title: { en: `Checkpoint: ${en}`, ko: `체크포인트: ${ko}` },
    group: GROUPS.practice,
    keywords: [],
    run: link(`#cluster=${id}`),
  }));
  const glossary = {
    title: GROUPS.term,
    group: GROUPS.chapter,
    keywords: ['help', '도움말'],
    run: link('#course=glossary'),
  };
  return [...terms, ...chapters, ...labItems, ...practice, ...checkpoints, glossary];
}

const COMMANDS = [
  ...new Set(
    readReference(reference)
      .filter(({ kind, state }) => state === 'works' && (kind === 'command' || kind === 'verb'))
      // The reference lists `pcs status nodes`, but not `pcs status`.
      .flatMap(({ kind, of, name }) => (kind === 'verb' ? [`${of} ${name.split(' ')[0]}`, `${of} ${name}`] : name)),
  ),
].sort((a, b) => a.length - b.length);

/** Every simulated command and subcommand, shortest first. `type` puts one on the command line. */
export const commandItems = (type: (command: string) => void): SearchItem[] =>
  COMMANDS.map((name) => ({ title: { en: name, ko: name }, group: GROUPS.command, run: () => type(`${name} `) }));
