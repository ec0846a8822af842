/** Bundles the side panels into one chunk. None of them is needed before the first prompt. */
export { LabPanel } from '../lab/LabPanel';
export { TopologyPanel } from '../picture/PicturePanel';
export { TimelinePanel } from '../timeline/TimelinePanel';
export { ExtraPanel } from './ExtraPanel';
