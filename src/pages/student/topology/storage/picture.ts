/** The topology as it is drawn around shared storage: scene/ chooses the parts, layout/ places them, room/ draws them. */
export { layOutStorage } from './layout/layout';
export { StorageRoom } from './room/StorageRoom';
