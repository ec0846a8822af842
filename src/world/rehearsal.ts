import type { Millis } from './time';
import type { ToolSetName } from './tool-set';

/** A real cluster as its files record it, without their secrets. A world is built from this alone, and keeps it. */
export interface Rehearsal {
  name: string;
  /** The moment that the files record, in Unix ms. */
  time: number;
  /** The CIB at that moment, as XML. */
  cib: string;
  /** The copy's tool set. Absent for the course's. */
  tools?: Exclude<ToolSetName, 'course'>;
  /** With the current tools: `cib` as they have it, which changes are compared with. */
  upgradedCib?: string;
  /** The files came from the crm shell, so the nodes have it and advice is written for it. */
  usesCrm?: boolean;
  corosyncConf: string;
  /** The real ids of the nodes that have another in the copy, by that one. */
  realNodeIds?: Record<string, string>;
  /** Whether the cluster had quorum, or has no recorded state. */
  isQuorate: boolean;
  /** sbd's watchdog timeout, if the cluster relies on watchdogs for fencing. */
  watchdogSeconds?: number;
  /** The replicated PostgreSQL resource that runs as itself, with its masked parameters and the node with the newest data. */
  database?: { id: string; source?: string; parameters: Record<string, string> };
  networks: RehearsalNetwork[];
  /** The address outside the cluster that tells whether a node has its uplink. */
  gateway: string;
  machines: RehearsalMachine[];
  /** The parameters that the CIB gives to each agent that a stand-in plays, by the agent's full name. */
  agents: Record<string, string[]>;
  /** By primitive, without an instance number. */
  resources: Record<string, RecordedBehaviour>;
  notes: RehearsalNote[];
}

/** A /24 network to which every machine is connected. */
export interface RehearsalNetwork {
  name: string;
  /** The hypervisor's address in it. */
  address: string;
}

export interface RehearsalMachine {
  name: string;
  kind: 'member' | 'remote' | 'quorum-device';
  /** Its name in the cluster. */
  node: string;
  /**
   * `condemned`: online, and about to be fenced. `joining`: only corosync runs. `stopped`: the machine runs, but not its
   * cluster. `lost`: it has no power.
   */
  state: 'online' | 'condemned' | 'joining' | 'stopped' | 'lost';
  /** One for each network. */
  addresses: string[];
  /** The names that lead to it. */
  hosts: { name: string; address: string }[];
  /** Of a remote node, if it isn't the usual one. */
  port?: number;
  /** The transient attributes that agents are taken to have set. */
  attributes: Record<string, string>;
}

/** What the CIB tells of how a resource's agent behaves. */
export interface RecordedBehaviour {
  /** By action. */
  durations: Record<string, Millis>;
  /** Null if its instances run without promotion scores. */
  scores?: PromotionScores | null;
  /** Of an agent that measures connectivity: its attribute's value, by node. */
  readings?: Record<string, string>;
  /** Of a fence device: the node behind each plug of its host map. */
  plugs?: Record<string, string>;
}

export interface PromotionScores {
  promoted: number;
  unpromoted: number;
  /** The unpromoted score of the nodes that have one of their own. */
  nodes: Record<string, number>;
}

/** A way in which the copy differs, or may differ, from the real cluster. */
export interface RehearsalNote {
  kind: 'stand-in' | 'assumption' | 'omission';
  /** A stand-in's agent, or a word such as `corosync`. */
  topic: string;
  resources?: string[];
  text: { ko: string; en: string };
}
