import { entryOf, setEntry } from '../../kernel/records';
import type { World } from '../../world/world';

/*
 * Start worlds as files. Their machines are installed alike, so each repeated value is stored once, as a numbered part. Parts
 * that most worlds use are in one common file. Worlds are immutable, so the parts stay shared in memory too.
 */

/**
 * The key of a reference to a part, which no world has. Its value is the part's number minus that of the reference before it in
 * the same array or object: neighbours mostly have consecutive numbers, and a run of ones compresses to almost nothing.
 */
const PART = '\u00a7';
/** A reference to a shorter string saves nothing. */
const SHORTEST_STRING = 40;
/** Shorter values lie close enough to their likes once their parents do. */
const SHORTEST_NEIGHBOUR = 6000;

/** A longer common value is a part even if it is used once, because other worlds may have it in another parent. */
const SHORTEST_SPARE = 400;

/** Each part refers only to earlier ones. */
export type Parts = readonly unknown[];

export interface FoldedWorld {
  /** Numbered after the common parts. */
  readonly parts: Parts;
  readonly world: unknown;
}

/** A distinct value. Equal values have the same node. */
interface ValueNode {
  readonly id: number;
  readonly value: unknown;
  /** Of its text, without its children. */
  readonly length: number;
  /** For an array or object: the node of each entry that is large enough to be shared. */
  readonly children: ReadonlyMap<string, ValueNode>;
}

export class WorldFolder {
  readonly #nodeOf = interner();
  readonly #common: PartWriter;

  /** The parts that most of the `typical` worlds use become the common ones. */
  constructor(typical: readonly World[]) {
    const roots = typical.map((world) => this.#nodeOf(world) as ValueNode);
    const worldsUsing = new Map<ValueNode, number>();
    for (const root of roots) for (const node of countUses([root], new Map()).keys()) increment(worldsUsing, node);
    const isCommon = (node: ValueNode) => (worldsUsing.get(node) ?? 0) * 2 > roots.length;

    const uses = countUses(roots, new Map());
    this.#common = new PartWriter(
      new Map(),
      (node) => isCommon(node) && ((uses.get(node) ?? 0) > 1 || node.length > SHORTEST_SPARE),
    );
    for (const node of uses.keys()) if (isCommon(node)) this.#common.add(node);
  }

  get common(): Parts {
    return this.#common.parts;
  }

  fold(world: World | Readonly<Record<string, World>>): FoldedWorld {
    const root = this.#nodeOf(world) as ValueNode;
    const uses = countUses([root], this.#common.numbers);
    const own = new PartWriter(this.#common.numbers, (node) => (uses.get(node) ?? 0) > 1);
    own.addSideBySide([...(root.children.get('machines')?.children.values() ?? [])]);
    return { world: own.fold(root), parts: own.parts };
  }
}

/** Gives the node of a value; none for a value that is too small to share. */
function interner(): (value: unknown) => ValueNode | undefined {
  const byIdentity = new Map<unknown, ValueNode>();
  const byContent = new Map<string, ValueNode>();
  const nodeOf = (value: unknown): ValueNode | undefined => {
    if (typeof value === 'string' ? value.length < SHORTEST_STRING : typeof value !== 'object' || value === null)
      return undefined;
    const known = byIdentity.get(value);
    if (known) return known;
    const children = new Map<string, ValueNode>();
    let content = typeof value === 'string' ? `"${value}` : Array.isArray(value) ? '[' : '{';
    for (const [key, entry] of typeof value === 'object' ? Object.entries(value as object) : []) {
      const child = nodeOf(entry);
      if (child) children.set(key, child);
      content += `${JSON.stringify(key)}:${child ? `#${child.id}` : JSON.stringify(entry)},`;
    }
    if (content.length === 1) return undefined;
    const node = byContent.get(content) ?? { id: byContent.size, value, length: content.length, children };
    byContent.set(content, node);
    byIdentity.set(value, node);
    return node;
  };
  return nodeOf;
}

/** How many distinct values refer to each node below the roots. What is inside a `stored` part isn't counted. */
function countUses(roots: readonly ValueNode[], stored: ReadonlyMap<ValueNode, number>): Map<ValueNode, number> {
  const uses = new Map<ValueNode, number>();
  const visit = (node: ValueNode) => {
    if (increment(uses, node) === 1 && !stored.has(node)) node.children.forEach(visit);
  };
  roots.forEach(visit);
  return uses;
}

function increment(counts: Map<ValueNode, number>, node: ValueNode): number {
  const count = (counts.get(node) ?? 0) + 1;
  counts.set(node, count);
  return count;
}

class PartWriter {
  readonly parts: unknown[] = [];
  readonly numbers: Map<ValueNode, number>;
  readonly #isPart: (node: ValueNode) => boolean;

  constructor(earlier: ReadonlyMap<ValueNode, number>, isPart: (node: ValueNode) => boolean) {
    this.numbers = new Map(earlier);
    this.#isPart = isPart;
  }

  /** Stores a node, if it is to be a part and isn't stored yet. */
  add(node: ValueNode): void {
    if (this.#isPart(node)) this.#store(node);
  }

  /**
   * Stores the large values that these nodes have at the same path next to each other. The machines' logs and files are
   * nearly alike, but gzip finds a repetition only within 32 kB.
   */
  addSideBySide(nodes: readonly ValueNode[]): void {
    const large = () => nodes.filter((node) => this.#unstoredLength(node) > SHORTEST_NEIGHBOUR);
    const parents = large();
    if (parents.length < 2) return;
    for (const key of new Set(parents.flatMap(({ children }) => [...children.keys()])))
      this.addSideBySide(parents.flatMap(({ children }) => children.get(key) ?? []));
    for (const node of large()) this.#store(node);
  }

  /** An estimate, in characters. */
  #unstoredLength(node: ValueNode): number {
    if (this.numbers.has(node)) return 0;
    return [...node.children.values()].reduce((sum, child) => sum + this.#unstoredLength(child), node.length);
  }

  #store(node: ValueNode): void {
    if (this.numbers.has(node)) return;
    this.parts.push(this.fold(node));
    this.numbers.set(node, this.numbers.size);
  }

  /** A node's value, with references in place of the parts inside it. */
  fold({ value, children }: ValueNode): unknown {
    if (children.size === 0) return value;
    const copy = (Array.isArray(value) ? [...value] : { ...(value as object) }) as Record<string, unknown>;
    let previous = 0;
    for (const [key, child] of children) {
      this.add(child);
      const number = this.numbers.get(child);
      setEntry(copy, key, number === undefined ? this.fold(child) : { [PART]: number - previous });
      previous = number ?? previous;
    }
    return copy;
  }
}

/** Resolves the references in freshly parsed parts, in place. Gives `earlier` followed by these. */
export function unfoldParts(parts: Parts, earlier: Parts = []): Parts {
  const all = [...earlier];
  for (const part of parts) all.push(unfold(part, all));
  return all;
}

/** `common`: the common parts, unfolded. */
export const unfoldWorld = ({ parts, world }: FoldedWorld, common: Parts): World =>
  unfold(world, unfoldParts(parts, common)) as World;

function unfold(value: unknown, parts: Parts): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Record<string, unknown>;
  let previous = 0;
  for (const key in fields) {
    const step = (entryOf(fields, key) as { [PART]?: number } | null)?.[PART];
    if (step === undefined) unfold(entryOf(fields, key), parts);
    else {
      previous += step;
      setEntry(fields, key, parts[previous]);
    }
  }
  return value;
}
