import type { FencedNode, PathProblem } from '../../../../../views/stage/fencing/path-view';

interface Sentence extends PathProblem {
  /** The other nodes of which the same is true. */
  readonly others: string[];
}

/** node1 is no part of node10. */
const renamed = (text: string, from: string, to: string) =>
  text.replace(new RegExp(`(?<![a-z\\d])${RegExp.escape(from)}(?![a-z\\d])`, 'g'), to);

/** The problems of all paths, the broken hops first. Those that differ only in one node are said once. */
export function sentencesOf(nodes: readonly FencedNode[]): Sentence[] {
  const names = nodes.map(({ machine }) => machine);
  const problems = nodes.flatMap(({ paths }) => paths.flatMap(({ problem }) => problem ?? []));
  const sentences: Sentence[] = [];
  for (const problem of new Map(problems.map((each) => [each.text, each])).values()) {
    const [alike] = sentences.flatMap((sentence) =>
      names
        .filter((name) => names.some((own) => renamed(sentence.text, own, name) === problem.text))
        .map((name) => ({ sentence, name })),
    );
    if (alike) alike.sentence.others.push(alike.name);
    else sentences.push({ ...problem, others: [] });
  }
  return sentences.sort((a, b) => Number(b.tone === 'bad') - Number(a.tone === 'bad'));
}
