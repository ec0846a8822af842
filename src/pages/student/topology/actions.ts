import type { NicView } from '../../../views/cluster-view';
import type { Link } from './links';

/** What the controls of the topology do. A part whose action is missing is drawn, but is not a control. */
export interface TopologyActions {
  select?(machine: string): void;
  selectResource?(resource: string): void;
  selectDisk?(disk: string): void;
  /** A part of the storage, and the disk that it belongs to. */
  selectPart?(part: string, disk?: string): void;
  explainQuorum?(): void;
  openTerminal?(machine: string): void;
  powerMenu?(machine: string, at: { x: number; y: number }): void;
  toggleLink?(link: Link, oneWay: boolean): void;
  toggleCable?(machine: string, nic: NicView): void;
  setCustomers?(running: boolean): void;
}
