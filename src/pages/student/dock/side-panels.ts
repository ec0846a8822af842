/** Bundles the side panels into one chunk. None of them is needed before the first prompt. */
export { LabPanel } from '../lab/LabPanel';
export { TimelinePanel } from '../timeline/TimelinePanel';
export { TopologyPanel } from '../topology/TopologyPanel';
export { ExtraPanel } from './ExtraPanel';
