// One download, which follows the first screen.
export { TimelinePanel } from '../timeline/TimelinePanel';
export { TopologyPanel } from '../topology/TopologyPanel';
