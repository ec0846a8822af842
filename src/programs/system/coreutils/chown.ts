import { changeOwnership } from './ownership';

export const chown = changeOwnership(false);
