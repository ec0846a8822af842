/** What the logs state, by kind and in the order of time. */

import { shortNode } from '../../analysis/why/sentence';
import { groupBy } from '../../kernel/group';
import type { LogLine } from './parse';
import { type Statement, WORDINGS } from './wordings';

interface Logged {
  readonly time: number;
  /** The cluster's name for the node that logged it. */
  witness: string;
  readonly source: LogLine;
  /** The time of the same host's line before it. */
  readonly previous: number | null;
}

export type Fact<Kind extends Statement['kind'] = Statement['kind']> = Extract<Statement, { kind: Kind }> & Logged;

/** The times of a node's first line from the cluster's daemons, and of its last line of any kind. */
interface Coverage {
  readonly from: number;
  to: number;
  readonly daemons: Set<string>;
}

/** Pacemaker 1.1 begins a line in syslog with the name of the function. */
const FUNCTION = /^(?:[a-z]+(?:_\w+)+|Log[A-Z]\w+|stage\d):\s+/;
const NOT_CLUSTER = ['systemd', 'kernel', 'journal'];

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

  /** `configured` are the nodes' names by their ids. */
  constructor(lines: readonly LogLine[], configured: ReadonlyMap<string, string>) {
    const hosts = new Map<string, Coverage>();
    const last = new Map<string, number>();
    for (const source of lines) {
      const { time, node: witness, daemon } = source;
      const wordings = WORDINGS.get(daemon);
      if (wordings && !NOT_CLUSTER.includes(daemon)) {
        if (!hosts.has(witness)) hosts.set(witness, { from: time, to: time, daemons: new Set() });
        hosts.get(witness)?.daemons.add(daemon);
      }
      const coverage = hosts.get(witness);
      if (coverage) coverage.to = time;
      const statement = wordings && statementIn(source.text.replace(FUNCTION, ''), wordings);
      if (statement) this.#all.push({ ...statement, time, witness, source, previous: last.get(witness) ?? null });
      last.set(witness, time);
    }
    this.#byKind = groupBy(this.#all, ({ kind }) => kind);
    this.names = new Map([...this.of('node-id').map(({ id, node }) => [id, node] as const), ...configured]);
    const mentioned = this.of('peer', 'result', 'begin', 'unclean').map(({ node }) => node);
    const known = new Set([...this.names.values(), ...mentioned]);
    for (const [host, coverage] of hosts) {
      const node =
        [...known].find((name) => shortNode(name).toLowerCase() === host.toLowerCase()) ?? this.#ownNode(host);
      this.nodeOfHost.set(host, node);
      this.coverage.set(node, coverage);
    }
    for (const fact of this.#all) fact.witness = this.nodeOfHost.get(fact.witness) ?? fact.witness;
    this.nodes = [...new Set([...known, ...this.coverage.keys()])].sort();
  }

  of<Kind extends Statement['kind']>(...kinds: Kind[]): Fact<Kind>[] {
    const wanted: readonly string[] = kinds;
    const found =
      kinds.length === 1 ? this.#byKind.get(wanted[0] ?? '') : this.#all.filter(({ kind }) => wanted.includes(kind));
    return (found ?? []) as Fact<Kind>[];
  }

  /** Whether the node's logs include its controller's. */
  hasController(node: string): boolean {
    const daemons = this.coverage.get(node)?.daemons;
    return Boolean(daemons?.has('pacemaker-controld') || daemons?.has('crmd'));
  }

  /** Whether every node's controller has a log. A single name may be all that an excerpt shows of a larger cluster. */
  get isComplete(): boolean {
    return this.nodes.length > 1 && this.nodes.every((node) => this.hasController(node));
  }

  /** A node's name often differs from its host's, as in `db1-hb`. A controller reports the results of its own node. */
  #ownNode(host: string): string {
    const own = groupBy(
      this.of('result').filter(({ witness }) => witness === host),
      ({ node }) => node,
    );
    const byPrefix = [...this.names.values()].filter((name) => name.startsWith(`${host}-`));
    return (
      [...own].sort(([, a], [, b]) => b.length - a.length)[0]?.[0] ??
      (byPrefix.length === 1 ? (byPrefix[0] as string) : host)
    );
  }
}

function statementIn(text: string, wordings: NonNullable<ReturnType<typeof WORDINGS.get>>): Statement | null {
  for (const [pattern, read] of wordings) {
    const match = pattern.exec(text);
    if (match) return read(...match.slice(1).map((group = '') => group));
  }
  return null;
}
