// One download, which follows the first screen.
export { TimelinePanel } from '../timeline/TimelinePanel';
export { showTimeWhenUseful } from './first-fault';
export { StagePanel } from './StagePanel';
