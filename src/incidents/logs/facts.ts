/** What the logs state, by kind and in the order of time. */

import { shortNode } from '../../analysis/why/sentence';
import { between } from '../evidence/source';
import { subjectOf } from './components';
import { Coverage, type Span } from './coverage';
import { looksImportant } from './importance';
import type { LogLine } from './parse';
import { isClusterDaemon, type Statement, statementIn } from './wordings';
import { isUnnamed } from './writer';

interface Logged {
  readonly time: number;
  /** The cluster's name for the node that logged it. */
  witness: string;
  readonly source: LogLine;
  /** For a boot, the time of the same host's line before it. */
  previous?: number | undefined;
}

export type Fact<Kind extends Statement['kind'] = Statement['kind']> = Extract<Statement, { kind: Kind }> & Logged;

/** Pacemaker names a node within this time after corosync has lost its id. */
const NAMING_MS = 3_000;

const CACHED_TEXTS_MAX = 10_000;

/** Logs repeat themselves, so the facts of equal lines share their names and lists. */
function cachedReader(): (line: LogLine) => Statement | null {
  const cache = new Map<string, { daemon: string; statement: Statement | null }>();
  return (line) => {
    const known = cache.get(line.text);
    if (known?.daemon === line.daemon) return known.statement;
    if (cache.size === CACHED_TEXTS_MAX) cache.clear();
    const statement = statementIn(line);
    cache.set(line.text, { daemon: line.daemon, statement });
    return statement;
  };
}

export class LogFacts {
  readonly #all: Fact[] = [];
  readonly #byKind: Map<string, Fact[]>;
  /** By node. */
  readonly coverage = new Map<string, Coverage>();
  /** The names of the nodes that are known from the configuration or from the logs. */
  readonly nodes: string[];
  /** By corosync's id. */
  readonly names: Map<string, string>;
  /** The cluster's name for each host that has a log. */
  readonly nodeOfHost = new Map<string, string>();
  /** The lines that look important and state nothing known. */
  readonly unrecognised: LogLine[] = [];

  /** `configured` are the nodes' names by their ids. */
  constructor(
    lines: readonly LogLine[],
    configured: ReadonlyMap<string, string>,
    controllerSpans?: ReadonlyMap<string, Span>,
  ) {
    const hosts = new Map<string, Coverage>();
    const last = new Map<string, number>();
    const read = cachedReader();
    // Where the cluster's own daemons are silent, what systemd or the kernel says of them is all there is.
    const hasDaemons = lines.some(({ daemon }) => isClusterDaemon(daemon));
    // An agent that is run by hand doesn't name itself, and only its exit reason shows what it is.
    const isAgentRun = !hasDaemons && lines.some(({ text }) => text.startsWith('ocf-exit-reason:'));
    for (const source of lines) {
      const { time, node: witness, daemon } = source;
      const isOfCluster =
        (hasDaemons ? isClusterDaemon(daemon) : isAgentRun || subjectOf(source)) && !source.isUnstamped;
      if (isOfCluster) {
        if (!hosts.has(witness)) hosts.set(witness, new Coverage(time, controllerSpans?.get(witness)));
        hosts.get(witness)?.add(source);
      }
      const coverage = hosts.get(witness);
      if (coverage) coverage.to = time;
      const statement = read(source);
      if (statement) {
        const fact: Fact = { time, witness, source, ...statement };
        if (fact.kind === 'boot') fact.previous = last.get(witness);
        this.#all.push(fact);
      } else if (looksImportant(source)) this.unrecognised.push(source);
      last.set(witness, time);
    }
    this.#byKind = Map.groupBy(this.#all, ({ kind }) => kind);
    this.names = new Map([...this.of('node-id').map(({ id, node }) => [id, node] as const), ...configured]);
    this.#nameLostIds();
    const mentioned = this.of('peer', 'result', 'unclean', 'verdict', 'stranded', 'fence-result').map(
      ({ node }) => node,
    );
    const known = new Set([...this.names.values(), ...mentioned.filter(Boolean)]);
    // These lines may end with the name, which is cut short where an excerpt ends.
    for (const { node } of this.of('begin', 'recorded-failure'))
      if (![...known].some((name) => name.startsWith(node))) known.add(node);
    for (const [host, coverage] of hosts) {
      const node =
        [...known].find((name) => shortNode(name).toLowerCase() === host.toLowerCase()) ?? this.#ownNode(host);
      this.nodeOfHost.set(host, node);
      this.coverage.set(node, coverage);
    }
    for (const fact of this.#all) fact.witness = this.nodeOfHost.get(fact.witness) ?? fact.witness;
    for (const fact of this.of('result', 'failure-echo'))
      if (fact.node === '') Object.assign(fact, { node: fact.witness });
    this.nodes = [...new Set([...known, ...this.coverage.keys()])].filter((node) => !isUnnamed(node)).sort();
  }

  get all(): readonly Fact[] {
    return this.#all;
  }

  of<Kind extends Statement['kind']>(...kinds: Kind[]): Fact<Kind>[] {
    const wanted: readonly string[] = kinds;
    const found =
      kinds.length === 1 ? this.#byKind.get(wanted[0] ?? '') : this.#all.filter(({ kind }) => wanted.includes(kind));
    return (found ?? []) as Fact<Kind>[];
  }

  /** A node whose name no line tells goes by its id. */
  nameOf(id: string): string {
    return this.names.get(id) ?? `nodeid ${id}`;
  }

  /** Whether the node's logs include its controller's. */
  hasController(node: string): boolean {
    return this.coverage.get(node)?.hasController ?? false;
  }

  /** Whether the node has a log that looks unfiltered. */
  isWhole(node: string): boolean {
    return this.coverage.get(node)?.isWhole ?? false;
  }

  /** Whether every node's controller has a log. A single name may be all that an excerpt shows of a larger cluster. */
  get isComplete(): boolean {
    return (
      this.nodes.length > 1 &&
      this.nodes.every((node) => this.hasController(node)) &&
      this.of('members').every(({ count }) => count <= this.nodes.length)
    );
  }

  /** Where corosync loses one id and Pacemaker one node, they are the same. */
  #nameLostIds(): void {
    for (const { left, time, witness } of this.of('ring')) {
      const [id = ''] = left;
      if (left.length !== 1 || this.names.has(id)) continue;
      const lost = [
        ...between(this.of('peer'), time, time + NAMING_MS).filter(({ isMember }) => !isMember),
        ...between(this.of('unclean'), time, time + NAMING_MS).filter(({ reason }) =>
          reason.includes('no longer part'),
        ),
      ];
      const [name, other] = new Set(lost.filter((each) => each.witness === witness).map(({ node }) => node));
      if (name && !other && ![...this.names.values()].includes(name)) this.names.set(id, name);
    }
  }

  /** A node's name often differs from its host's, as in `db1-hb`. A controller reports the results of its own node. */
  #ownNode(host: string): string {
    if (isUnnamed(host)) return host;
    const own = Map.groupBy(
      this.of('result').filter(({ witness, node }) => witness === host && node !== ''),
      ({ node }) => node,
    );
    const byPrefix = [...this.names.values()].filter((name) => name.startsWith(`${host}-`));
    return (
      [...own].sort(([, a], [, b]) => b.length - a.length)[0]?.[0] ??
      (byPrefix.length === 1 ? (byPrefix[0] as string) : host)
    );
  }
}
