import { dropping } from './scripts';

export const dropdb = dropping('DATABASE', 'DBNAME', () => 'database removal');
