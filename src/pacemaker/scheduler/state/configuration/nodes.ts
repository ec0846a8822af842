import type { Element } from '../../../../world/xml';
import { compareNames } from '../../../display/natural-order';
import type { ClusterOptions } from '../../model/options';
import type { Node } from '../../model/resource';
import { parseScore } from '../../model/score';
import { amounts, childrenNamed, type Draft, type Reader } from '../reader';

export type NodeDraft = Draft<Node> & { attributes: Map<string, string> };

const KIND_ATTRIBUTE = { cluster: 'cluster', ping: 'cluster', remote: 'remote', guest: 'container' };

/** The configured nodes, plus those that connection resources define. Every node starts as offline and unseen. */
export class NodeList {
  readonly #nodes: NodeDraft[] = [];
  readonly #byName = new Map<string, NodeDraft>();
  readonly #byId = new Map<string, NodeDraft>();

  constructor(
    private readonly reader: Reader,
    private readonly options: ClusterOptions,
  ) {
    for (const xml of childrenNamed(reader.section('nodes'), 'node')) {
      const { id, uname = id, type } = xml.attributes;
      if (id !== undefined && uname !== undefined)
        this.#add(id, uname, type === 'remote' || type === 'ping' ? type : 'cluster', xml);
    }
  }

  get all(): readonly NodeDraft[] {
    return this.#nodes;
  }

  get count(): number {
    return this.#nodes.length;
  }

  named(name: string | undefined): NodeDraft | undefined {
    return name === undefined ? undefined : this.#byName.get(name.toLowerCase());
  }

  /** The node that a `node_state` element describes. */
  of({ attributes: { id = '', uname } }: Element): NodeDraft | undefined {
    return this.#byId.get(id) ?? this.named(uname);
  }

  /** Finds or adds a remote node, which needs no entry in the `nodes` section. */
  remote(name: string, implied = false): NodeDraft {
    return this.named(name) ?? Object.assign(this.#add(name, name, 'remote'), { implied });
  }

  /**
   * Sets a node's built-in attributes. A remote node missing from the `nodes` section gets them only when its state is
   * read.
   */
  identify({ attributes, name, id, kind, isDc }: NodeDraft): void {
    attributes.set('#uname', name).set('#id', id).set('#kind', KIND_ATTRIBUTE[kind]).set('#is_dc', String(isDc));
    const clusterName = this.options.configured.get('cluster-name');
    if (clusterName !== undefined) attributes.set('#cluster-name', clusterName);
  }

  setKind(node: NodeDraft, kind: Node['kind']): void {
    node.kind = kind;
    node.attributes.set('#kind', KIND_ATTRIBUTE[kind]);
  }

  /** Sorts the nodes by name and assigns their indexes. */
  sorted(): NodeDraft[] {
    this.#nodes.sort((a, b) => compareNames(a.name, b.name));
    for (const [index, node] of this.#nodes.entries()) node.index = index;
    return this.#nodes;
  }

  #add(id: string, name: string, kind: Node['kind'], xml?: Element): NodeDraft {
    const { reader } = this;
    const isDc = id === reader.cib.attributes['dc-uuid'];
    const node: NodeDraft = {
      index: this.#nodes.length,
      id,
      name,
      kind,
      connection: null,
      attributes: new Map(reader.values(xml, 'instance_attributes')),
      capacity: amounts(reader.values(xml, 'utilization')),
      score: parseScore(xml?.attributes.score),
      implied: false,
      isDc,
      online: false,
      pending: false,
      unclean: null,
      unseen: true,
      standby: null,
      maintenance: false,
      shuttingDown: false,
      expectedUp: false,
      probesEnabled: true,
      needsReset: false,
      fenced: false,
      toldMaintenance: false,
      active: [],
      histories: [],
    };
    if (xml) this.identify(node);
    this.#nodes.push(node);
    if (!this.named(name)) this.#byName.set(name.toLowerCase(), node);
    this.#byId.set(id, node);
    return node;
  }
}
