/** Colours nodes' names in text. Highlights leave the text's elements and its layout as they are. */
import './name-highlights.css';

/** Each machine's side, as the drawing's `data-side` names it. */
export type Sides = ReadonlyMap<string, string>;

/** A name within a longer one, as in `fence-node1`, is no mention of that node. */
const WORD = /[\w-]+/g;

function* textsIn(passage: Element): Generator<Node> {
  const walker = document.createTreeWalker(passage, NodeFilter.SHOW_TEXT);

  while (walker.nextNode())
    if (!walker.currentNode.parentElement?.closest('code, pre, a, button')) yield walker.currentNode;
}

function mentionsIn(text: Node, sides: Sides) {
  return [...(text.textContent ?? '').matchAll(WORD)].flatMap(({ 0: word, index }) => {
    const side = sides.get(word);
    if (!side) return [];

    const range = new StaticRange({
      startContainer: text,
      startOffset: index,
      endContainer: text,
      endOffset: index + word.length,
    });
    return { range, name: `side-${side}` };
  });
}

/** Returns a function that takes the colours away again. */
export function colourNames(passages: readonly Element[], sides: Sides): () => void {
  const mentions = passages.flatMap((passage) => [...textsIn(passage)]).flatMap((text) => mentionsIn(text, sides));

  // The figures of a page share the highlights.
  for (const { name, range } of mentions)
    CSS.highlights.set(name, (CSS.highlights.get(name) ?? new Highlight()).add(range));

  return () => {
    for (const { name, range } of mentions) CSS.highlights.get(name)?.delete(range);
  };
}
