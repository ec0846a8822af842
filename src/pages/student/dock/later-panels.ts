// One download, which follows the first screen.
export { TimelinePanel } from '../timeline/TimelinePanel';
export { StagePanel } from './StagePanel';
