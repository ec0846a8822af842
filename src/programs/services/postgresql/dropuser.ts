import { dropping } from './scripts';

export const dropuser = dropping('ROLE', '[ROLENAME]', (name) => `removal of role "${name}"`);
