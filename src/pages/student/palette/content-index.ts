import { steppedLabs } from 'virtual:labs';
import { loadChapter } from '../../../course/chapters';
import { ENTRIES, TOPICS } from '../../../course/contents';
import { GLOSSARY } from '../../../course/glossary';
import type { LabSummary } from '../../../engine/ports';
import { entryOf } from '../../../kernel/records';
import { CHAPTERS } from '../../../lab/worlds/chapters';
import { CLUSTER_IDS, CLUSTERS } from '../../../lab/worlds/practice-clusters';
import { readReference } from '../../../simulation/support/entries';
import reference from '../../../simulation/support/reference.json';
import { asTranslated, inBoth } from '../../../text/translated';
import { courseMessages } from '../course/messages';
import type { SearchItem } from './search';
import { KEYWORDS, searchMessages } from './search-messages';

const groupOf = (name: keyof typeof searchMessages.en.groups) =>
  inBoth((language) => searchMessages[language].groups[name]);

function paragraphsOf(content: unknown): string[] {
  if (typeof content === 'string') return content.split('\n');

  return typeof content === 'object' && content !== null ? Object.values(content).flatMap(paragraphsOf) : [];
}

/** The course, its glossary, the labs and the sandbox's clusters. `open` follows a URL fragment. */
export function contentItems(labs: readonly LabSummary[], open: (fragment: string) => void): SearchItem[] {
  const link = (fragment: string) => () => open(fragment);
  const chapters = ENTRIES.map(({ id, title, topic, keywords }) => ({
    title,
    group: groupOf('chapter'),
    keywords: [...keywords, ...Object.values(entryOf(TOPICS, topic) ?? {})],
    text: async () => paragraphsOf(await loadChapter(id)),
    run: link(`#course=${id}`),
  }));
  const terms = GLOSSARY.map(({ id, name, also, avoid, definition }) => ({
    title: name,
    group: groupOf('term'),
    // The variants that the texts avoid are just what a newcomer may type.
    keywords: [...also, ...avoid],
    detail: definition,
    run: link(`#course=glossary/${id}`),
  }));
  const separateLabs = labs.filter(({ part }) => !part);
  const labItems = separateLabs.map(({ id, title }) => ({
    title,
    group: groupOf('lab'),
    // A lab is found by its chapter's keywords, but as one text, so that the chapter itself ranks higher.
    keywords: [id, ENTRIES.flatMap((entry) => (entry.labs.includes(id) ? entry.keywords : [])).join(',')],
    run: link(`#lab=${encodeURIComponent(id)}`),
  }));
  const courses = steppedLabs.map(({ id, title }) => ({
    title,
    group: groupOf('lab'),
    keywords: [id, ...KEYWORDS.steppedLab],
    run: link(`#lab=${id}`),
  }));
  const clusters = CLUSTER_IDS.map((id) => ({
    title: CLUSTERS[id].title,
    group: groupOf('sandbox'),
    keywords: Object.values(CLUSTERS[id].text),
    run: link(`#cluster=${id}`),
  }));
  const checkpoints = Object.entries(CHAPTERS).map(([id, title]) => ({
    title: inBoth((language) => searchMessages[language].checkpoint(title[language])),
    group: groupOf('sandbox'),
    keywords: [],
    run: link(`#cluster=${id}`),
  }));
  const glossary = {
    title: groupOf('term'),
    group: groupOf('chapter'),
    keywords: KEYWORDS.help,
    run: link('#course=glossary'),
  };
  const errata = {
    title: inBoth((language) => courseMessages[language].pages.errata),
    group: groupOf('chapter'),
    run: link('#course=errata'),
  };
  return [...terms, ...chapters, ...labItems, ...courses, ...clusters, ...checkpoints, glossary, errata];
}

const COMMANDS = [
  ...new Set(
    readReference(reference)
      .filter(({ kind, state }) => state === 'works' && (kind === 'command' || kind === 'verb'))
      // The reference lists `pcs status nodes`, but not `pcs status`.
      .flatMap(({ kind, of, name }) => (kind === 'verb' ? [`${of} ${name.split(' ')[0]}`, `${of} ${name}`] : name)),
  ),
].sort((a, b) => a.length - b.length);

/** Every simulated command and subcommand, shortest first, and then pcs's help. `type` puts one on the command line. */
export function commandItems(type: (command: string) => void): SearchItem[] {
  const itemOf = (line: string) => ({
    title: asTranslated(line),
    group: groupOf('command'),
    run: () => type(`${line} `),
  });

  const help = COMMANDS.filter((name) => name.startsWith('pcs ')).map((name) => ({
    ...itemOf(`${name} --help`),
    keywords: [name],
    detail: inBoth((language) => searchMessages[language].syntax),
  }));

  return [...COMMANDS.map(itemOf), ...help];
}
