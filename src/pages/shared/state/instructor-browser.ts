import { browserStorage } from './browser-storage';

const KEY = 'quorate.instructor';

/** Call it once a class server has accepted the instructor's link. */
export const noteInstructorBrowser = (): void => browserStorage.write(KEY, 'yes');

export const isInstructorBrowser = (): boolean => browserStorage.read(KEY) !== null;
